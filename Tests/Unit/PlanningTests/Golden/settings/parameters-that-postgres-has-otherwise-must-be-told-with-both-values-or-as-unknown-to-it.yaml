# Patroni took `work_mem: 16XB`, left it out, and the plan said that all matched.
applied:
  postgres:
    configuration:
      postgresql:
        parameters:
          work_mem: 16
          max_conections: 300
          log_statement: dll
          jit: false
          checkpoint_timeout: "15"
seen:
  configuration:
    postgresql:
      parameters:
        work_mem: 16
        max_conections: 300
        log_statement: dll
        jit: false
        checkpoint_timeout: "15"
  postgres-1:
    postgres:
      settings:
        work_mem: { value: "64", unit: kB }
        log_statement: { value: none }
        jit: { value: "on" }
        checkpoint_timeout: { value: "300", unit: s }
plan: |
  note: [change-had-no-effect] a parameter of Postgres still differs: checkpoint_timeout: declared 15, but PostgreSQL uses 5min
  note: [change-had-no-effect] a parameter of Postgres still differs: jit: declared false, but PostgreSQL uses on
  note: [change-had-no-effect] a parameter of Postgres still differs: log_statement: declared dll, but PostgreSQL uses none
  note: [change-had-no-effect] a parameter of Postgres still differs: max_conections: declared 300, but PostgreSQL does not recognize the parameter
  note: [change-had-no-effect] a parameter of Postgres still differs: work_mem: declared 16, but PostgreSQL uses 64kB
