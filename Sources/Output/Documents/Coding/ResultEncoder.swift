package import JSON

extension JSONValue {
    /// The JSON of a result or of a part of one. Fields keep the order of their declarations.
    package init(encoding value: some Encodable) {
        let encoder = ResultEncoder()
        do {
            try encoder.encode(value)
        } catch {
            preconditionFailure("\(type(of: value)) can't be encoded: \(error)")
        }
        self = encoder.json
    }
}

/// One node of the tree that is being encoded. It is its own container for single values and for lists.
///
/// Unlike `JSONEncoder`, it keeps the order of fields, supports `@Inline`, and writes nil as null unless the field is
/// `@OmittedIfNil`.
private final class ResultEncoder: Encoder, SingleValueEncodingContainer, UnkeyedEncodingContainer {
    private enum Shape {
        case scalar(JSONValue)
        case list, object
    }

    private var shape = Shape.object
    /// The members of an object, or the elements of a list with empty names.
    private var children: [(name: String, node: ResultEncoder)] = []

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }
    var count: Int { children.count }

    var json: JSONValue {
        switch shape {
        case .scalar(let value): value
        case .list: .list(children.map(\.node.json))
        case .object: .object(children.map { ($0.name, $0.node.json) })
        }
    }

    func addChild(named name: String = "") -> ResultEncoder {
        let child = ResultEncoder()
        children.append((name, child))
        return child
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(ObjectEncoder(node: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        shape = .list
        return self
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { self }

    /// The node that takes the next value: a new element of a list, otherwise this one.
    private func target() -> ResultEncoder {
        if case .list = shape { addChild() } else { self }
    }

    func encodeNil() { target().shape = .scalar(.null) }

    func encode(_ value: some Encodable) throws {
        let node = target()
        guard let scalar = Self.scalar(value) else { return try value.encode(to: node) }
        node.shape = .scalar(scalar)
    }

    /// The JSON of a string, number or Boolean; nil for any other value, which encodes itself.
    private static func scalar<Value>(_ value: Value) -> JSONValue? {
        // A cast would look through an Optional, which has to encode itself.
        guard !(Value.self is any OptionalField.Type) else { return nil }
        return switch value {
        case let text as String: .text(text)
        case let number as Double: number.shortestDigits.map(JSONValue.number) ?? .null
        case let flag as Bool: .boolean(flag)
        case let numeral as Numeral: .number(numeral.digits)
        case let integer as any BinaryInteger: .number(integer.description)
        default: nil
        }
    }

    func nestedContainer<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        addChild().container(keyedBy: type)
    }

    func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { addChild().unkeyedContainer() }
    func superEncoder() -> any Encoder { addChild() }
}

private struct ObjectEncoder<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let node: ResultEncoder

    var codingPath: [any CodingKey] { [] }

    private func child(_ key: Key) -> ResultEncoder { node.addChild(named: key.stringValue) }

    func encodeNil(forKey key: Key) { child(key).encodeNil() }

    func encode(_ value: some Encodable, forKey key: Key) throws {
        // An `@Inline` field writes its own fields into the enclosing object.
        if value is any InlineField { return try value.encode(to: node) }
        if let field = value as? any OmittableField, field.isOmitted { return }
        try child(key).encode(value)
    }

    // Synthesised code calls these for optional properties. The standard versions would leave nil out.
    func encodeIfPresent(_ value: (some Encodable)?, forKey key: Key) throws { try child(key).encode(value) }
    func encodeIfPresent(_ value: String?, forKey key: Key) throws { try child(key).encode(value) }
    func encodeIfPresent(_ value: Double?, forKey key: Key) throws { try child(key).encode(value) }
    func encodeIfPresent(_ value: Bool?, forKey key: Key) throws { try child(key).encode(value) }
    func encodeIfPresent(_ value: Int?, forKey key: Key) throws { try child(key).encode(value) }
    func encodeIfPresent(_ value: UInt64?, forKey key: Key) throws { try child(key).encode(value) }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) -> KeyedEncodingContainer<Nested> {
        child(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { child(key).unkeyedContainer() }
    func superEncoder() -> any Encoder { node }
    func superEncoder(forKey key: Key) -> any Encoder { child(key) }
}
