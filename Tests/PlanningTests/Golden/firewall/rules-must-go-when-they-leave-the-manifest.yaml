applied: { firewall: { clients: [198.51.100.0/24] } }
manifest: { firewall: null }
plan:
