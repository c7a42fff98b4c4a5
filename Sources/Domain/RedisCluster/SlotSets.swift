/// The 16384 hash slots, divided into parts that always move as a unit.
///
/// Only resharding splits a part, and it does so for all nodes at once. So a set of slots is a set of parts, and equal
/// bitmaps have equal IDs. One comparison here replaces Redis's `memcmp` of 2048 bytes per packet.
package struct SlotLayout: Sendable, Equatable {
    /// The first and last slot of each part, ascending except for parts that were split off later.
    package private(set) var parts: [ClosedRange<Int>]
    /// The indices of `parts`, sorted by first slot.
    package private(set) var order: [Int]

    package init(parts: [ClosedRange<Int>]) {
        self.parts = parts
        order = Array(parts.indices)
    }

    /// Splits off the first `count` slots of a part as a new last part. `count` must be less than the part's size.
    fileprivate mutating func cut(_ part: Int, first count: Int) {
        let first = parts[part].lowerBound
        let last = parts[part].upperBound
        parts[part] = first + count...last
        parts.append(first...first + count - 1)
        order = parts.indices.sorted { parts[$0].lowerBound < parts[$1].lowerBound }
    }

    /// The length of the text of these parts. Neighbouring parts are one range, and each end of a range follows a blank
    /// or a hyphen.
    fileprivate func textLength(ofParts containsPart: [Bool]) -> Int {
        func length(of slot: Int) -> Int { 1 + String(slot).utf8.count }
        var sum: Int = 0
        for index in order.indices where containsPart[order[index]] {
            let part: ClosedRange<Int> = parts[order[index]]
            let startsRange: Bool = index == 0 || !containsPart[order[index - 1]]
            let endsRange: Bool = index + 1 == order.count || !containsPart[order[index + 1]]
            if startsRange { sum += length(of: part.lowerBound) }
            if endsRange { sum += length(of: part.upperBound) }
        }
        return sum
    }

    package static let slotCount = 16384

    /// One part per master, rounded as `redis-cli --cluster create` does (clusterManagerCommandCreate).
    package static func evenly(masters: Int) -> SlotLayout {
        var parts: [ClosedRange<Int>] = []
        let slotsPerMaster = Double(slotCount) / Double(masters)
        var first = 0
        var cursor = 0.0
        for master in 0..<masters {
            let last = master == masters - 1 ? slotCount - 1 : Int((cursor + slotsPerMaster - 1).rounded())
            parts.append(first...max(first, last))
            first = last + 1
            cursor += slotsPerMaster
        }
        return SlotLayout(parts: parts)
    }
}

/// A set of slots as an index into `SlotSets`; 0 is the empty set.
package typealias SlotSetID = UInt32

/// Interned sets of slot parts: append-only, shared by all nodes of a simulation. Equal sets have equal ids.
package struct SlotSets: Sendable {
    package private(set) var layout: SlotLayout
    /// The layout before any split.
    private let original: SlotLayout
    /// By set and part: whether the set contains the part.
    private var members: [[Bool]]
    /// By set: the parts from its first to its last.
    private var spans: [Range<Int>] = [0..<0]
    /// By set: see `textLength(of:)`.
    private var textLengths: [Int] = [0]
    /// Never read. It makes the compiler pass this struct by address instead of copying it for each call.
    private let passedByAddress = PassedByAddress()

    package init(layout: SlotLayout) {
        self.layout = layout
        original = layout
        members = [[Bool](repeating: false, count: layout.parts.count)]
    }

    package static let empty: SlotSetID = 0

    package func contains(_ set: SlotSetID, _ part: Int) -> Bool { members[Int(set)][part] }

    /// A range that includes all parts of a set. It is usually a single part.
    package func span(of set: SlotSetID) -> Range<Int> { spans[Int(set)] }

    /// The length of a set in nodes.conf, such as ` 0-5460 10923-16383`, with the blank before it.
    package func textLength(of set: SlotSetID) -> Int { textLengths[Int(set)] }

    /// The parts of a set, ascending.
    package func parts(of set: SlotSetID) -> [Int] { span(of: set).filter { contains(set, $0) } }

    package func slotCount(of set: SlotSetID) -> Int {
        parts(of: set).reduce(0) { $0 + layout.parts[$1].count }
    }

    /// The set with `part` put in or taken out. A linear search is enough, because parts seldom change their owner,
    /// mainly in failovers and resharding.
    package mutating func changing(_ set: SlotSetID, part: Int, to present: Bool) -> SlotSetID {
        var changed: [Bool] = members[Int(set)]
        changed[part] = present
        let span: Range<Int> = Self.span(of: changed)
        for known in 0..<spans.count where spans[known] == span && members[known] == changed { return SlotSetID(known) }
        members.append(changed)
        spans.append(span)
        textLengths.append(layout.textLength(ofParts: changed))
        return SlotSetID(members.count - 1)
    }

    private static func span(of members: [Bool]) -> Range<Int> {
        guard let first = members.firstIndex(of: true), let last = members.lastIndex(of: true) else { return 0..<0 }
        return first..<last + 1
    }

    package mutating func single(_ part: Int) -> SlotSetID { changing(SlotSets.empty, part: part, to: true) }

    /// Removes all sets but the empty one, for the next run.
    package mutating func removeAll() {
        members.removeSubrange(1...)
        spans.removeSubrange(1...)
        textLengths.removeSubrange(1...)
        guard layout.parts.count != original.parts.count else { return }
        layout = original
        members[0] = [Bool](repeating: false, count: layout.parts.count)
    }

    /// Splits off the first `count` slots of `part` as a new part, which joins every set that contains `part`.
    /// The sets keep their slots, and so their text.
    mutating func cut(_ part: Int, first count: Int) {
        layout.cut(part, first: count)
        for set in members.indices { members[set].append(members[set][part]) }
        spans = members.map(Self.span)
    }
}
