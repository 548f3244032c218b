command: resume
plan: nothing
---
command: pause
details: |
  pause (pause Patroni)
    does patroni configure configuration={"pause":true}
    until configuration_holds configuration={"pause":true}
---
seen: { configuration: { pause: true }, postgres-1: { isPaused: true } }
plan: nothing
---
command: resume
details: |
  resume (resume Patroni)
    does patroni configure configuration={"pause":null}
    until configuration_holds configuration={"pause":null}
