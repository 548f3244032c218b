import LibYAML

/// Holds a tree against its shape and reports everything that does not fit.
struct Validator {
    let file: String
    /// The document is merged with others, which may have the keys that it lacks.
    var isPartial = false
    private(set) var problems: [Problem] = []

    /// `place` is where to point when something of it is missing: its key.
    mutating func check(_ node: YAMLNode, _ shape: Shape, path: String, place: YAMLMark) {
        if refuseTag(of: node, path: path) { return }
        if case .shared(_, let inner) = shape {
            return check(node, inner, path: path, place: place)
        }
        guard shape.fitsKind(of: node) else {
            return mismatch(
                node, shape, path, place,
                hint: node.isNull ? "set a value or omit the key" : shape.object?.insteadOfText)
        }
        switch (shape, node.content) {
        case (.choice(let shapes), _):
            if let text = node.scalar?.string, let key = shape.object?.keys.first,
                case .words(let words) = key.shape, words.contains(text)
            {
                return mismatch(node, shape, path, place, hint: "write { \(key.name): \(text) }")
            }
            guard let fitting = shapes.first(where: { $0.fitsKind(of: node) }) else { return }
            // Any other word in place of a secret's name may be the secret, and is not repeated.
            if case .words(let words) = fitting, !words.contains(node.scalar?.string ?? ""),
                let object = shape.object, object.insteadOfText != nil
            {
                return check(node, .object(object), path: path, place: place)
            }
            check(node, fitting, path: path, place: place)
        case (.list(let inner, let least), .sequence(let items)):
            if items.count < least {
                add(node.mark, "\(path.named) is empty", expected: "at least one entry")
            }
            for (index, item) in items.enumerated() {
                check(item, inner, path: "\(path)[\(index)]", place: item.mark)
            }
        case (.map(let rule, let inner, let least), .mapping(let entries)):
            if entries.count < least, !isPartial {
                add(place, "\(path.named) is empty", expected: "at least one entry")
            }
            for entry in entries {
                name(entry.key, rule, path: path, entry.mark)
                check(entry.value, inner, path: path.appending(entry.key), place: entry.mark)
            }
        case (.object(let object), .mapping(let entries)):
            self.object(entries, object, path: path, place: place)
        case (.jsonObject, _): json(node, path: path)
        case (_, .scalar(let scalar)): self.scalar(node, scalar, shape, path: path, place: place)
        default: break
        }
    }

    /// The tag is not repeated, because it may be an unquoted password (S10).
    /// - Returns: whether the node has a tag.
    private mutating func refuseTag(of node: YAMLNode, path: String) -> Bool {
        guard let tag = node.tag, tag != "tag:yaml.org,2002:str" else { return false }
        add(
            node.mark, "\(path.named) has a YAML tag, which is not supported",
            hint: MergeTag(rawValue: tag) == nil
                ? "write a value that begins with ! in quotes"
                : "\(tag) applies only to the value of a key, in a manifest that has extends")
        return true
    }

    private mutating func object(
        _ entries: [YAMLEntry], _ object: ObjectShape, path: String, place: YAMLMark
    ) {
        // An unquoted password in braces is a mapping, whose keys must not be repeated (S10).
        let isAboutSecret = object.insteadOfText != nil || object.key("secret") != nil
        if isAboutSecret, let first = entries.first,
            entries.contains(where: { object.key($0.key) == nil && $0.value.isNull })
        {
            return add(
                first.mark, "\(path.named) has an unknown key without a value (not shown)",
                expected: Shape.object(object).expectation,
                hint: object.insteadOfText
                    ?? "write a space after each colon, and text that begins with { in quotes")
        }
        var meant: Set<String> = []
        var found: [String: YAMLEntry] = [:]
        for entry in entries {
            guard let key = object.key(entry.key) else {
                if object.allowsExtensions, entry.key.hasPrefix("x-") { continue }
                if let name = unknown(entry, in: object, path: path) { meant.insert(name) }
                continue
            }
            if let first = found[key.name] {
                // A key that `<<` merges in is overridden, under either of its names.
                if first.origin == entry.origin { bothNames(of: key, path: path, entry.mark) }
                continue
            }
            found[key.name] = entry
            // Hints offer only the current values.
            let shape =
                key.currentValue(of: entry.value) == nil ? key.shape : key.shapeWithOldValues
            check(entry.value, shape, path: path.appending(entry.key), place: entry.mark)
        }
        let present = Set(found.keys)
        // A key that is there but misspelt is one mistake, not two.
        let missing = object.keys.filter {
            $0.isRequired && !present.contains($0.name) && !meant.contains($0.name)
                && (!isPartial || path.isEmpty && Inheritance.keysOfEveryFile.contains($0.name))
        }
        for key in missing {
            add(
                place, "\(path.appending(key.name)) is missing", expected: key.shape.expectation)
        }
        let chosen = object.exactlyOne.filter(present.contains)
        if !object.exactlyOne.isEmpty, !isPartial, chosen.isEmpty,
            meant.isDisjoint(with: object.exactlyOne)
        {
            let choices = object.exactlyOne.joined(separator: ", ")
            add(
                place, "\(path.named) sets none of the keys \(choices)",
                expected: "exactly one of them")
        }
        for found in [chosen, object.atMostOne.filter(present.contains)] where found.count > 1 {
            let names = found.joined(separator: " and ")
            add(place, "\(path.named) has the keys \(names)", expected: "only one of them")
        }
    }

