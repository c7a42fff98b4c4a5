package import JSON

/// A field of a result that is missing or has the wrong kind of value.
package struct FieldError: Error, Equatable, CustomStringConvertible {
    /// For example, `rows[2].lost.mean`; empty for the result as a whole.
    package let path: String
    /// For example, "is missing".
    package let problem: String

    package var description: String { path.isEmpty ? "the result \(problem)" : "the field \(path) \(problem)" }

    package init(at keys: [any CodingKey], _ problem: String) {
        let path = keys.map { key in key.intValue.map { "[\($0)]" } ?? ".\(key.stringValue)" }.joined()
        self.path = String(path.trimmingPrefix("."))
        self.problem = problem
    }
}

extension JSONValue {
    /// This value as a result, or as a part of one. Unknown fields are ignored.
    package func decoded<Value: Decodable>(as type: Value.Type = Value.self) throws(FieldError) -> Value {
        do {
            return try ResultDecoder(json: self, codingPath: []).decode(type)
        } catch let error as FieldError {
            throw error
        } catch DecodingError.dataCorrupted(let context) {
            // The standard library reports an enum's unknown raw value this way.
            throw FieldError(at: context.codingPath, "has a value that this version of rehearse does not know")
        } catch {
            throw FieldError(at: [], "can't be read: \(error)")
        }
    }
}

/// Decodes one node of a JSON tree. Unlike `JSONDecoder`, it supports `@Inline` fields and keeps the order of keys.
private struct ResultDecoder: Decoder, SingleValueDecodingContainer {
    let json: JSONValue
    let codingPath: [any CodingKey]

    /// The limit for counts, low enough that a page's arithmetic can't overflow.
    private static let largestCount: UInt = 1 << 53

    var userInfo: [CodingUserInfoKey: Any] { [:] }

    private func mismatch(_ expected: String) -> FieldError { FieldError(at: codingPath, "must be \(expected)") }

    func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        guard case .object(let members) = json else { throw mismatch("an object") }
        let values = Dictionary(members.map { ($0.name, $0.value) }) { first, _ in first }
        return KeyedDecodingContainer(ObjectDecoder(parent: self, names: members.map(\.name), values: values))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        guard case .list(let elements) = json else { throw mismatch("a list") }
        return ListDecoder(elements: elements, codingPath: codingPath)
    }

    func singleValueContainer() -> any SingleValueDecodingContainer { self }

    func decodeNil() -> Bool {
        if case .null = json { true } else { false }
    }

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
        guard let scalar = try scalar(of: type) else { return try Value(from: self) }
        guard let value = scalar as? Value else { throw mismatch("of type \(type)") }
        return value
    }

    /// The node as a string, Boolean or number of this type; nil if the type is none of those, and decodes itself.
    private func scalar(of type: Any.Type) throws -> Any? {
        switch type {
        case is String.Type:
            guard case .text(let text) = json else { throw mismatch("a string") }
            return text
        case is Bool.Type:
            guard case .boolean(let flag) = json else { throw mismatch("true or false") }
            return flag
        case is Double.Type: return try numeral().value
        case is Numeral.Type: return try numeral()
        // A random seed needs all 64 bits, so it is parsed from its digits and not through a Double.
        case is UInt64.Type:
            guard let seed = UInt64(try numeral().digits) else { throw mismatch("a whole number") }
            return seed
        case is any BinaryInteger.Type:
            guard let count = Int(exactly: try numeral().value), count.magnitude <= Self.largestCount else {
                throw mismatch("a whole number")
            }
            return count
        default: return nil
        }
    }

    private func numeral() throws -> Numeral {
        guard case .number(let digits) = json, let numeral = Numeral(digits: digits) else { throw mismatch("a number") }
        return numeral
    }
}

private struct ObjectDecoder<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let parent: ResultDecoder
    /// The keys in their original order.
    let names: [String]
    let values: [String: JSONValue]

    var codingPath: [any CodingKey] { parent.codingPath }
    var allKeys: [Key] { names.compactMap(Key.init(stringValue:)) }

    func contains(_ key: Key) -> Bool { values[key.stringValue] != nil }

    private func child(_ key: Key) throws -> ResultDecoder {
        let path = codingPath + [PathKey(stringValue: key.stringValue)]
        guard let value = values[key.stringValue] else { throw FieldError(at: path, "is missing") }
        return ResultDecoder(json: value, codingPath: path)
    }

    func decodeNil(forKey key: Key) throws -> Bool { try child(key).decodeNil() }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        // An `@Inline` field has no key of its own: its fields are in the enclosing object.
        if type is any InlineField.Type { return try Value(from: parent) }
        if !contains(key), let optional = type as? any OptionalField.Type, let absent = optional.absent as? Value {
            return absent
        }
        return try child(key).decode(type)
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Nested> {
        try child(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try child(key).unkeyedContainer()
    }

    func superDecoder() -> any Decoder { parent }
    func superDecoder(forKey key: Key) throws -> any Decoder { try child(key) }
}

private struct ListDecoder: UnkeyedDecodingContainer {
    let elements: [JSONValue]
    let codingPath: [any CodingKey]
    var currentIndex = 0

    var count: Int? { elements.count }
    var isAtEnd: Bool { currentIndex >= elements.count }

    private mutating func next() throws -> ResultDecoder {
        let path = codingPath + [PathKey(intValue: currentIndex)]
        guard !isAtEnd else { throw FieldError(at: path, "is missing") }
        defer { currentIndex += 1 }
        return ResultDecoder(json: elements[currentIndex], codingPath: path)
    }

    mutating func decodeNil() throws -> Bool {
        if try next().decodeNil() { return true }
        // The protocol requires that an element that is not null stays unread.
        currentIndex -= 1
        return false
    }

    mutating func decode<Value: Decodable>(_ type: Value.Type) throws -> Value { try next().decode(type) }

    mutating func nestedContainer<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        try next().container(keyedBy: type)
    }

    mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer { try next().unkeyedContainer() }
    mutating func superDecoder() throws -> any Decoder { try next() }
}
