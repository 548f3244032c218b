/// The conditions that block a plan from issuing certificates.
extension CertificateStage {
    /// Whether the server's clock is accurate enough to issue a certificate. If it is not, a routine renewal is
    /// postponed with a note, and any other fault blocks the plan.
    func isClockRight(on name: NodeName, for fault: CertificateFault) -> Bool {
        guard let problem = survey.clockProblem(on: name) else { return true }
        if case .due = fault {
            draft.advise(
                code: .certificateClockSkew,
                problem + ", so its certificate will not be renewed. \(TLS.setClock)")
        } else {
            draft.block(
                code: .certificateClockSkew, name, seen: problem.description,
                expected: "synchronized clocks before a certificate is issued",
                remedy: "\(TLS.setClock), then try again.")
        }
        return false
    }

    /// Blocks a new CA with a weak secret. A CA that is already in use only gets a warning, because rotating it
    /// requires changes to the applications.
    private func checkSecret() {
        guard encryption.hasWeakSecret, !servers.isEmpty else { return }
        guard situation.observed.trusts(encryption.authority) else {
            return draft.block(
                code: .caSecretWeak, TLS.service, seen: Authority.weakSecret,
                expected: "a random secret for a new CA",
                remedy: "Generate one with openssl rand -hex 24, then try again.")
        }
        draft.advise(
            code: .caSecretWeak,
            Authority.weakSecret
                + ". Any client could brute-force it from a certificate. Replace it with a"
                + " secret from openssl rand -hex 24. This rotates the CA; see docs/operate/tls.md"
        )
    }

    func isAllowed() -> Bool {
        let before = draft.blockers.count
        checkSecret()
        if isChanging, isInUse { refuseChange() }
        if !situation.isFirstStart, !servers.contains(where: { $1.checksMembers }) {
            refuseBeginning()
        }
        for (name, shown) in servers {
            let files = situation.topology.certificateFiles(on: name).map(\.path)
            guard let path = files.first(where: { shown.files[$0]?.isSigned == false }),
                shown.certificates == nil
            else { continue }
            draft.block(
                code: .certificatePathOccupied, name,
                seen: "\(path) exists, but was not written by Matriarch",
                expected: "this path to be free for the server's certificates",
                remedy:
                    "Move the file out of \(situation.desired.project.directory), then try again.")
        }
        return draft.blockers.count == before
    }

    private func refuseChange() {
        guard draft.isEverythingSeen([TLS.service], before: "the CA is rotated") else { return }
        // The other servers would reject a certificate from the new CA. If etcd is already down, all servers get
        // their new certificates at once.
        let isWhole = Rules.etcdMembers(situation.observed) != nil || stopped.isEmpty
        for (name, shown) in servers where isWhole {
            switch fault(name, shown) {
            case .missing?, .foreign?, .ended?, .notYetValid?:
                draft.block(
                    code: .caRotationBlocked, name,
                    seen:
                        "this server needs a new certificate now, but the manifest's CA differs from"
                        + " the CA that the servers use",
                    expected: "valid certificates on all servers before the CA is rotated",
                    remedy:
                        "Apply with the previous CA first. If that CA is lost, remove \(name) from the manifest, apply,"
                        + " and then add the server again.")
            default: break
            }
        }
    }

    /// Blocks enabling TLS unless etcd works and every server was observed. Only a member's own server can report
    /// whether that member has its certificate.
    private func refuseBeginning() {
        guard draft.isEverythingSeen([TLS.service], before: "TLS is enabled") else { return }
        // The record of the kept data says whether it was written with TLS.
        guard !KeptDataStage(draft).isAfterDestroy else { return }
        // The etcd members would contact each other over HTTP while all of them serve HTTPS.
        if !isInUse, !EtcdStage(draft).isFresh, Rules.etcdMembers(situation.observed) == nil {
            draft.block(
                code: .tlsNeedsEtcd, "etcd", seen: "etcd is not responding",
                expected: "a working etcd cluster before TLS is enabled",
                remedy: "Apply the manifest without tls first.")
        }
    }

    func refuseWayBack() {
        guard let first = situation.present.first(where: { $1.hasCertificates }) else { return }
        draft.block(
            code: .tlsRemoved, first.address,
            seen: "this container uses TLS, but the manifest has no tls block",
            expected: "a tls block in the manifest",
            remedy: "Add the tls block again. Matriarch cannot disable TLS once a cluster uses it.")
        draft.isOnlyPrepared = true
    }
}
