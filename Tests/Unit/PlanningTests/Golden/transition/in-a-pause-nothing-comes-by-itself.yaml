seen: { postgres-3: { state: starting }, postgres-1: { isPaused: true } }
transition: nothing
