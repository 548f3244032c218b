extension Draft {
    /// Reports the settings that somebody gave to Patroni directly. No plan changes them.
    func tellOfUndeclaredSettings() {
        guard let live = situation.observed.configuration?.value else { return }
        let rest = [PatroniSettings.standard, PatroniSettings.first].reduce(live) {
            ConfigurationDifference.patch(from: $1, to: $0) ?? .object([:])
        }
        let others = ConfigurationDifference.leaves(of: rest, live: rest).filter { setting in
            setting.new != nil && setting.new != .object([:]) && !setting.path.isEmpty
                && !(["pause", SiteRecord.key, Sites.standbyKey] + PermanentSlots.keys).contains(
                    setting.path[0])
                && !setting.path.contains(Sites.copyMethod)
                && !situation.wantedConfiguration.speaks(of: setting.path)
                // Spilo chose it, by the server's memory of that day.
                && setting.parameter != "max_connections"
        }
        guard !others.isEmpty else { return }
        let shown = others.prefix(6).map {
            "\($0.path.joined(separator: ".")) = \($0.shownOld)".cut(toBytes: 120)
        }.joined(separator: ", ")
        let more = others.count > 6 ? " and \(others.count - 6) more" : ""
        notes.append(
            .undeclared(
                object: "configuration",
                what: "Patroni keeps these settings, which the manifest does not declare:"
                    + " \(shown)\(more). To remove a setting, set it to null under"
                    + " postgres.configuration"))
    }
}
