# Unit tests for alerts.yml. Run them with: promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a cluster that refuses writes raises a critical alert
    interval: 1m
    input_series:
      - series: 'matriarch_concern{cluster="orders",kind="cluster",object="orders"}'
        values: '2x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: DatabaseDown
        exp_alerts:
          - exp_labels: { cluster: orders, kind: cluster, object: orders, severity: critical }
            exp_annotations:
              summary: 'Cluster orders is not accepting writes, or has more than one leader'
              description: >-
                Applications are failing now. Run `matriarch status` for the cause, and
                `matriarch explain cluster` for the related problem codes.
              runbook_url: 'docs/reference/problems.md#kind-cluster'
  - name: a problem that alternates between warning and critical pages only once
    interval: 1m
    input_series:
      - series: 'matriarch_concern{cluster="orders",kind="replica",object="db-1"}'
        values: '1 1 1 2 2 1 1 1 2 2 1 1 1 2 2 1 1 1 2 2 1 1 1 2 2 1 1 1 2 2 1x30 _x10'
    alert_rule_test:
      - { eval_time: 4m, alertname: ReplicaBroken, exp_alerts: [] }
      - eval_time: 5m
        alertname: ReplicaBroken
        exp_alerts:
          - exp_labels: { cluster: orders, kind: replica, object: db-1, severity: warning }
            exp_annotations: &text
              summary: 'db-1 is not streaming from the leader'
              description: >-
                The member is still starting, or it has failed. Its server log shows the reason. Run
                `matriarch status` for the cause, and `matriarch explain replica` for the related problem
                codes.
              runbook_url: 'docs/reference/problems.md#kind-replica'
      - eval_time: 15m
        alertname: ReplicaBroken
        exp_alerts: &both
          - exp_labels: { cluster: orders, kind: replica, object: db-1, severity: warning }
            exp_annotations: *text
          - exp_labels: { cluster: orders, kind: replica, object: db-1, severity: critical }
            exp_annotations: *text
      - { eval_time: 29m, alertname: ReplicaBroken, exp_alerts: *both }
      - eval_time: 40m
        alertname: ReplicaBroken
        exp_alerts:
          - exp_labels: { cluster: orders, kind: replica, object: db-1, severity: warning }
            exp_annotations: *text
      - { eval_time: 70m, alertname: ReplicaBroken, exp_alerts: [] }
  - name: a problem that is critical for one minute does not page
    interval: 1m
    input_series:
      - series: 'matriarch_concern{cluster="orders",kind="replica",object="db-1"}'
        values: '1 2 1x30'
    promql_expr_test:
      - { eval_time: 20m, expr: 'count(ALERTS{severity="critical",kind="replica",alertstate="firing"})', exp_samples: [] }
  - name: a pause of 15 minutes does not page
    interval: 1m
    input_series:
      - series: 'matriarch_concern{cluster="orders",kind="pause",object="orders"}'
        values: '2x15 _x60'
    alert_rule_test:
      - { eval_time: 40m, alertname: FailoverPaused, exp_alerts: [] }
  - name: a disk that loses 1 GiB of free space per hour is predicted to be full within two days
    interval: 1m
    input_series:
      - series: 'matriarch_disk_free_bytes{cluster="orders",node="db-1",disk="docker"}'
        values: '42949672960-17895697x480'
      - series: 'matriarch_disk_free_bytes{cluster="orders",node="db-2",disk="docker"}'
        values: '42949672960x480'
    alert_rule_test:
      - eval_time: 8h
        alertname: DiskFullSoon
        exp_alerts:
          - exp_labels: { cluster: orders, node: db-1, disk: docker, severity: warning }
            exp_annotations:
              summary: 'Disk docker on db-1 is predicted to be full within two days'
              description: >-
                PostgreSQL and etcd stop when the disk is full. For remedies, run `matriarch explain disk`.
              runbook_url: 'docs/reference/problems.md#kind-disk'
  - name: missing metrics raise an alert
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 10m
        alertname: StatusMissing
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'Matriarch metrics are missing or out of date'
              description: >-
                The metrics are absent or more than ten minutes old, so the clusters are not being monitored.
                Check the controller, or the cron job that runs `matriarch status`.
              runbook_url: 'docs/operate/monitoring.md#missing-metrics'
  - name: lasting drift raises an alert, and a rollout does not
    interval: 1m
    input_series:
      - series: 'matriarch_steps_to_declared{cluster="orders"}'
        values: '1x180'
      - series: 'matriarch_steps_to_declared{cluster="shop"}'
        values: '0x100 9x30 0x50'
    alert_rule_test:
      - eval_time: 125m
        alertname: ClusterDrifted
        exp_alerts:
          - exp_labels: { cluster: orders, severity: warning }
            exp_annotations:
              summary: 'Cluster orders has differed from its manifest for two hours'
              description: >-
                A change was not applied, or a server was changed manually. Run `matriarch plan` to see what differs.
              runbook_url: 'docs/change/apply.md#drift'