    private mutating func bothNames(of key: Key, path: String, _ mark: YAMLMark) {
        guard let old = key.alias?.old else { return }
        add(
            mark,
            "\(path.named) has both \(key.name) and \(old), which are two names for the same key",
            hint: "remove \(old)")
    }

    /// The known key that was meant, when it is clear.
    private mutating func unknown(
        _ entry: YAMLEntry, in object: ObjectShape, path: String
    ) -> String? {
        let names = object.keys.map(\.name)
        let place = path.isEmpty ? "" : " in \(path)"
        if let colon = entry.key.firstIndex(of: ":"),
            let key = object.key(String(entry.key[..<colon]))
        {
            add(
                entry.mark, "unknown key \(entry.key.shown)\(place)",
                hint: "add a space after \(entry.key[...colon])")
            return key.name
        }
        if let name = Self.ofCompose[entry.key], names.contains(name) {
            add(entry.mark, "unknown key \(entry.key.shown)\(place)", hint: "use \(name) instead")
            return name
        }
        let found = "unknown key \(entry.key.shown)\(place)"
        if let hint = object.hints[entry.key.lowercased().filter { $0 != "_" }] {
            add(entry.mark, found, hint: hint)
            return nil
        }
        let aliases = object.keys.compactMap(\.alias?.old)
        if let near = Suggestion.nearest(to: entry.key, in: names + aliases),
            let name = object.key(near)?.name
        {
            add(entry.mark, found, hint: "did you mean \(name)?")
            return name
        }
        // A key one level too high is as common as a misspelt one.
        let owner = object.keys.first { $0.shape.object?.key(entry.key) != nil }
        // Manifest keys have no underscores, but a program's own settings do.
        let settings = entry.key.contains("_") ? object.key("settings") : nil
        let hint =
            Self.elsewhere["\(path).\(entry.key)"]
            ?? (owner ?? settings).map { "it belongs under \($0.name)" }
        add(entry.mark, found, hint: hint ?? "known keys: \(names.joined(separator: ", "))")
        return nil
    }

    /// Keys that users expect in another place, and the services that only Supabase's own compose file has.
    private static let elsewhere = [
        ".storage": "it belongs under backups or supabase",
        "postgres.parameters": "it belongs under postgres.configuration.postgresql",
        "supabase.analytics": logs, "supabase.vector": logs,
        "supabase.supavisor": "move it under services, or use the top-level key pooler instead",
        "supabase.db": "remove it: the top-level key postgres declares the database",
    ]
    private static let logs =
        "move it under services, or remove it and read logs with matriarch logs"

    /// Words of compose files for what has another name here.
    private static let ofCompose = [
        "cpus": "resources", "deploy": "resources", "depends_on": "dependsOn", "env": "environment",
        "healthcheck": "health", "mem_limit": "resources", "shm_size": "resources",
        "stop_grace_period": "stopGracePeriod",
    ]

    private mutating func scalar(
        _ node: YAMLNode, _ scalar: YAMLScalar, _ shape: Shape, path: String, place: YAMLMark
    ) {
        switch (shape, node.scalar) {
        case (.text(let rule), .string(let written)):
            text(written, rule, named: path.named, node.mark)
        case (.scalar, .null):
            mismatch(node, shape, path, place, hint: "write \"\" for an empty string")
        case (.scalar(let rule), _): text(scalar.text, rule, named: path.named, node.mark)
        case (.words(let words), .string(let written)):
            guard !words.contains(written) else { return }
            let near = Suggestion.nearest(to: written, in: words).map { "did you mean \($0)?" }
            mismatch(node, shape, path, place, hint: near)
        case (.integer(let range), .int(let number)):
            guard !range.contains(Int(number)) || !scalar.text.isDecimalInteger else { return }
            // Other tools write -1 for no limit.
            let other = number == -1 && path.holds(".roles.") ? "omit the key for no limit" : nil
            let hint = range.contains(Int(number)) ? "write it as \(number)" : other
            mismatch(node, shape, path, place, hint: hint)
        case (.integer, .string), (.positiveNumber, .string):
            let isQuoted = scalar.style != .plain && scalar.text.isDecimalInteger
            mismatch(
                node, shape, path, place,
                hint: isQuoted ? "write it without quotes" : scalar.text.leftOver)
        case (.positiveNumber, .int(let number)) where number > 0: break
        case (.positiveNumber, .double(let number)) where number > 0 && number.isFinite: break
        case (.boolean, .bool): break
        case (.boolean, .string(let written)):
            let meant = ["yes": "true", "on": "true", "no": "false", "off": "false"]
            let word = meant[written.lowercased()].map { "write \($0)" }
            mismatch(node, shape, path, place, hint: word)
        case (.text(let rule), .int), (.text(let rule), .double), (.text(let rule), .bool):
            let isMeant = rule.isMet(by: scalar.text)
            let hint = isMeant ? "write it in quotes" : rule.hint(scalar.text)
            mismatch(node, shape, path, place, hint: hint)
        default: mismatch(node, shape, path, place)
        }
    }

