/// A value that decoding accepts when its key is missing.
protocol OptionalField {
    static var absent: Self { get }
}

extension Optional: OptionalField {
    package static var absent: Self { nil }
}

/// A value that encoding may leave out, together with its key.
protocol OmittableField {
    var isOmitted: Bool { get }
}

/// A value whose fields belong to the enclosing object.
protocol InlineField {}

/// A field that is left out when it is nil, instead of being written as null.
@propertyWrapper
package struct OmittedIfNil<Value: Codable & Sendable>: Codable, Sendable, OptionalField, OmittableField {
    package var wrappedValue: Value?

    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let isNil = container.decodeNil() && !(Value.self is any NullableField.Type)
        wrappedValue = isNil ? nil : try container.decode(Value.self)
    }

    package func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }

    package static var absent: Self { Self(wrappedValue: nil) }
    var isOmitted: Bool { wrappedValue == nil }
}

private protocol NullableField {}

/// A list or a flag. It is never unknown: without elements or a reason, it is empty or false.
package protocol EmptyByDefault {
    static var empty: Self { get }
    var isEmpty: Bool { get }
}

extension Array: EmptyByDefault {
    package static var empty: Self { [] }
}

extension Bool: EmptyByDefault {
    package static var empty: Bool { false }
    package var isEmpty: Bool { !self }
}

/// A field that is left out when it is empty or false.
@propertyWrapper
package struct OmittedIfEmpty<Value: EmptyByDefault & Codable & Sendable>: Codable, Sendable, OptionalField,
    OmittableField
{
    package var wrappedValue: Value

    package init(wrappedValue: Value) { self.wrappedValue = wrappedValue }
    package init(from decoder: any Decoder) throws { wrappedValue = try Value?(from: decoder) ?? .empty }
    package func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }

    static var absent: Self { Self(wrappedValue: .empty) }
    var isOmitted: Bool { wrappedValue.isEmpty }
}

/// A field that is always written, but that earlier results lack.
@propertyWrapper
package struct EmptyIfMissing<Value: EmptyByDefault & Codable & Sendable>: Codable, Sendable, OptionalField {
    package var wrappedValue: Value

    package init(wrappedValue: Value) { self.wrappedValue = wrappedValue }
    package init(from decoder: any Decoder) throws { wrappedValue = try Value?(from: decoder) ?? .empty }
    package func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }

    static var absent: Self { Self(wrappedValue: .empty) }
}

/// A value or an explicit null. With `@OmittedIfNil`, it distinguishes a null field from a missing one.
package struct Nullable<Value: Codable & Sendable>: Codable, Sendable, NullableField {
    package var value: Value?

    package init(_ value: Value?) { self.value = value }
    package init(from decoder: any Decoder) throws { value = try Value?(from: decoder) }
    package func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}

/// A group of fields that is written directly into the enclosing object, without a key of its own.
@propertyWrapper
package struct Inline<Value: Codable & Sendable>: Codable, Sendable, InlineField {
    package var wrappedValue: Value

    package init(wrappedValue: Value) { self.wrappedValue = wrappedValue }
    package init(from decoder: any Decoder) throws { wrappedValue = try Value(from: decoder) }
    package func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }
}

/// A group of fields that a result has either all or none of.
package protocol FieldGroup: Codable, Sendable {
    /// A key whose presence shows that the group is there.
    static var requiredKey: String { get }
}

/// An inline group of fields that may be missing as a whole.
@propertyWrapper
package struct InlineIfPresent<Value: FieldGroup>: Codable, Sendable, InlineField {
    package var wrappedValue: Value?

    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }

    package init(from decoder: any Decoder) throws {
        let isPresent = try decoder.container(keyedBy: PathKey.self).contains(PathKey(stringValue: Value.requiredKey))
        wrappedValue = isPresent ? try Value(from: decoder) : nil
    }

    package func encode(to encoder: any Encoder) throws { try wrappedValue?.encode(to: encoder) }
}

extension OmittedIfNil: Equatable where Value: Equatable {}

extension OmittedIfEmpty: Equatable where Value: Equatable {}

extension EmptyIfMissing: Equatable where Value: Equatable {}
