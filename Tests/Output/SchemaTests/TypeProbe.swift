import Documents

/// A decoder that answers every request with a placeholder, and records the requests as the structure of a type.
final class TypeProbe: Decoder, SingleValueDecodingContainer, UnkeyedDecodingContainer {
    enum Shape {
        case scalar(String)
        case choice([String])
        case object, map, list, tuple
        /// One of the `elements`.
        case variants
    }

    struct Field {
        /// The type that declares the field.
        let owner: Any.Type
        let key: any CodingKey
        let value: TypeProbe
        var isRequired: Bool
    }

    struct UnlistedCases: Error, CustomStringConvertible {
        let type: Any.Type
        var description: String { "\(String(reflecting: type)) must be CaseIterable, so that its schema can list it" }
    }

    private(set) var type: Any.Type = Never.self
    fileprivate(set) var shape = Shape.object
    fileprivate(set) var fields: [Field] = []
    fileprivate(set) var elements: [TypeProbe] = []
    fileprivate(set) var isNullable = false
    private(set) var isOmittedIfNil = false
    /// The keys that the type finds if it looks for them; nil for all keys.
    fileprivate var presentKeys: [String]?
    /// The keys that the type has checked for null.
    fileprivate var optionalKeys: Set<String> = []

    /// The keys by which `SceneChange` recognises each of its events.
    private static let sceneChanges = [
        ["server", "state"], ["server", "seen"], ["server", "role"], ["server", "clusterState"], ["server"],
        ["machine"], ["slots"],
    ]

    private static let scalars: [(placeholder: any Sendable, name: String)] = [
        ("", "string"), (false, "boolean"), (0, "integer"), (UInt64(0), "integer"), (0.0, "number"),
    ]

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }
    var count: Int? { nil }
    var currentIndex: Int { elements.count }

    /// Only a list asks for its end. A tuple reads a fixed number of elements.
    var isAtEnd: Bool {
        shape = .list
        return !elements.isEmpty
    }

    func decodeNil() -> Bool {
        isNullable = true
        return false
    }

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
        switch shape {
        case .list, .tuple, .map: try addElement().read(type)
        default: try read(type)
        }
    }

    private func addElement() -> TypeProbe {
        let element = TypeProbe()
        elements.append(element)
        return element
    }

    private func read<Value: Decodable>(_ type: Value.Type) throws -> Value {
        self.type = type
        if type is any Omittable.Type { isOmittedIfNil = true }
        if let placeholder = try placeholder(), let value = placeholder as? Value { return value }
        guard type == SceneChange.self, presentKeys == nil else { return try Value(from: self) }
        shape = .variants
        let variants = try Self.sceneChanges.map { keys in
            let variant = addElement()
            variant.presentKeys = keys
            return try variant.read(type)
        }
        return variants[0]
    }

    /// Nil unless the type is a scalar or an enum.
    private func placeholder() throws -> Any? {
        if let scalar = Self.scalars.first(where: { Swift.type(of: $0.placeholder) == type }) {
            shape = .scalar(scalar.name)
            return scalar.placeholder
        }
        if type == Numeral.self {
            shape = .scalar("number")
            return Numeral(0, decimals: 0)
        }
        guard type is any RawRepresentable.Type else { return nil }
        guard let listed = type as? any CaseIterable.Type else { throw UnlistedCases(type: type) }
        let cases = Self.cases(of: listed)
        shape = .choice(cases.map { "\($0.rawValue)" })
        return cases.first
    }

    private static func cases(of type: (some CaseIterable).Type) -> [any RawRepresentable] {
        type.allCases.compactMap { $0 as? any RawRepresentable }
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(FieldProbe(object: self))
    }

    func unkeyedContainer() -> any UnkeyedDecodingContainer {
        shape = .tuple
        return self
    }

    func singleValueContainer() -> any SingleValueDecodingContainer { self }

    func nestedContainer<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        addElement().container(keyedBy: type)
    }

    func nestedUnkeyedContainer() -> any UnkeyedDecodingContainer { addElement().unkeyedContainer() }
    func superDecoder() -> any Decoder { addElement() }
}

private struct FieldProbe<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let object: TypeProbe

    var codingPath: [any CodingKey] { [] }

    /// Only a map asks for its keys.
    var allKeys: [Key] {
        object.shape = .map
        return ["key"].compactMap(Key.init(stringValue:))
    }

    func contains(_ key: Key) -> Bool { object.presentKeys?.contains(key.stringValue) ?? true }

    func decodeNil(forKey key: Key) -> Bool {
        object.optionalKeys.insert(key.stringValue)
        return false
    }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        if case .map = object.shape { return try object.decode(type) }
        guard let inlined = type as? any Inlined.Type else {
            return try addField(key, isOmittable: type is any Omittable.Type).decode(type)
        }
        let group = TypeProbe()
        _ = try group.decode(inlined.group)
        for var field in group.fields {
            if type is any Omittable.Type { field.isRequired = false }
            // Groups that exclude each other may have a key in common.
            object.fields.removeAll { $0.key.stringValue == field.key.stringValue }
            object.fields.append(field)
        }
        return try TypeProbe().decode(type)
    }

    private func addField(_ key: Key, isOmittable: Bool = false) -> TypeProbe {
        let value = TypeProbe()
        value.isNullable = object.optionalKeys.contains(key.stringValue)
        let isRequired = !value.isNullable && !isOmittable
        object.fields.append(.init(owner: object.type, key: key, value: value, isRequired: isRequired))
        return value
    }

    func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedDecodingContainer<
        Nested
    > {
        addField(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedDecodingContainer { addField(key).unkeyedContainer() }
    func superDecoder() -> any Decoder { object }
    func superDecoder(forKey key: Key) -> any Decoder { addField(key) }
}

private protocol Omittable {}

private protocol Inlined {
    static var group: any Decodable.Type { get }
}

extension OmittedIfNil: Omittable {}
extension OmittedIfEmpty: Omittable {}
extension EmptyIfMissing: Omittable {}

extension Inline: Inlined {
    fileprivate static var group: any Decodable.Type { Value.self }
}

extension InlineIfPresent: Inlined, Omittable {
    fileprivate static var group: any Decodable.Type { Value.self }
}