    private mutating func text(
        _ written: String, _ rule: TextRule, named: String, _ mark: YAMLMark
    ) {
        if let control = written.firstControl(allowingLines: rule.isMultiline) {
            let code = String(control.value, radix: 16, uppercase: true)
            let isLine = control == "\n"
            add(
                mark,
                "\(named) contains \(isLine ? "a line break" : "the invisible control character U+\(code)")",
                expected: rule.isMultiline
                    ? "printable text" : "printable text on one line")
            return
        }
        guard !rule.isMet(by: written) else { return }
        let shown = rule.isShown ? "the string \(written.shown)" : "an invalid string (not shown)"
        let found = rule.fault(written).map { "has \($0)" } ?? "is \(shown)"
        add(
            mark, "\(named) \(found)", expected: rule.expectation,
            hint: rule.hint(written) ?? written.leftOver)
    }

    /// A key that people choose.
    private mutating func name(_ key: String, _ rule: TextRule, path: String, _ mark: YAMLMark) {
        guard !rule.isMet(by: key) || key.firstControl(allowingLines: false) != nil else { return }
        add(
            mark, "a key in \(path) is \(key.shown)", expected: rule.expectation,
            hint: rule.hint(key))
    }

    private mutating func mismatch(
        _ node: YAMLNode, _ shape: Shape, _ path: String, _ place: YAMLMark, hint: String? = nil
    ) {
        // A secret's value in place of its source is not repeated.
        let isText = if case .string = node.scalar { !shape.isScalar } else { false }
        let isSecret = shape.object?.insteadOfText != nil && node.scalar != nil && !node.isNull
        let found = isText ? "a string" : isSecret ? "a single value" : node.shown
        add(
            node.isNull ? place : node.mark, "\(path.named) is \(found)",
            expected: shape.expectation, hint: hint)
    }

    /// What JSON can hold has no other rules here; its keys and texts are still text.
    private mutating func json(_ node: YAMLNode, path: String) {
        if refuseTag(of: node, path: path) { return }
        switch node.content {
        case .sequence(let items):
            for (index, item) in items.enumerated() { json(item, path: "\(path)[\(index)]") }
        case .mapping(let entries):
            for entry in entries {
                text(entry.key, .argument, named: "a key in \(path)", entry.mark)
                json(entry.value, path: path.appending(entry.key))
            }
        case .scalar(let scalar):
            if case .double(let number) = node.scalar, !number.isFinite {
                add(node.mark, "\(path.named) is \(node.shown)", expected: "a finite number")
            }
            text(scalar.text, .argument, named: path.named, node.mark)
        }
    }

    private mutating func add(
        _ mark: YAMLMark, _ found: String, expected: String? = nil, hint: String? = nil
    ) {
        problems.append(Problem(file, mark, found, expected: expected, hint: hint))
    }
}

extension String {
    /// A path of keys with one more; bounded, whatever the keys hold.
    func appending(_ key: String) -> String {
        let isPlain = key.utf8.count <= 64 && TextRule.label.isMet(by: key)
        let part = isPlain ? key : key.shown
        let path = utf8.count > 200 ? "…" : self
        return path.isEmpty ? part : "\(path).\(part)"
    }

    /// What a template or a shell would have filled in.
    fileprivate var leftOver: String? {
        let isThere = ["${", "{{", "<%", "$("].contains { contains($0) }
        return isThere
            ? "render the template first; Matriarch does not substitute placeholders" : nil
    }

    /// A path as the subject of a message.
    var named: String { isEmpty ? "the document" : self }

    fileprivate var isDecimalInteger: Bool {
        let digits = utf8.first == 0x2d || utf8.first == 0x2b ? utf8.dropFirst() : utf8[...]
        return !digits.isEmpty && digits.allSatisfy(\.isDigit)
    }
}
