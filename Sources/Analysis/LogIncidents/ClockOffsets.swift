import LogLines

/// Finds the servers whose clocks or time zones differ, from events that several servers log at the same moment.
enum ClockOffsets {
    /// The times of each such event, by a key that is the same in all logs.
    private typealias Anchors = [String: [Int]]

    /// Messages take no longer than this, in ms.
    private static let tolerance: Int = 300

    /// For each server, the ms by which its clock is ahead of most others.
    static func of(_ servers: [ServerLog]) -> [Int] {
        let anchors: [Anchors] = servers.map(anchors)
        var reference: Anchors = [:]
        var knownReturns: Anchors = [:]
        var offsets: [Int?] = servers.map { _ in nil }
        for server in servers.indices.sorted(by: { anchors[$0].count > anchors[$1].count }) {
            let returns: Anchors = Self.returns(in: servers[server])
            let shifts: [Int] = Self.differences(of: returns, from: knownReturns).map(\.value)
            let found: Int? = Self.offset(of: anchors[server], from: reference, shiftsOfReturns: shifts)
            guard let offset = reference.isEmpty ? 0 : found else { continue }
            for (id, times) in returns where knownReturns[id, default: []].count < 60 {
                knownReturns[id, default: []] += times.map { $0 - offset }
            }
            offsets[server] = offset
            for (key, times) in anchors[server] where reference[key, default: []].count < 60 {
                reference[key, default: []] += times.map { $0 - offset }
            }
        }
        let known: [Int] = offsets.compactMap(\.self).sorted()
        return offsets.map { offset in
            guard let offset, abs(offset - known[known.count / 2]) > tolerance else { return 0 }
            return offset - known[known.count / 2]
        }
    }

    private static func anchors(in server: ServerLog) -> Anchors {
        var anchors: Anchors = [:]
        var failed: String?
        for entry in server.entries.suffix(500) {
            let key: String?
            switch entry.kind {
            case .failed, .failReceived:
                failed = entry.message.node
                key = failed.map { "fail \($0)" }
            case .stateOk:
                key = failed.map { "ok \($0)" }
                failed = nil
            case .electionStarted, .vote: key = entry.message.value.map { "epoch \($0)" }
            case .manualAccepted, .manualRequested: key = "manual"
            case .exit where entry.role == .master, .masterLost where entry.role == .replica: key = "exit"
            case .ready, .follows, .moved, .cleared, .clearedReplica: key = "back"
            default: key = nil
            }
            if entry.kind == .moved { anchors[entry.message.text, default: []].append(entry.time) }
            if let key { anchors[key, default: []].append(entry.time) }
        }
        return anchors.mapValues { $0.suffix(8) }
    }

    /// When servers came back, by node ID. A server that was down for an election logs no epoch, but it logs this.
    private static func returns(in server: ServerLog) -> Anchors {
        var returns: Anchors = [:]
        var ownID: String?
        for entry in server.entries.suffix(500) {
            var id: String?
            switch entry.kind {
            case .loadedID: ownID = entry.message.node
            case .ready, .follows: id = ownID
            case .cleared, .clearedReplica, .moved: id = entry.message.node
            default: break
            }
            if let id { returns[id, default: []].append(entry.time) }
        }
        return returns.mapValues { $0.suffix(8) }
    }

    /// The smallest come first.
    private static func differences(of anchors: Anchors, from reference: Anchors) -> [(key: String, value: Int)] {
        let all: [(key: String, value: Int)] = anchors.flatMap { key, times in
            times.flatMap { time in reference[key, default: []].map { (key: key, value: time - $0) } }
        }
        return all.sorted { (abs($0.value), $0.value, $0.key) < (abs($1.value), $1.value, $1.key) }
    }

    /// Nil if the logs don't show it. One late line may come from a stall, so it takes two that agree.
    private static func offset(of anchors: Anchors, from reference: Anchors, shiftsOfReturns: [Int]) -> Int? {
        let differences: [(key: String, value: Int)] = Self.differences(of: anchors, from: reference)
        if differences.contains(where: { abs($0.value) <= tolerance && $0.key != "back" }) { return 0 }
        // These events don't name a server, and a rolling restart repeats them at regular intervals.
        let anonymous: Set<String> = ["exit", "back", "manual"]
        let fitsAsItIs: Bool = differences.contains { abs($0.value) <= tolerance }
        for (_, value) in differences.prefix(200) {
            let agreeing = differences.filter { abs($0.value - value) <= tolerance / 3 }
            let keys = Set(agreeing.map(\.key))
            if fitsAsItIs, keys.isSubset(of: anonymous) { continue }
            let zone: Int = LogTime.zoneOffset(near: value)
            // Events that are far apart may belong to different incidents, unless an epoch or a node ID pairs them.
            let hasReturn: Bool = !fitsAsItIs && shiftsOfReturns.contains { abs($0 - value) <= tolerance }
            let hasEpoch: Bool = keys.contains { $0.hasPrefix("epoch") }
            if zone != 0, abs(zone) <= LogTime.day * 3 / 4, abs(value - zone) <= tolerance { return zone }
            if keys.count > 1, hasEpoch || hasReturn || abs(value) < 120_000 {
                return agreeing[agreeing.count / 2].value
            }
        }
        return fitsAsItIs ? 0 : nil
    }
}
