/// What a review holds of one server besides the steps (S8). Names stay while what is behind them changes.
package struct Pins: Equatable, Sendable {
    /// The key that it showed, and that this machine trusts: `ssh-ed25519 SHA256:…`.
    var hostKey: String?
    /// The digests of the images that the plan makes containers of; `nil`: the registry did not tell.
    var images: [ImageReference: String?] = [:]

    var json: [String: JSONValue] {
        var fields: [String: JSONValue] = [:]
        fields["host_key"] = hostKey.map { .string($0) }
        let digests = images.map { ($0.key.text, $0.value.map { JSONValue.string($0) } ?? .null) }
        if !digests.isEmpty {
            fields["images"] = .object(Dictionary(uniqueKeysWithValues: digests))
        }
        return fields
    }
}

extension Draft {
    /// Once the steps are there.
    func pins() -> [NodeName: Pins] {
        let observed = situation.observed
        var pins = (observed.hostKeys ?? [:]).mapValues { Pins(hostKey: $0) }
        var silent: Set<ImageReference> = []
        for step in steps {
            guard let (image, node) = image(of: step.action) else { continue }
            let present = situation.node(node)?.images[image]
            let told = observed.digests?[node]?[image]
            let digest = image.digest ?? present.map { $0.digest ?? $0.id } ?? told?.value
            pins[node, default: Pins()].images.updateValue(digest, forKey: image)
            if digest == nil, told != nil { silent.insert(image) }
        }
        if !silent.isEmpty {
            advise(
                code: .imageDigestUnknown,
                "the registry returned no digest for"
                    + " \(silent.sorted().map(\.text).joined(separator: ", ")), so apply will"
                    + " pull whatever the tag points to at that time. Check the image name."
                    + " For a private registry, the server needs a docker login and the buildx plugin"
            )
        }
        return pins
    }

    private func image(of action: Action) -> (ImageReference, NodeName)? {
        switch action {
        case .pull(let image, let node): (image, node)
        case .container(.create, let address, _), .container(.recreate, let address, _):
            situation.blueprint.spec(address).map { ($0.image, address.node) }
        case .etcd(.addLearner, let name):
            topology.node(of: name).map { (topology.desired.etcd.image, $0) }
        default: nil
        }
    }

    /// Docker goes by the digest alone, so whoever edits the tag beside it gets the old image.
    func tellOfIdleTags() {
        let idle = situation.unchanged.compactMap { address, container -> ImageReference? in
            guard let image = situation.blueprint.spec(address)?.image, image.digest != nil,
                image.digest == container.image.digest, container.image.tag != nil,
                image.tag != nil, image.tag != container.image.tag
            else { return nil }
            return image
        }
        for image in Set(idle).sorted() {
            advise(
                code: .imageTagIgnored,
                "\(image.withoutDigest) is pinned to the digest of the running image, so"
                    + " the new tag has no effect. Specify the new tag's digest, or remove the"
                    + " digest")
        }
    }
}

extension ImageReference {
    var withoutDigest: String { String(text.prefix { $0 != "@" }) }

    /// Asks the registry through a server's docker, which changes nothing. Docker itself knows no login, and
    /// its plugin buildx does.
    package func digest(on node: NodeName) -> Question<String> {
        Question(on: node, within: .seconds(20), read: Self.digest) {
            let path = "/distribution/\(normalized.percentEncoded(keeping: "-._/:@"))/json"
            return """
                # Docker gives up when it sees the end of the requests, so the last one is longer than its buffer.
                printf 'GET %s HTTP/1.1\\r\\nHost: docker\\r\\n\\r\\nGET /_ping HTTP/1.1\\r\\nHost: docker\\r\\nX-Pad: %8192s\\r\\nConnection: close\\r\\n\\r\\n' \
                \(try ShellWord.quote(path)) x | timeout 8 docker system dial-stdio 2> /dev/null |
                  grep -o '"digest":"sha256:[0-9a-f]*' ||
                  timeout 8 docker buildx imagetools inspect \(try ShellWord.quote(text)) | grep '^Digest:'

                """
        }
    }

    private static func digest(_ output: [UInt8]) throws(AnswerProblem) -> String {
        let text = String(decoding: output.prefix(1000), as: UTF8.self)
        guard let found = text.firstMatch(of: /sha256:[0-9a-f]{64}/) else {
            throw AnswerProblem(asked: "the registry", saw: text.utf8, expected: "a digest")
        }
        return String(found.0)
    }
}
