package import Recording
import RedisCluster

/// A buffer of the last minutes. Each part begins with a full view of every server, so a recording can start at any
/// part.
package struct FlightBuffer: Sendable {
    struct Part: Sendable {
        /// When the part's first poll was sent.
        var start: Int64
        /// Every server's full view at the start of the part.
        var whole: [Recording.Entry]
        /// The changes since then.
        var changes: [Recording.Entry] = []
        /// The estimated size in bytes.
        var weight: Int
    }

    /// The maximum age, µs.
    let longest: Int64
    /// The maximum size in bytes, estimated.
    let maxBytes: Int
    private(set) var parts: [Part] = []
    /// The estimated size of all parts, in bytes.
    package private(set) var weight = 0

    package init(longest: Int64, maxBytes: Int) {
        self.longest = longest
        self.maxBytes = maxBytes
    }

    /// Starts a new part.
    package mutating func begin(_ whole: [Recording.Entry]) {
        let sorted = whole.enumerated().sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
            .map(\.element)
        guard let start = sorted.map(\.earliest).min() else { return }
        let size = sorted.reduce(0) { $0 + $1.weight }
        parts.append(Part(start: start, whole: sorted, weight: size))
        weight += size
        trim()
    }

    package mutating func add(_ entry: Recording.Entry) {
        if parts.isEmpty { parts.append(Part(start: min(0, entry.earliest), whole: [], weight: 0)) }
        parts[parts.count - 1].changes.append(entry)
        parts[parts.count - 1].weight += entry.weight
        weight += entry.weight
    }

    /// The next recording then begins no earlier than the current part.
    mutating func forgetEarlierParts() {
        parts = parts.suffix(1)
        weight = parts.first?.weight ?? 0
    }

    /// Drops the oldest parts first, but never the current one.
    private mutating func trim() {
        let now = parts.last?.start ?? 0
        // The oldest part ends where the second begins.
        while parts.count > 1, now - parts[1].start > longest || weight > maxBytes {
            weight -= parts.removeFirst().weight
        }
    }

    /// All entries from the newest part that is at least `lead` µs older than `time`, or else from the oldest part.
    func since(_ time: Int64, lead: Int64) -> (start: Int64, entries: [Recording.Entry])? {
        let newestOldEnough = parts.lastIndex { $0.start <= time - lead }
        guard let first = newestOldEnough ?? parts.indices.first else { return nil }
        // The full views of later parts are redundant: the preceding changes already contain them.
        return (parts[first].start, parts[first].whole + parts[first...].flatMap(\.changes))
    }
}

extension Recording.Entry {
    /// When the poll behind this entry was sent.
    var earliest: Int64 {
        switch self {
        case .server, .note: time
        case .view(let view): view.interval.after
        case .change(let change): change.interval.after
        case .status(let status): status.interval.after
        case .silence(let silence): silence.interval.after
        }
    }

    /// The approximate size in memory, in bytes.
    var weight: Int {
        switch self {
        case .server(let server): 400 + 64 * server.configuration.count
        case .view(let seen): 100 + 250 * seen.view.nodes.count
        case .change(let change): 100 + 250 * change.lines.count + 20 * change.gone.count
        case .status(let status): 100 + 64 * status.fields.count
        case .silence: 100
        case .note(let note): 100 + note.text.utf8.count
        }
    }
}
