# Alerts for what `matriarch status --format prometheus` writes. docs/monitoring.md explains how to use them.
# Matriarch decides what is wrong and how urgent it is, so there are no limits to set here.
# `matriarch status` says the cause, and what to do next.
#
# What may be yellow or red has two rules, as an alert with another severity is another alert: a trouble that
# changes between both would never last long enough for either. Red counts while it was red lately.
groups:
  - name: matriarch
    rules:
      - alert: DatabaseDown
        expr: matriarch_concern{kind="cluster"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Nobody can write to {{ $labels.cluster }}, or two members lead'
          description: 'Applications fail now.'
      - alert: ConnectionsUsedUp
        expr: matriarch_concern{kind="connections"} > 0
        for: 3m
        labels: { severity: warning }
        annotations: &ConnectionsUsedUp
          summary: '{{ $labels.object }} has few connections left, or none'
          description: 'Without one, clients are refused.'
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
          summary: 'Patroni is paused in {{ $labels.cluster }}'
          description: 'Nobody takes over if the leader fails. Was the pause forgotten?'
      - alert: ReplicaBroken
        expr: matriarch_concern{kind="replica"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ReplicaBroken
          summary: '{{ $labels.object }} does not stream'
          description: 'It is on its way, or broken. Its own log says why.'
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
          summary: 'If {{ $labels.object }} fails now, no replica can take over'
          description: 'If it fails now, nobody can write.'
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
          summary: 'The data of {{ $labels.object }} is inside of its container'
          description: 'Whoever makes the container anew deletes it.'
      - alert: DataDamaged
        expr: matriarch_concern{kind="damage"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.object }} has read damaged data'
          description: 'Its disk or its memory may be broken. matriarch status says where whole data is.'
      - alert: TransactionNumbersRunOut
        expr: matriarch_concern{kind="wraparound"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &TransactionNumbersRunOut
          summary: '{{ $labels.object }} runs out of transaction numbers'
          description: 'Postgres takes no more writes when none is left, and the way back takes hours.'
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
          summary: 'The lead of {{ $labels.cluster }} moves again and again'
          description: 'Each move ends all sessions. A slow disk under etcd is the usual cause.'
      - alert: LeadMovesOften
        expr: max_over_time(matriarch_concern{kind="lead"}[4m]) == 2 and matriarch_concern{kind="lead"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *LeadMovesOften
      - alert: ProcessKilled
        expr: matriarch_concern{kind="crash"} > 0
        for: 5m
        labels: { severity: warning }
        annotations: &ProcessKilled
          summary: 'A process of {{ $labels.object }} was killed, or crashed'
          description: 'Postgres then ends all sessions. Is its memory limit too small?'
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
          summary: 'etcd of {{ $labels.cluster }} has a member that does not work'
          description: 'Without most of its members, nobody can lead.'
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
          summary: 'The database of {{ $labels.object }} is full, or nearly'
          description: 'A full etcd takes no writes, and then nobody can lead.'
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
          summary: '{{ $labels.object }} does not work'
          description: 'Whoever uses it is affected.'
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
          summary: 'The disk of {{ $labels.object }} fills up'
          description: 'When it is full, Postgres refuses writes, and etcd stops.'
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
          summary: 'The WAL archive of {{ $labels.cluster }} fails, or is behind'
          description: 'What is written now can not be restored, and the WAL fills the disk.'
      - alert: ArchiveBehind
        expr: max_over_time(matriarch_concern{kind="archive"}[4m]) == 2 and matriarch_concern{kind="archive"} > 0
        for: 5m
        labels: { severity: critical }
        annotations: *ArchiveBehind
      - alert: BackupBroken
        expr: matriarch_concern{kind="backup"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The backups of {{ $labels.cluster }} need somebody'
          description: 'What is written now may be lost with the servers.'
      - alert: SlotKeepsLog
        expr: matriarch_concern{kind="slot"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &SlotKeepsLog
          summary: 'A replication slot of {{ $labels.object }} keeps old WAL'
          description: 'It fills the disk until its reader comes back, or the slot is dropped.'
      - alert: SlotKeepsLog
        expr: max_over_time(matriarch_concern{kind="slot"}[4m]) == 2 and matriarch_concern{kind="slot"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *SlotKeepsLog
      - alert: TransactionForgotten
        expr: matriarch_concern{kind="transaction"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &TransactionForgotten
          summary: 'A transaction on {{ $labels.object }} has been open for long'
          description: 'It keeps its locks, and old rows stay on the disk.'
      - alert: TransactionForgotten
        expr: max_over_time(matriarch_concern{kind="transaction"}[4m]) == 2 and matriarch_concern{kind="transaction"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *TransactionForgotten
      - alert: PreparedTransactionForgotten
        expr: matriarch_concern{kind="prepared"} > 0
        for: 10m
        labels: { severity: warning }
        annotations: &PreparedTransactionForgotten
          summary: 'Nobody ends a prepared transaction on {{ $labels.object }}'
          description: 'It keeps its locks, also over a restart.'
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
          summary: 'The certificate of {{ $labels.object }} ends soon'
          description: 'Clients that check it are then refused.'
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
          summary: 'The firewall of {{ $labels.object }} is not loaded, or would not be after a reboot'
          description: 'Whoever reaches the server then reaches the ports of the cluster.'
      - alert: FirewallNotLoaded
        expr: max_over_time(matriarch_concern{kind="firewall"}[4m]) == 2 and matriarch_concern{kind="firewall"} > 0
        for: 10m
        labels: { severity: critical }
        annotations: *FirewallNotLoaded
      - alert: ClocksDiffer
        expr: matriarch_concern{kind="clock"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The clocks of the servers of {{ $labels.cluster }} differ'
          description: 'Times in logs and backups are wrong, and logins may fail.'
      - alert: ServerInMaintenance
        expr: matriarch_concern{kind="maintenance"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} is in maintenance'
          description: 'Nothing of the cluster runs there. Was it forgotten?'
      - alert: UndeclaredMember
        expr: matriarch_concern{kind="undeclared"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} runs, and the manifest does not have it'
          description: 'An apply may remove it.'
      - alert: NoSecurityFixes
        expr: matriarch_concern{kind="version"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'No more fixes for the PostgreSQL of {{ $labels.cluster }}'
          description: 'Security holes stay open.'
      - alert: PostgresUnasked
        expr: matriarch_concern{kind="unasked"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} does not say how it is inside'
          description: 'Old transactions, slots and used-up connections are not seen there.'
      - alert: ServerUnseen
        expr: matriarch_concern{kind="unseen"} > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.object }} of {{ $labels.cluster }} could not be checked'
          description: 'What is wrong there is not known.'
      # By time left. An hour tells a trend from a burst.
      - alert: DiskFullSoon
        expr: >-
          predict_linear(matriarch_disk_free_bytes[6h], 2 * 86400) < 0
          and deriv(matriarch_disk_free_bytes[1h]) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The disk {{ $labels.disk }} of {{ $labels.node }} will be full within two days'
          description: 'Postgres and etcd stop when it is full.'
      # Silence is no good news. node_exporter knows how old each file is.
      - alert: StatusMissing
        expr: >-
          absent(matriarch_verdict)
          or time() - node_textfile_mtime_seconds{file=~".*matriarch.*"} > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'Nobody knows how the databases are'
          description: 'matriarch status has written nothing for ten minutes. Does its timer run?'
