package import LogLines

/// Finds the servers whose time zones differ, from events that several servers log at the same moment.
enum ClockOffsets {
    private enum Anchor: Hashable {
        case failure(node: String?)
        case election(epoch: String?)
        case comeback(node: String?)
        case manualFailover, exit
    }

    private typealias Anchors = [Anchor: [Int]]

    /// The delay of a message, and the error of a badly set clock, in ms.
    private static let tolerance: Int = 2000
    /// The number of times that are kept for each anchor.
    private static let sampleSize: Int = 60

    /// For each server, the ms by which its zone is ahead of most others, in quarter hours.
    static func of(_ servers: [ServerLog]) -> [Int] {
        let anchors: [Anchors] = servers.map(anchors)
        var reference: Anchors = [:]
        var offsets: [Int?] = servers.map { _ in nil }
        for server in servers.indices.sorted(by: { anchors[$0].count > anchors[$1].count }) {
            guard let offset = reference.isEmpty ? 0 : offset(of: anchors[server], from: reference) else { continue }
            offsets[server] = offset
            for (key, times) in anchors[server] where reference[key, default: []].count < sampleSize {
                reference[key, default: []] += times.map { $0 - offset }
            }
        }
        let known: [Int] = offsets.compactMap(\.self).sorted()
        return offsets.map { offset in offset.map { $0 - known[known.count / 2] } ?? 0 }
    }

    private static func anchors(in server: ServerLog) -> Anchors {
        var anchors: Anchors = [:]
        for entry in server.entries.suffix(500) {
            let anchor: Anchor? =
                switch entry.kind {
                case .failed, .failReceived: .failure(node: entry.message.node)
                case .electionStarted, .vote: .election(epoch: entry.message.value)
                case .manualAccepted, .manualRequested: .manualFailover
                case .exit where entry.role == .master, .masterLost where entry.role == .replica: .exit
                case .ready, .follows: server.id.map(Anchor.comeback)
                case .cleared, .clearedReplica, .moved: .comeback(node: entry.message.node)
                default: nil
                }
            if let anchor { anchors[anchor, default: []].append(entry.time) }
        }
        return anchors.mapValues { $0.suffix(8) }
    }

    /// The smallest offset that fits an anchor; nil if there is none.
    private static func offset(of anchors: Anchors, from reference: Anchors) -> Int? {
        let differences: [Int] = anchors.flatMap { key, times in
            times.flatMap { time in reference[key, default: []].map { time - $0 } }
        }
        let fitting: [Int] = differences.filter {
            abs($0 - LogTime.zoneOffset(near: $0)) <= tolerance && abs($0) <= LogTime.day * 3 / 4
        }
        return fitting.map(LogTime.zoneOffset).min { (abs($0), $0) < (abs($1), $1) }
    }
}

/// A line that is dated before its cause in another log, so that the two clocks must differ.
package struct ImpossibleOrder {
    package let cause: LogEntry
    package let effect: LogEntry

    /// The clocks differ by at least this, in ms.
    package var difference: Int { cause.time - effect.time }

    /// Smaller differences don't matter for a downtime.
    private static let tolerance: Int = 100

    /// The largest contradiction; nil if there is none.
    static func worst(in entries: [LogEntry]) -> ImpossibleOrder? {
        var firstMentions: [String?: LogEntry] = [:]
        var votes: [String?: [LogEntry]] = [:]
        var elections: [String?: LogEntry] = [:]
        var epochs: [Int: String] = [:]
        var wins: [String?: LogEntry] = [:]
        var found: [ImpossibleOrder] = []
        for entry in entries {
            let (node, epoch): (String?, String?) = (entry.message.node, entry.message.value)
            switch entry.kind {
            case .newID: if let mention = firstMentions[node] { found.append(Self(cause: entry, effect: mention)) }
            case .vote: votes[epoch, default: []].append(entry)
            case .electionStarted:
                elections[epoch] = elections[epoch] ?? entry
                epochs[entry.server] = epoch
            case .electionWon: wins[epochs[entry.server]] = entry
            default: break
            }
            if entry.kind != .newID, firstMentions[node] == nil { firstMentions[node] = entry }
        }
        for (epoch, own) in votes where Set(own.map(\.message.node)).count == 1 {
            guard let start = elections[epoch], let win = wins[epoch], win.server == start.server else { continue }
            found.append(Self(cause: start, effect: own[0]))
            // A single late vote may be from a server that was frozen.
            if own.count > 1 { found.append(Self(cause: own[0], effect: win)) }
        }
        return found.filter { $0.difference > tolerance }.max {
            ($0.difference, $0.cause.time, $0.cause.sequence, $0.effect.sequence) < (
                $1.difference, $1.cause.time, $1.cause.sequence, $1.effect.sequence
            )
        }
    }
}
