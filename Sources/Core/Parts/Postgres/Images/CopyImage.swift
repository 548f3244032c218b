/// Copies an image that `image build` made from one server to another, through this machine.
struct CopyImage: Action.Task {
    static let limit = Duration.seconds(7200)

    var image: ImageReference
    var source: NodeName
    var node: NodeName

    private var summary: String { "copy \(image) from \(source)" }

    var json: JSONValue {
        .term(
            "database", verb: "copy_image", node: node,
            ["image": .string(image.text), "from": .string(source.rawValue)])
    }

    func traits(in _: Topology) -> Traits { Traits(words: Words(preparing: node, summary)) }

    func effects(_: Facts) throws -> [Effect] { [.transfer(try transfer())] }

    func transfer() throws(UnquotableText) -> Transfer {
        let name = try ShellWord.quote(image.text)
        let load = ServerProgram(PackageResources.load_image_sh)
            .text(with: [
                "image": image, "id": image.builtID ?? "", "seconds": Self.limit.wholeSeconds,
            ])
        return Transfer(
            output: Script(
                preluded:
                    "timeout 60 docker image inspect \(name) > /dev/null\ntimeout \(Self.limit.wholeSeconds) docker save \(name) | gzip -1\n",
                limit: Self.limit),
            source: source, command: Command(summary, preluded: load, limit: Self.limit), node: node
        )
    }
}

extension ImageReference {
    /// No host has this name, so docker can never pull such an image.
    private static let builtDomain = "matriarch.invalid/"

    /// The ID at the end of the name of an image that `image build` made; `nil` for any other image.
    var builtID: String? {
        guard text.hasPrefix(Self.builtDomain), let id = tag?.split(separator: "-").last,
            id.count == 64,
            id.allSatisfy(\.isHexDigit)
        else { return nil }
        return String(id)
    }

    /// The name of an image that is derived from this one, without its ID. It keeps the versions that names tell.
    var builtPrefix: String {
        builtID == nil
            ? "\(Self.builtDomain)\(name):\((tag ?? "built").prefix(60))-"
            : String(text.dropLast(64))
    }
}

extension Draft {
    /// Gets a built image onto a server that lacks it.
    func copy(_ image: ImageReference, to node: NodeName) {
        let sources = situation.desired.nodes.map(\.name).filter {
            situation.node($0)?.images[image] != nil
        }
        guard let source = sources.first else {
            return block(
                code: .builtImageMissing, node, seen: "no reachable server has \(image)",
                expected: "a server to copy the image from",
                remedy:
                    "Build it again with matriarch image build --base IMAGE, and declare the new image."
            )
        }
        add(
            "copy:\(node):\(image)", .task(CopyImage(image: image, source: source, node: node)),
            because: [.missing("\(image) is not on \(node)")], in: .preparation,
            done: .imagePresent(node, image),
            limit: CopyImage.limit)
    }
}
