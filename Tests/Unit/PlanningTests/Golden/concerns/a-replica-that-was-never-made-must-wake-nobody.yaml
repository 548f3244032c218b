# Somebody added it to the manifest, and no apply came yet.
seen: { postgres-3: lost }
concerns: |
  exit 0
