seen: { postgres-1: { postgres: { connections: { open: 10, allowed: 97 } } } }
