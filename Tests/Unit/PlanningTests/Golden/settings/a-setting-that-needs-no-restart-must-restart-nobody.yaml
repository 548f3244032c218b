manifest: { postgres: { configuration: { loop_wait: 5 } } }
plan: |
  [] -> #1 configure, configuration.loop_wait 10 → 5
