extension ProblemCode {
    static let sites = Topic(
        title: "Two sites",
        codes: [
            .standbyCluster, .siteSwitchPending, .siteRoleConflict, .siteBehind, .siteLayout,
            .checkStandbySite,
        ])

    static let standbyCluster = Self(
        "standby-cluster", "The cluster is a standby, and accepts no writes", kinds: [.cluster],
        cause: """
            Patroni's configuration contains `standby_cluster`, so the leader is itself a replica of another cluster. \
            Either the manifest does not declare that under `sites`, the other site has no primary, or the operation \
            needs the primary site.
            """,
        remedy: """
            Declare both clusters as sites (docs/setup/sites.md), and run the operation with the primary site's manifest. If \
            the primary site is lost, run `matriarch promote`. For a standby that you set up yourself, \
            `patronictl edit-config -s standby_cluster=null` promotes it.
            """)

    static let siteSwitchPending = Self(
        "site-switch-pending", "A switch of sites is declared, but has not happened",
        kinds: [.cluster],
        cause: """
            `sites.primary` has changed. The switch is part of the other site's plan, because it begins by stopping \
            the primary there. It cannot be combined with changes to the members. If the primary's server \
            crashes during the switch, neither site accepts writes until the next apply.
            """,
        remedy: """
            Apply the directory that has both manifests, or apply the other site's manifest first.
            """)

    static let siteRoleConflict = Self(
        "site-role-conflict", "The roles of the sites contradict the manifest",
        kinds: [.cluster, .site],
        cause: """
            Following the manifest could leave two sites that accept writes, or replace the newer data. For example, \
            the other site was promoted later than the declared primary, or cannot be reached for a switch.
            """,
        remedy: """
            Set `sites.primary` to the site with the data that you want to keep, as the message says, and apply both \
            manifests. A site that becomes the standby keeps its own data in `data.aside-…`.
            """)

    static let siteBehind = Self(
        "site-behind", "The standby site does not follow the primary site", kinds: [.site],
        cause: """
            The other site cannot be observed, has no copy of the data, is not streaming, or is more than five minutes \
            behind, not counting `sites.delay`. A standby that cannot stream still replays the WAL archive. A major \
            upgrade or an in-place restore at the primary site leaves the standby site with data that cannot follow.
            """,
        remedy: """
            Check that each site reaches the other's PostgreSQL and Patroni ports, and read the standby leader's log \
            with `matriarch logs postgres --errors`. Applying the standby site's manifest makes a new copy if its data \
            differs. If the WAL that it lacks has expired, destroy the standby site and apply its manifest again.
            """)

    static let siteLayout = Self(
        "site-layout", "A member is not where the other site expects it",
        cause: """
            A standby site tries every server of the primary site on one port. A member with the name of a member at \
            the other site could confirm synchronous commits in its place.
            """,
        remedy: """
            Run one member on each server, on the ports in `postgres.ports`, and give each site its own \
            `postgres.memberPrefix`.
            """)

    static let checkStandbySite = Self(
        "check-standby-site", "The standby site follows the primary site",
        cause: """
            The check shows how far the standby site's leader is behind the primary, in bytes of WAL and in the age of \
            its newest commit. It fails if `status` reports a problem with either site's role.
            """,
        remedy: """
            Run `matriarch explain site-behind`.
            """)
}
