/// The fields of a nodes.conf line that a starting server reads; for pings and pongs, only whether there were any.
struct NodesConfLine: Sendable, Equatable, BitwiseCopyable {
    /// The node's ID and address.
    var contact: Contact
    /// As printed.
    var flags: NodeFlags
    var master: NodeID
    var slots: SlotSetID
    var configEpoch: UInt64
    /// There was an outbound link object.
    var isConnected: Bool
    /// A ping was unanswered.
    var isAwaitingPong: Bool
    /// A pong had been received at least once.
    var hasAnswered: Bool
}

/// The numbered, shared lines of all nodes.conf files in a simulation.
///
/// 2,000 files have four million lines, and nearly all of them are duplicates.
struct NodesConfLines: ~Copyable, Sendable {
    private var lines = FlatArray<NodesConfLine>()
    /// For each line, the previous line about the same contact, or -1.
    private var previous = FlatArray<Int32>()
    /// For each contact number, the last line about it, or -1.
    private var latest = FlatArray<Int32>()

    /// The number of a contact's most recent lines searched for a duplicate. An older duplicate gets a new number,
    /// which is harmless.
    private static let maxLinesCompared = 64

    subscript(_ number: Int32) -> NodesConfLine { lines[Int(number)] }

    /// Whether this line is stored under that number, which may be from before `removeAll`.
    @inline(__always)
    func has(_ line: NodesConfLine, as number: Int32) -> Bool {
        Int(number) < lines.count && lines[Int(number)] == line
    }

    /// The number of an equal line that is already stored, or else of this line after storing it.
    mutating func number(of line: NodesConfLine) -> Int32 {
        let contact = Int(line.contact.number)
        while latest.count <= contact { latest.append(-1) }
        var candidate = latest[contact]
        for _ in 0..<NodesConfLines.maxLinesCompared where candidate >= 0 {
            if lines[Int(candidate)] == line { return candidate }
            candidate = previous[Int(candidate)]
        }
        previous.append(latest[contact])
        latest[contact] = Int32(lines.count)
        lines.append(line)
        return latest[contact]
    }

    mutating func removeAll() {
        lines.removeAll()
        previous.removeAll()
        latest.removeAll()
    }
}
