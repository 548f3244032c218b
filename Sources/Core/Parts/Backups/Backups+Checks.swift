import LibYAML

extension Checks {
    /// What is said beside `backups`, and does nothing there or harm.
    mutating func backups() {
        refuseSchedulesThatNeverRun()
        if desired.clone != nil, !desired.hasBackups {
            error(
                root["clone"].keyMark,
                "a clone needs a backups block, whose program restores its data",
                hint: "give it a bucket, S3 credentials and an encryption key of its own")
        }
        guard root["backups"].isMapping else { return refuseBackupCommands() }
        let stores = [root["backups"]["storage"]] + root["backups"]["additionalStorage"].items
        for (index, store) in stores.enumerated() where store.isMapping {
            access(
                to: store,
                index == 0 ? "backups.storage" : "backups.additionalStorage[\(index - 1)]")
        }
        for (path, view) in parts where path == "postgres" || path.hasPrefix("postgres.") {
            warnOfOldSpilo(view["image"])
            for (name, value) in view["environment"].entries
            where ["SSL_CERT_FILE", "SSL_CERT_DIR", "AWS_CA_BUNDLE"].contains(name) {
                warn(
                    value.keyMark, "\(path).environment.\(name) does not apply to backups",
                    hint: "to trust the object storage's CA, set backups.storage.s3.caFile")
            }
            let idle = view["environment"].entries.filter { Backups.replaces($0.key) }
            guard let first = idle.first else { continue }
            let names = idle.map(\.key).joined(separator: ", ")
            warn(
                first.view.keyMark,
                "\(path).environment.\(names) \(idle.count == 1 ? "has" : "have") no effect"
                    + " when backups is set",
                hint:
                    "remove \(idle.count == 1 ? "it" : "them"); existing backups that Spilo created remain"
                    + " in their bucket")
        }
        let declared = root["postgres"]["configuration"]["postgresql"]["parameters"]
        let timeout = declared["archive_timeout"]
        if timeout.isPresent {
            warn(
                timeout.keyMark,
                "archive_timeout overrides backups.rpo as the limit on data loss",
                hint: "remove archive_timeout; Matriarch derives it from backups.rpo")
        }
        if !root["backups"]["encryption"].isMapping {
            for endpoint in stores.map({ $0["s3"]["endpoint"] })
            where endpoint.text?.hasPrefix("http://") == true {
                warn(
                    endpoint.mark, "backups and WAL are sent to this endpoint unencrypted",
                    hint: "add backups.encryption, or use an https:// endpoint")
            }
        }
        let settings = root["postgres"]["spiloConfiguration"]["postgresql"]
        for mode in [declared, settings["parameters"]].map({ $0["archive_mode"] })
        where ["off", "false", "no", "0"].contains(mode.text?.lowercased()) {
            error(
                mode.mark,
                "archive_mode is off, but a backup cannot be restored without archived WAL",
                hint: "remove archive_mode, because Matriarch enables it for backups")
        }
        for (group, name) in [
            ("parameters", "archive_command"), ("recovery_conf", "restore_command"),
        ] where settings[group][name].isPresent {
            warn(
                settings[group][name].keyMark,
                "postgres.spiloConfiguration.postgresql.\(group).\(name) overrides the command"
                    + " that Matriarch sets for the WAL archive",
                hint: "remove it; a backup cannot be restored without archived WAL")
        }
    }

    /// Checks the schedules in the image's variables. Their syntax is left to cron, which accepts more than
    /// `backups.schedule` does.
    private mutating func refuseSchedulesThatNeverRun() {
        for (path, view) in parts where path == "postgres" || path.hasPrefix("postgres.") {
            for (name, value) in view["environment"].entries {
                guard let text = value.text else { continue }
                let lines =
                    name == Spilo.variables.crontab
                    ? Backups.cronLines(text).compactMap(\.string)
                    : ["BACKUP_SCHEDULE", "LOG_SHIP_SCHEDULE"].contains(name) ? [text] : []
                for line in lines {
                    let schedule = line.split(whereSeparator: \.isWhitespace).prefix(5).joined(
                        separator: " ")
                    guard CronSchedule.fault(in: schedule) == .neverRuns else { continue }
                    error(
                        value.mark,
                        "\(path).environment.\(name) has the schedule \(schedule.shown), which never runs",
                        hint:
                            "choose a day that exists in one of its months, or remove the schedule")
                }
            }
        }
    }

    /// Without `backups`, members do not have the directory of its program. A replica whose `restore_command` is
    /// missing does not start.
    private mutating func refuseBackupCommands() {
        let isMounted = desired.postgres.volumes.contains {
            ($0.target + "/").hasPrefix(Backups.folder + "/")
        }
        guard !isMounted, !root["backups"].isMapping else { return }
        var commands: [(path: String, view: View)] = []
        for block in ["configuration", "spiloConfiguration"] {
            for group in ["parameters", "recovery_conf"] {
                commands += root["postgres"][block]["postgresql"][group].entries
                    .filter { $0.key.hasSuffix("_command") }
                    .map { ("postgres.\(block).postgresql.\(group).\($0.key)", $0.view) }
            }
        }
        for (path, view) in parts where path == "postgres" || path.hasPrefix("postgres.") {
            commands.append(
                ("\(path).environment.CRONTAB", view["environment"][Spilo.variables.crontab]))
        }
        for (path, view) in commands where Backups.isCalled(by: view.text ?? "") {
            error(
                view.mark,
                "\(path) runs \(Backups.program), which is installed only when backups is set",
                hint:
                    "remove this command, and add a backups block if the cluster should be backed up"
            )
        }
    }

    /// By both halves of a key, or by the server's role.
    private mutating func access(to store: View, _ path: String) {
        let hasRole = store["iamRole"].bool == true
        for key in ["accessKey", "secretKey"] where store[key].isPresent == hasRole {
            if hasRole {
                error(
                    store[key].keyMark, "\(path) has both \(key) and iamRole",
                    expected: "only one of them")
            } else {
                error(
                    store.mark, "\(path).\(key) is missing", expected: "{ secret: NAME }",
                    hint: "to use the servers' IAM role instead of credentials, set iamRole: true")
            }
        }
    }

    private mutating func warnOfOldSpilo(_ image: View) {
        let name = ImageReference(image.text ?? "")
        guard name.isPlainSpilo, let tag = name.tag, tag.first?.isNumber == true,
            !Oldest.spiloWithBackups.isMet(by: tag)
        else { return }
        warn(
            image.mark, "the WAL-G version in Spilo \(tag) is too old for backups",
            hint:
                "use Spilo 4.0-p3 or later (recommended), or at least"
                + " \(Oldest.spiloWithBackups.rawValue)"
        )
    }
}
