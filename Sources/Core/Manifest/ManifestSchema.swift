/// The JSON Schema of the manifest, for editors, made from the table that decodes it. Draft-07: every
/// editor knows it.
package enum ManifestSchema {
    /// The whole file `schema/manifest.schema.json`. What only the decoder can judge, such as names
    /// that lead nowhere, is not in it.
    package static var text: String {
        var definitions: Fields = [:]
        let shape = ManifestShape.root(Components.known)
        var root = object(shape, &definitions)
        root["required"] = .strings(Inheritance.keysOfEveryFile)
        let isBase: JSONValue = .object([
            "properties": .object(["kind": .object(["enum": .strings([Inheritance.baseKind])])])
        ])
        root["if"] = .object([
            "anyOf": .array([.object(["required": .strings([Inheritance.key])]), isBase])
        ])
        root["else"] = requirements(of: .object(shape))
        root["$schema"] = .string("http://json-schema.org/draft-07/schema#")
        root["title"] = .string("Matriarch cluster manifest, matriarch/v1")
        root["definitions"] = .fields(definitions)
        return JSONValue.fields(root).prettyText
    }

    /// What is `nil` is left out.
    private typealias Fields = [String: JSONValue?]

    private static func object(_ shape: ObjectShape, _ definitions: inout Fields) -> Fields {
        var properties: Fields = [:]
        for key in shape.keys {
            var described = schema(key.shapeWithOldValues, &definitions)
            described["description"] = .string(key.summary)
            if key.isDeprecated { described["deprecated"] = .bool(true) }
            described["default"] = key.defaultValue
            properties[key.name] = .fields(described)
            guard let alias = key.alias else { continue }
            described["description"] = .string("Alias of \(key.name). \(key.summary)")
            properties[alias.old] = .fields(described)
        }
        let aliases = shape.keys.compactMap(\.alias).map { alias in
            JSONValue.object(["not": .object(["required": .strings([alias.new, alias.old])])])
        }
        return [
            "type": .string("object"), "properties": .fields(properties),
            "patternProperties": shape.allowsExtensions ? .object(["^x-": .bool(true)]) : nil,
            "allOf": aliases.isEmpty ? nil : .array(aliases),
            "not": shape.atMostOne.isEmpty
                ? nil : .object(["required": .strings(shape.atMostOne)]),
            "additionalProperties": .bool(false),
        ]
    }

    /// The keys that a complete manifest has to have. A base, and a manifest that extends another one, may lack them.
    static func requirements(of shape: Shape) -> JSONValue? {
        func oneOf(_ names: [String]) -> JSONValue {
            .object(["oneOf": .array(names.map { .object(["required": .strings([$0])]) })])
        }
        let fields: Fields
        switch shape {
        case .shared(_, let inner): return requirements(of: inner)
        case .choice(let shapes): return shapes.lazy.compactMap(requirements).first
        case .list(let items, _): fields = ["items": requirements(of: items)]
        case .map(_, let values, _): fields = ["additionalProperties": requirements(of: values)]
        case .object(let object):
            var properties: [String: JSONValue] = [:]
            for key in object.keys {
                let inner = requirements(of: key.shape)
                for name in [key.name, key.alias?.old].compactMap(\.self) {
                    properties[name] = inner
                }
            }
            let required = object.keys.filter(\.isRequired)
            let names = required.filter { $0.alias == nil }.map(\.name)
            let choices =
                (required.compactMap(\.alias).map { [$0.new, $0.old] } + [object.exactlyOne])
                .filter { !$0.isEmpty }
            fields = [
                "properties": properties.isEmpty ? nil : .object(properties),
                "required": names.isEmpty ? nil : .strings(names),
                "allOf": choices.isEmpty ? nil : .array(choices.map(oneOf)),
            ]
        default: return nil
        }
        return fields.values.allSatisfy { $0 == nil } ? nil : .fields(fields)
    }

    private static func schema(_ shape: Shape, _ definitions: inout Fields) -> Fields {
        switch shape {
        case .text(let rule): return text(.string("string"), rule)
        case .scalar(let rule): return text(.strings(["string", "number", "boolean"]), rule)
        case .words(let words): return ["enum": .strings(words)]
        case .integer(let range):
            return [
                "type": .string("integer"), "minimum": .int(Int64(range.lowerBound)),
                "maximum": .int(Int64(range.upperBound)),
            ]
        case .positiveNumber: return ["type": .string("number"), "exclusiveMinimum": .int(0)]
        case .boolean: return ["type": .string("boolean")]
        case .list(let items, let least):
            return [
                "type": .string("array"), "items": .fields(schema(items, &definitions)),
                "minItems": .int(Int64(least)),
            ]
        case .map(let names, let values, let least):
            return [
                "type": .string("object"), "propertyNames": .fields(text(nil, names)),
                "additionalProperties": .fields(schema(values, &definitions)),
                "minProperties": .int(Int64(least)),
            ]
        case .object(let shape): return object(shape, &definitions)
        case .choice(let shapes):
            return ["anyOf": .array(shapes.map { .fields(schema($0, &definitions)) })]
        case .jsonObject: return ["type": .string("object")]
        case .shared(let name, let shape):
            definitions[name] = .fields(schema(shape, &definitions))
            return ["$ref": .string("#/definitions/\(name)")]
        }
    }

    private static func text(_ type: JSONValue?, _ rule: TextRule) -> Fields {
        [
            "type": type, "pattern": rule.pattern.map { .string($0) },
            "maxLength": rule.maximumLength.map { .int(Int64($0)) },
        ]
    }
}

extension Key {
    /// What its summary names as the default, where that is a value and not a description of one.
    fileprivate var defaultValue: JSONValue? {
        guard let start = summary.firstRange(of: "Default: ")?.upperBound else { return nil }
        let word = String(summary[start...].prefix { $0.isLetter || $0.isNumber })
        guard summary[start...].dropFirst(word.count).first == "." else { return nil }
        return switch shape {
        case .boolean: Bool(word).map { .bool($0) }
        case .integer: Int64(word).map { .int($0) }
        case .text where word.first?.isNumber == true: .string(word)
        default: nil
        }
    }
}
