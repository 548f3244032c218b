# Prometheus alert rules for the metrics of `matriarch status --format prometheus` and `matriarch watch`.
# Matriarch decides what is a problem and how severe it is, so there are no thresholds to configure here.
#
# Each runbook_url is a path in Matriarch's source tree. docs/operate/monitoring.md explains the setup, and how to turn
# these paths into links to your own copy of the manual.
#
# A problem that can be either a warning or critical has one rule for each severity. Prometheus treats a change
# of severity as a new alert, so with a single rule, a problem that alternates between the two would never last
# long enough to fire. The critical rule matches if the problem was critical at any time in the last few minutes.
groups:
  - name: matriarch
    rules:
      - alert: DatabaseDown
        expr: matriarch_concern{kind="cluster"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Cluster {{ $labels.cluster }} is not accepting writes, or has more than one leader'
          description: >-
            Applications are failing now. Run `matriarch status` for the cause, and
            `matriarch explain cluster` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-cluster'
      - alert: ConnectionsUsedUp
        expr: matriarch_concern{kind="connections"} > 0
        for: 3m
        labels: { severity: warning }
        annotations: &ConnectionsUsedUp
          summary: '{{ $labels.object }} has few or no free connections'
          description: >-
            When all connections are in use, new clients are refused or have to wait. Run `matriarch status`
            for the cause, and `matriarch explain connections` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-connections'
      - alert: ConnectionsUsedUp
        expr: max_over_time(matriarch_concern{kind="connections"}[2m]) == 2 and matriarch_concern{kind="connections"} > 0
        for: 3m
        labels: { severity: critical }
        annotations: *ConnectionsUsedUp
      - alert: FailoverPaused
        expr: matriarch_concern{kind="pause"} > 0
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: 'Patroni is paused in cluster {{ $labels.cluster }}'
          description: >-
            There is no automatic failover while Patroni is paused. Resume Patroni if the pause is no longer
            needed. Run `matriarch status` for the cause, and `matriarch explain pause` for the related
            problem codes.
          runbook_url: 'docs/reference/problems.md#kind-pause'
      - alert: ReplicaBroken
        expr: matriarch_concern{kind="replica"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ReplicaBroken
          summary: '{{ $labels.object }} is not streaming from the leader'
          description: >-
            The member is still starting, or it has failed. Its server log shows the reason. Run
            `matriarch status` for the cause, and `matriarch explain replica` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-replica'
      - alert: ReplicaBroken
        expr: max_over_time(matriarch_concern{kind="replica"}[4m]) == 2 and matriarch_concern{kind="replica"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ReplicaBroken
      - alert: NobodyCouldTakeOver
        expr: matriarch_concern{kind="successor"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &NobodyCouldTakeOver
          summary: 'No replica can be promoted if {{ $labels.object }} fails'
          description: >-
            Failover is not possible, so writes will fail if the leader goes down. Run `matriarch status` for
            the cause, and `matriarch explain successor` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-successor'
      - alert: NobodyCouldTakeOver
        expr: max_over_time(matriarch_concern{kind="successor"}[4m]) == 2 and matriarch_concern{kind="successor"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *NobodyCouldTakeOver
      - alert: DataInContainer
        expr: matriarch_concern{kind="data"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The data of {{ $labels.object }} is stored in its container, not in a volume'
          description: >-
            Recreating the container would delete the data. Run `matriarch status` for the cause, and
            `matriarch explain data` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-data'
      - alert: DataDamaged
        expr: matriarch_concern{kind="damage"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.object }} has read corrupt data'
          description: >-
            The disk or the memory of its server may be faulty. The status output says where to find an intact
            copy. Run `matriarch status` for the cause, and `matriarch explain damage` for the related problem
            codes.
          runbook_url: 'docs/reference/problems.md#kind-damage'
      - alert: TransactionNumbersRunOut
        expr: matriarch_concern{kind="wraparound"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &TransactionNumbersRunOut
          summary: '{{ $labels.object }} is approaching transaction ID wraparound'
          description: >-
            PostgreSQL refuses writes when it runs out of transaction IDs, and recovery takes hours. Run
            `matriarch status` for the cause, and `matriarch explain wraparound` for the related problem
            codes.
          runbook_url: 'docs/reference/problems.md#kind-wraparound'
      - alert: TransactionNumbersRunOut
        expr: max_over_time(matriarch_concern{kind="wraparound"}[4m]) == 2 and matriarch_concern{kind="wraparound"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *TransactionNumbersRunOut
      - alert: LeadMovesOften
        expr: matriarch_concern{kind="lead"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &LeadMovesOften
          summary: 'The leader of cluster {{ $labels.cluster }} changes frequently'
          description: >-
            Each leader change disconnects all sessions. The usual cause is a slow disk under etcd. Run
            `matriarch status` for the cause, and `matriarch explain lead` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-lead'
      - alert: LeadMovesOften
        expr: max_over_time(matriarch_concern{kind="lead"}[4m]) == 2 and matriarch_concern{kind="lead"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *LeadMovesOften
      - alert: MemberRewound
        expr: matriarch_concern{kind="rewind"} > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} was rewound after a failover'
          description: >-
            With asynchronous replication, the most recent commits may have been lost. Run `matriarch status`
            for the cause, and `matriarch explain rewind` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-rewind'
      - alert: ErrorReported
        expr: matriarch_concern{kind="error"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ErrorReported
          summary: '{{ $labels.object }} keeps logging an error, or has an invalid configuration'
          description: >-
            Run `matriarch status` for the error, and `matriarch explain error` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-error'
      - alert: ErrorReported
        expr: max_over_time(matriarch_concern{kind="error"}[4m]) == 2 and matriarch_concern{kind="error"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ErrorReported
      - alert: ProcessKilled
        expr: matriarch_concern{kind="crash"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ProcessKilled
          summary: 'A process of {{ $labels.object }} crashed or was killed'
          description: >-
            PostgreSQL disconnects all sessions when one of its processes dies. Check whether the memory limit
            is too low. Run `matriarch status` for the cause, and `matriarch explain crash` for the related
            problem codes.
          runbook_url: 'docs/reference/problems.md#kind-crash'
      - alert: ProcessKilled
        expr: max_over_time(matriarch_concern{kind="crash"}[4m]) == 2 and matriarch_concern{kind="crash"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ProcessKilled
      - alert: EtcdMemberBroken
        expr: matriarch_concern{kind="etcd"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &EtcdMemberBroken
          summary: 'An etcd member of cluster {{ $labels.cluster }} is unhealthy or unreachable'
          description: >-
            If etcd loses quorum, Patroni cannot elect a leader. Run `matriarch status` for the cause, and
            `matriarch explain etcd` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-etcd'
      - alert: EtcdMemberBroken
        expr: max_over_time(matriarch_concern{kind="etcd"}[4m]) == 2 and matriarch_concern{kind="etcd"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *EtcdMemberBroken
      - alert: EtcdFillsUp
        expr: matriarch_concern{kind="etcd_space"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &EtcdFillsUp
          summary: 'The etcd database of {{ $labels.object }} is full or nearly full'
          description: >-
            A full etcd database rejects writes, and Patroni then cannot elect a leader. Run
            `matriarch status` for the cause, and `matriarch explain etcd_space` for the related problem
            codes.
          runbook_url: 'docs/reference/problems.md#kind-etcd_space'
      - alert: EtcdFillsUp
        expr: max_over_time(matriarch_concern{kind="etcd_space"}[4m]) == 2 and matriarch_concern{kind="etcd_space"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *EtcdFillsUp
      - alert: ContainerBroken
        expr: matriarch_concern{kind="part"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ContainerBroken
          summary: '{{ $labels.object }} is down or unhealthy'
          description: >-
            Clients that use this container are affected. Run `matriarch status` for the cause, and
            `matriarch explain part` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-part'
      - alert: ContainerBroken
        expr: max_over_time(matriarch_concern{kind="part"}[4m]) == 2 and matriarch_concern{kind="part"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ContainerBroken
      - alert: DiskFillsUp
        expr: matriarch_concern{kind="disk"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &DiskFillsUp
          summary: '{{ $labels.object }} is running out of disk space'
          description: >-
            When the disk is full, PostgreSQL refuses writes and etcd stops. Run `matriarch status` for the
            cause, and `matriarch explain disk` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-disk'
      - alert: DiskFillsUp
        expr: max_over_time(matriarch_concern{kind="disk"}[4m]) == 2 and matriarch_concern{kind="disk"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *DiskFillsUp
      - alert: ArchiveBehind
        expr: matriarch_concern{kind="archive"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ArchiveBehind
          summary: 'WAL archiving of cluster {{ $labels.cluster }} is failing or behind'
          description: >-
            Recent transactions cannot be restored from the archive, and unarchived WAL is filling the disk.
            Run `matriarch status` for the cause, and `matriarch explain archive` for the related problem
            codes.
          runbook_url: 'docs/reference/problems.md#kind-archive'
      - alert: ArchiveBehind
        expr: max_over_time(matriarch_concern{kind="archive"}[4m]) == 2 and matriarch_concern{kind="archive"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ArchiveBehind
      - alert: BackupsUndeclared
        expr: matriarch_concern{kind="backup"} == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has no backups'
          description: >-
            Run `matriarch status` for the cause, and `matriarch explain backup` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-backup'
      - alert: BackupBroken
        expr: matriarch_concern{kind="backup"} > 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'Backups of cluster {{ $labels.cluster }} are failing, incomplete or damaged'
          description: >-
            If the servers are lost, recent transactions may be lost with them. Run `matriarch status` for the
            cause, and `matriarch explain backup` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-backup'
      - alert: SlotKeepsLog
        expr: matriarch_concern{kind="slot"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &SlotKeepsLog
          summary: 'A replication slot on {{ $labels.object }} is retaining WAL'
          description: >-
            The retained WAL fills the disk until the consumer of the slot catches up or the slot is dropped.
            Run `matriarch status` for the cause, and `matriarch explain slot` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-slot'
      - alert: SlotKeepsLog
        expr: max_over_time(matriarch_concern{kind="slot"}[4m]) == 2 and matriarch_concern{kind="slot"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *SlotKeepsLog
      - alert: MigrationStalled
        expr: matriarch_concern{kind="migration"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &MigrationStalled
          summary: 'The migration into cluster {{ $labels.cluster }} has stopped or is far behind'
          description: >-
            The side that accepts writes retains WAL until the other side catches up. Run `matriarch status`
            for the cause, and `matriarch explain migration` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-migration'
      - alert: MigrationStalled
        expr: max_over_time(matriarch_concern{kind="migration"}[4m]) == 2 and matriarch_concern{kind="migration"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *MigrationStalled
      - alert: StandbySiteBehind
        expr: matriarch_concern{kind="site"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &StandbySiteBehind
          summary: 'The site {{ $labels.object }} does not follow the primary site'
          description: >-
            If the primary site is lost now, a promotion loses more commits or is impossible. Run
            `matriarch status` for the cause, and `matriarch explain site` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-site'
      - alert: StandbySiteBehind
        expr: max_over_time(matriarch_concern{kind="site"}[4m]) == 2 and matriarch_concern{kind="site"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *StandbySiteBehind
      - alert: TransactionForgotten
        expr: matriarch_concern{kind="transaction"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &TransactionForgotten
          summary: 'A transaction on {{ $labels.object }} has been open for a long time'
          description: >-
            The transaction holds its locks and prevents VACUUM from removing dead rows. Run
            `matriarch status` for the cause, and `matriarch explain transaction` for the related problem
            codes.
          runbook_url: 'docs/reference/problems.md#kind-transaction'
      - alert: TransactionForgotten
        expr: max_over_time(matriarch_concern{kind="transaction"}[4m]) == 2 and matriarch_concern{kind="transaction"} > 0
        # A critical transaction has already blocked other sessions for a minute.
        for: 0s
        labels: { severity: critical }
        annotations: *TransactionForgotten
      - alert: PreparedTransactionForgotten
        expr: matriarch_concern{kind="prepared"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &PreparedTransactionForgotten
          summary: 'A prepared transaction on {{ $labels.object }} has not been committed or rolled back'
          description: >-
            A prepared transaction holds its locks, even across a restart. Run `matriarch status` for the
            cause, and `matriarch explain prepared` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-prepared'
      - alert: PreparedTransactionForgotten
        expr: max_over_time(matriarch_concern{kind="prepared"}[4m]) == 2 and matriarch_concern{kind="prepared"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *PreparedTransactionForgotten
      - alert: CertificateEnds
        expr: matriarch_concern{kind="certificate"} > 0
        for: 1h
        labels: { severity: warning }
        annotations: &CertificateEnds
          summary: 'A certificate of {{ $labels.object }} expires soon, has expired or is invalid'
          description: >-
            Clients that verify the certificate cannot connect while it is expired or invalid. Run
            `matriarch status` for the cause, and `matriarch explain certificate` for the related problem
            codes. `matriarch renew` renews the certificates that are due or have expired.
          runbook_url: 'docs/reference/problems.md#kind-certificate'
      - alert: CertificateEnds
        expr: max_over_time(matriarch_concern{kind="certificate"}[4m]) == 2 and matriarch_concern{kind="certificate"} > 0
        for: 1h
        labels: { severity: critical }
        annotations: *CertificateEnds
      - alert: FirewallNotLoaded
        expr: matriarch_concern{kind="firewall"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &FirewallNotLoaded
          summary: 'The firewall rules on {{ $labels.object }} are not in effect, or would not survive a reboot'
          description: >-
            Without the rules, anyone who can reach the server can reach the ports of the cluster. Run
            `matriarch status` for the cause, and `matriarch explain firewall` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-firewall'
      - alert: FirewallNotLoaded
        expr: max_over_time(matriarch_concern{kind="firewall"}[4m]) == 2 and matriarch_concern{kind="firewall"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *FirewallNotLoaded
      - alert: RoleCannotLogIn
        expr: matriarch_concern{kind="login"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The role {{ $labels.object }} cannot log in to cluster {{ $labels.cluster }}'
          description: >-
            Open sessions continue, but new ones fail. Run `matriarch status` for the cause, and
            `matriarch explain login` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-login'
      - alert: ClocksDiffer
        expr: matriarch_concern{kind="clock"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The clocks of the servers in cluster {{ $labels.cluster }} are out of sync'
          description: >-
            Timestamps in logs and backups are wrong, and logins may fail. Run `matriarch status` for the
            cause, and `matriarch explain clock` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-clock'
      - alert: ServerInMaintenance
        expr: matriarch_concern{kind="maintenance"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'Server {{ $labels.object }} is still in maintenance'
          description: >-
            No container of the cluster is running on this server. End the maintenance if the work is
            finished. Run `matriarch status` for the cause, and `matriarch explain maintenance` for the
            related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-maintenance'
      - alert: UndeclaredMember
        expr: matriarch_concern{kind="undeclared"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'Member {{ $labels.object }} is running, but is not in the manifest'
          description: >-
            An apply may remove this member. Run `matriarch status` for the cause, and
            `matriarch explain undeclared` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-undeclared'
      - alert: CheckFailing
        expr: matriarch_concern{kind="check"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} fails'
          description: >-
            Something has stopped working, such as a replica's WAL replay. Run `matriarch status` for the cause,
            and `matriarch explain check` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-check'
      - alert: NoSecurityFixes
        expr: matriarch_concern{kind="version"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'The PostgreSQL version of cluster {{ $labels.cluster }} has reached end of life'
          description: >-
            This version no longer receives security fixes. Run `matriarch status` for the cause,
            and `matriarch explain version` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-version'
      - alert: PostgresUnasked
        expr: matriarch_concern{kind="unasked"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} is running, but did not report its internal state'
          description: >-
            Problems such as long transactions, inactive replication slots and exhausted connections cannot be
            detected there. Run `matriarch status` for the cause, and `matriarch explain unasked` for the
            related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-unasked'
      - alert: ServerUnseen
        expr: matriarch_concern{kind="unseen"} > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} of cluster {{ $labels.cluster }} could not be checked'
          description: >-
            Its state is unknown, so problems there cannot be detected. Run `matriarch status` for the cause,
            and `matriarch explain unseen` for the related problem codes.
          runbook_url: 'docs/reference/problems.md#kind-unseen'
      # Two hours outlast an ordinary rollout. Raise the time if changes wait for a maintenance window.
      - alert: ClusterDrifted
        expr: matriarch_steps_to_declared > 0
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has differed from its manifest for two hours'
          description: >-
            A change was not applied, or a server was changed manually. Run `matriarch plan` to see what differs.
          runbook_url: 'docs/change/apply.md#drift'
      # Predicts when the disk will be full. Waiting for an hour distinguishes a trend from a burst of writes.
      - alert: DiskFullSoon
        expr: >-
          predict_linear(matriarch_disk_free_bytes[6h], 2 * 86400) < 0
          and deriv(matriarch_disk_free_bytes[1h]) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'Disk {{ $labels.disk }} on {{ $labels.node }} is predicted to be full within two days'
          description: >-
            PostgreSQL and etcd stop when the disk is full. For remedies, run `matriarch explain disk`.
          runbook_url: 'docs/reference/problems.md#kind-disk'
      # Without current metrics, the rules above are blind. node_exporter reports the age of each metrics file.
      - alert: StatusMissing
        expr: >-
          absent(matriarch_verdict)
          or time() - node_textfile_mtime_seconds{file=~".*matriarch.*"} > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Matriarch metrics are missing or out of date'
          description: >-
            The metrics are absent or more than ten minutes old, so the clusters are not being monitored.
            Check the controller, or the cron job that runs `matriarch status`.
          runbook_url: 'docs/operate/monitoring.md#missing-metrics'
