import Recording
import RedisCluster
import SystemModel

/// Infers CLUSTER FAILOVER and CLUSTER REPLICATE from the role changes that no failure explains. They come from an
/// operator, a preStop hook, the failback job, or a master with `shutdown-on-sigterm failover`.
struct InferredCommands {
    private(set) var steps: [ImpliedScenario.Step] = []
    private let uptime: RecordedUptime
    private let migrationBarrier: Int
    /// For each server, the periods in which some observer may have flagged it as FAIL, µs.
    private let failures: [[ClosedRange<Int64>]]
    /// The shard of each server, and the master of each shard. A shard has the number of its first master.
    private var shards: [Int]
    private var masters: [Int]
    /// The config epoch of each shard's last promotion.
    private var epochs: [UInt64]

    /// The recorder can't see the command, only the promotion. That normally follows within two ticks, µs.
    private static let takeoverTime: Int64 = 200_000

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, model: SystemModel) {
        self.uptime = uptime
        migrationBarrier = Int(model.conf.migrationBarrier)
        failures = Self.failures(recording, names)
        shards = names.indices.map { model.shape.master(of: $0) ?? $0 }
        masters = Array(0..<model.shape.masters)
        epochs = masters.map { _ in 0 }
        var collector = ViewChangeCollector(names: names)
        for (name, interval, line) in recording.shownLines {
            guard let observer = collector.number(of: name), let subject = collector.number(of: line.id) else {
                continue
            }
            let earlierChanges = collector.seen.count
            // Only the kinds of change matter here, so their times are left at 0.
            collector.take(line, by: observer, at: { _ in (0, 0) }, shown: { _ in (0, 0) })
            for kind in collector.seen[earlierChanges...].map(\.viewChange.kind) {
                if kind == .promoted {
                    promote(subject, epoch: line.configEpoch, interval)
                } else if kind == .follows, observer == subject, let master = line.master.flatMap(collector.number) {
                    attach(subject, to: master, interval)
                }
            }
        }
    }

    private static func failures(_ recording: Recording, _ names: [NodeName]) -> [[ClosedRange<Int64>]] {
        let numbers = names.numbersByName
        var periods = [[ClosedRange<Int64>]](repeating: [], count: names.count)
        var flaggedSince: [[Int]: Int64] = [:]
        for (name, interval, line) in recording.shownLines {
            guard let observer = numbers[name], let subject = numbers[line.id] else { continue }
            let pair = [observer, subject]
            if line.flags.has(.fail) {
                flaggedSince[pair] = flaggedSince[pair] ?? interval.after
            } else if let start = flaggedSince.removeValue(forKey: pair) {
                periods[subject].append(start...max(start, interval.before))
            }
        }
        for (pair, start) in flaggedSince { periods[pair[1]].append(start...Int64.max) }
        return periods
    }

    /// Every observer shows a promotion, so only the first one counts.
    private mutating func promote(_ replica: Int, epoch: UInt64, _ interval: ObservedInterval) {
        let shard = shards[replica]
        let master = masters[shard]
        guard master != replica, epoch > epochs[shard] else { return }
        let voters = masters.count { silence(of: $0, at: interval) == nil }
        masters[shard] = replica
        epochs[shard] = epoch
        let hasQuorum = voters > masters.count / 2
        let hasFailed = failures[master].contains {
            $0.lowerBound <= interval.before && $0.upperBound >= interval.after
        }
        if hasFailed, hasQuorum { return }
        var earliest = max(interval.after, Self.takeoverTime) - Self.takeoverTime
        var mode = FailoverMode.plain
        if let silence = silence(of: master, at: interval) {
            mode = hasQuorum ? .force : .takeover
            earliest = max(earliest, silence.begins.after)
        }
        let time = ObservedInterval(after: earliest, before: interval.before)
        steps.append(
            ImpliedScenario.Step(interval: time, action: .failover(.process(replica), mode), targets: [replica]))
    }

    /// The fault that kept a server from answering when a change happened. A master that hands over as it exits may be
    /// missed only after the promotion, so it is enough that the two intervals overlap.
    private func silence(of server: Int, at interval: ObservedInterval) -> RecordedUptime.Silence? {
        uptime.faults.first { silence in
            silence.node == server && silence.begins.after < interval.before
                && (silence.ends?.before ?? .max) > interval.before
        }
    }

    /// A replica follows a new master of its own shard by itself. After a failure, a spare one may also migrate.
    private mutating func attach(_ replica: Int, to master: Int, _ interval: ObservedInterval) {
        let oldShard = shards[replica]
        guard shards[master] != oldShard else { return }
        let replicaCount = shards.count { $0 == oldShard } - 1
        shards[replica] = shards[master]
        let hadFailure = failures.joined().contains { $0.lowerBound <= interval.before }
        if hadFailure, replicaCount > migrationBarrier { return }
        let action = Action.replicate(.servers([replica]), of: .process(master))
        steps.append(ImpliedScenario.Step(interval: interval, action: action, targets: [replica]))
    }
}
