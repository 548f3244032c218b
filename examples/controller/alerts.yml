# Alerts for `matriarch watch` itself. Those for its clusters are in ../monitoring/alerts.yml.
groups:
  - name: matriarch-watch
    rules:
      - alert: ControllerHasProblems
        expr: matriarch_watch_problems > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The controller cannot use its repository, policy, a manifest, its notes or its webhook'
          description: 'Its page says which, and why.'
      - alert: ControllerIsStuck
        expr: max by (cluster) (matriarch_watch_state{state=~"blocked|failed|unknown"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'The controller cannot bring {{ $labels.cluster }} to its manifest'
          description: 'Its page says why.'
      # With a longer `every` in the policy, allow for more than half an hour.
      - alert: ControllerDoesNotLook
        expr: >-
          absent(matriarch_watch_look_timestamp_seconds)
          or time() - matriarch_watch_look_timestamp_seconds > 1800
          unless on (cluster) matriarch_watch_state{state="applying"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The controller has not looked for half an hour, or does not run'
          description: 'Nobody hears of trouble, and nothing is repaired.'
