extension ProblemCode {
    static let planNotes = Topic(
        title: "Notes in plans",
        codes: [
            .containerAdopted, .notInManifest, .changePostponed, .notCompared, .observationOutdated,
            .writePausePostponed,
            .changeHadNoEffect, .plannedWithoutSecrets, .procedureUnfinished,
        ])

    /// The notes that say that a declared setting is not in force.
    static let driftNotes: Set<ProblemCode> = [
        .changeHadNoEffect, .plaintextStillAccepted, .portsStillOpen, .caPreviousTrusted,
        .settingOverridden, .rolePasswordChanged,
    ]

    static let containerAdopted = Self(
        "container-adopted", "An existing container matches the manifest and is kept as it is",
        cause: """
            The container was created manually or by another tool. Its configuration matches the manifest, so \
            Matriarch has no reason to recreate it, and it keeps running.
            """,
        remedy: """
            No action is needed. To bring an existing cluster fully under Matriarch's management, see \
            docs/setup/takeover.md.
            """)

    static let notInManifest = Self(
        "not-in-manifest", "An object or setting is not declared in the manifest",
        cause: """
            Matriarch found something that the manifest does not declare, and leaves it unchanged: a container that \
            Matriarch did not create, a Patroni setting, a permanent replication slot, a role membership \
            (`memberOf`), a role with access to a database, or a pending restart for a parameter that the manifest does not set. This note does not \
            block `apply`.
            """,
        remedy: """
            No action is needed for a container or a role membership.

            No apply has recorded the Patroni setting or the permanent slot as declared, so no plan removes it. If \
            nothing needs it, set it to `null` under `postgres.configuration` and apply. Do not leave an unused slot \
            in place, because every member retains WAL for it.

            For a pending restart, run `matriarch restart` for that member at a convenient time.
            """)

    static let notCompared = Self(
        "not-compared", "A part of the cluster was not compared with the manifest",
        cause: """
            The plan has no steps for this part, because the reading that it depends on is missing. Either the \
            reading failed, or the observation was made for another manifest, as with `--observed` and \
            `--servers-of`. In the second case, a plan against the live servers may have more steps and hazards.
            """,
        remedy: """
            If a reading failed, fix the cause that the note names, and plan again. Otherwise, review the plan \
            against the live servers before you apply it.
            """)

    static let observationOutdated = Self(
        "observation-outdated", "The saved observation has incomplete digests",
        cause: """
            The observation leaves some lines out of its digests of `compose.yaml` and the env files. The plan writes \
            these files if their containers change, but cannot detect manual edits to them.
            """,
        remedy: "Run `matriarch observe` again.")

    static let changePostponed = Self(
        "change-postponed", "A change is postponed until the cluster is ready",
        cause: """
            The manifest changes this object, but the change cannot be made safely yet. The note gives the reason. \
            Typically a member is being cloned, is starting or is recovering, there is no leader, or a server could \
            not be checked. A service also waits until its database role has its password.

            The rest of the plan can be applied, but `apply` exits with an error while a change is still postponed.
            """,
        remedy: """
            Wait until `matriarch status` reports a healthy cluster, or fix the problem that it reports. Then run \
            `matriarch apply` again.
            """)

    static let writePausePostponed = Self(
        "write-pause-postponed", "Steps that pause writes were left out of the plan",
        cause: """
            The plan was made with `--no-write-pause`. It omits every step that pauses writes, such as a switchover, \
            and every step that depends on one or would do harm without it. The cluster does not fully match the manifest until those steps are \
            applied.
            """,
        remedy: """
            When a short write pause is acceptable, run `matriarch apply` without `--no-write-pause`.
            """)

    static let changeHadNoEffect = Self(
        "change-had-no-effect", "A change was applied but did not take effect",
        cause: """
            Some servers cannot do what the manifest asks for. For example, docker discards a memory limit that the \
            kernel does not support. `apply` recreates the container once and then exits with 1. Later plans only \
            report the difference, so that the container is not recreated on every run.

            A PostgreSQL parameter is reported in the same way when PostgreSQL interprets the value differently: \
            `work_mem: declared 16, PostgreSQL uses 64kB`.
            """,
        remedy: """
            For a container, fix the server and then run `matriarch apply --accept repeat` to try again, or remove \
            the setting from the manifest.

            For a parameter, correct the value, usually by adding its unit. To remove a parameter that does not \
            exist, set it to `null` for one apply.
            """)

    static let plannedWithoutSecrets = Self(
        "planned-without-secrets", "The plan was made without secrets and cannot be applied",
        cause: """
            The plan was made with `--without-secrets`, so passwords and other secrets in the containers were not \
            compared with the manifest. The plan may therefore be missing steps. It is meant for review only, and \
            `apply --plan` refuses it.
            """,
        remedy: """
            To get a plan that can be applied, provide the secrets and run `matriarch plan` without \
            `--without-secrets`. See docs/automate/pipelines.md.
            """)

    static let procedureUnfinished = Self(
        "procedure-unfinished", "An upgrade, a migration or a restore is unfinished",
        cause: """
            The servers record a procedure that has begun and not ended. An operation that could interfere with it \
            is refused, or requires `--accept unfinished`.
            """,
        remedy: """
            Finish an upgrade with `matriarch apply`, a migration with `matriarch migrate finish`, and a restore by \
            repeating its command. docs/operate/operations.md lists what each command does meanwhile.
            """)
}
