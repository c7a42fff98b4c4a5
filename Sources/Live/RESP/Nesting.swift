/// The stack of unfinished aggregates (arrays, maps and so on) of a `RESPDecoder`, outermost first.
///
/// It replaces recursion, so that deeply nested input can't overflow the call stack. Each `offset` parameter is the
/// position in the stream, and is used only in errors.
struct Nesting: Sendable {
    enum Kind: Sendable, Equatable {
        case array, set, push, map
        /// The pairs that precede a value.
        case attribute
        /// The value that follows such pairs.
        case attributed([RESPValue.Pair])
        /// A streamed string.
        case string
    }

    private struct Level: Sendable {
        var kind: Kind
        /// The number of remaining elements, counting keys and values separately; nil if an end marker will be sent.
        var missing: Int?
        var elements: [RESPValue] = []
        /// The chunks of a streamed string so far.
        var bytes: [UInt8] = []
    }

    private var levels: [Level] = []
    /// The number of elements at all depths of the current top-level value, for `limits.elements`. Announced elements
    /// count at once, and streamed ones as they arrive.
    private var totalElements = 0
    private let limits: RESPLimits

    init(limits: RESPLimits) { self.limits = limits }

    var isEmpty: Bool { levels.isEmpty }
    var isInString: Bool { levels.last?.kind == .string }
    /// Bytes of the streamed string so far.
    var stringBytes: Int { levels.last?.bytes.count ?? 0 }

    /// Begins an aggregate of `count` elements (or pairs). The count is nil if it is streamed.
    ///
    /// - Returns: the complete value, if it has no elements.
    @discardableResult
    mutating func open(_ kind: Kind, count: Int?, at offset: Int) throws(RESPError) -> RESPValue? {
        guard levels.count < limits.depth else { throw RESPError(.tooDeep(limit: limits.depth), at: offset) }
        var missing = count
        if let count {
            let elementsPerEntry = (kind == .map || kind == .attribute) ? 2 : 1
            guard count <= (limits.elements - totalElements) / elementsPerEntry else {
                throw RESPError(.tooManyElements(limit: limits.elements), at: offset)
            }
            missing = elementsPerEntry * count
            totalElements += missing ?? 0
        }
        levels.append(Level(kind: kind, missing: missing))
        return missing == 0 ? closeTop() : nil
    }

    /// Adds a chunk to the streamed string.
    mutating func append(_ piece: [UInt8]) { levels[levels.count - 1].bytes += piece }

    /// Ends the streamed string and returns it.
    mutating func endString() -> RESPValue { .bulkString(levels.removeLast().bytes) }

    /// Ends the innermost aggregate, which must be streamed.
    mutating func end(at offset: Int) throws(RESPError) -> RESPValue? {
        guard let top = levels.last, top.missing == nil else { throw RESPError(.misplacedEnd, at: offset) }
        guard top.kind != .map || top.elements.count % 2 == 0 else { throw RESPError(.keyWithoutValue, at: offset) }
        return closeTop()
    }

    /// Adds a complete value to the innermost aggregate.
    ///
    /// - Returns: the outermost value, if it is now complete.
    mutating func add(_ value: RESPValue, at offset: Int) throws(RESPError) -> RESPValue? {
        var value = value
        while !levels.isEmpty {
            let top = levels.count - 1
            if let missing = levels[top].missing {
                levels[top].missing = missing - 1
            } else {
                guard totalElements < limits.elements else {
                    throw RESPError(.tooManyElements(limit: limits.elements), at: offset)
                }
                totalElements += 1
            }
            levels[top].elements.append(value)
            guard levels[top].missing == 0, let completedAggregate = closeTop() else { return nil }
            value = completedAggregate
        }
        totalElements = 0
        return value
    }

    /// Pops the innermost level. An attribute is replaced by a level that waits for its value.
    private mutating func closeTop() -> RESPValue? {
        let level = levels.removeLast()
        switch level.kind {
        case .array: return .array(level.elements)
        case .set: return .set(level.elements)
        case .push: return .push(level.elements)
        case .map: return .map(Nesting.pairs(level.elements))
        case .attribute:
            levels.append(Level(kind: .attributed(Nesting.pairs(level.elements)), missing: 1))
            return nil
        case .attributed(let pairs): return .attributed(pairs, level.elements[0])
        case .string: return .bulkString(level.bytes)
        }
    }

    private static func pairs(_ elements: [RESPValue]) -> [RESPValue.Pair] {
        stride(from: 0, to: elements.count - 1, by: 2).map {
            RESPValue.Pair(key: elements[$0], value: elements[$0 + 1])
        }
    }
}
