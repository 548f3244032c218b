# Prometheus alert rules for the controller (`matriarch watch`) itself. The rules for its clusters are in
# ../monitoring/alerts.yml. Each runbook_url is a path in Matriarch's source tree: see docs/operate/monitoring.md.
groups:
  - name: matriarch-watch
    rules:
      - alert: ControllerHasProblems
        expr: matriarch_watch_problems > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The controller cannot use its repository, policy, state directory or webhook, or a manifest'
          description: >-
            The web page and the log of the controller show the problem and its cause.
          runbook_url: 'docs/automate/controller.md#troubleshooting'
      - alert: ControllerIsStuck
        expr: max by (cluster) (matriarch_watch_state{state=~"blocked|failed|unknown"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'The controller cannot make cluster {{ $labels.cluster }} match its manifest'
          description: >-
            The plan is blocked, an apply failed, or the cluster could not be checked. The web page of the
            controller shows the reason.
          runbook_url: 'docs/automate/controller.md#troubleshooting'
      # If the policy sets a long interval in `every`, raise the limit of 1800 seconds accordingly.
      - alert: ControllerDoesNotLook
        expr: >-
          absent(matriarch_watch_look_timestamp_seconds)
          or time() - matriarch_watch_look_timestamp_seconds > 1800
          unless on (cluster) matriarch_watch_state{state="applying"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The controller is not running, or has not checked a cluster for 30 minutes'
          description: >-
            Problems are neither reported nor repaired.
          runbook_url: 'docs/automate/controller.md#troubleshooting'
