import Availability
import Capacity
import ClusterAnswers
import ClusterModel
import Documents
import RedisCluster
import Statistics
import Studies
import SystemModel
import Wording

/// The reason for a figure of a comparison, other than the downtime of an event, and what to do about it.
struct FigureCause {
    /// A clause.
    let text: String
    /// A sentence.
    var advice: String?

    // MARK: Requests

    static func network(roundTrip seconds: Double) -> Self {
        Self(
            text: "each request waits for a round trip of \(Phrase.duration(seconds * 1e9)) between two workers",
            advice: "Larger servers don't shorten a round trip: pipeline requests, and check the clients' timeouts.")
    }

    static func latency(_ cause: LatencyCause, threadLoad: Double, in model: SystemModel) -> Self {
        switch cause {
        case .cpuLimit:
            return Self(
                text: "the CPU limit stops a server, and its child during a save, for the rest of each 100 ms in "
                    + "which they use up their quota",
                advice: "Raise or remove the CPU limit.")
        case .fsync where model.conf.appendFsync == .always:
            return Self(
                text: "with appendfsync always, each write blocks its server until \(storage(of: model)) confirms it",
                advice: "If a crash may lose 2 s of writes, use appendfsync everysec. If not, use faster storage.")
        case .fsync:
            return Self(
                text: "writes to the AOF block the servers while they wait for \(storage(of: model))",
                advice: "Use faster storage.")
        case .slowCommands:
            return Self(
                text: "requests wait behind slow commands, because a server runs one command at a time",
                advice: "Find these commands with SLOWLOG GET, and split them.")
        case .forks:
            return Self(
                text: "a server pauses while it forks for a snapshot or an AOF rewrite",
                advice: "Save less often, or use smaller shards.")
        case .queue:
            return Self(
                text: "requests wait for each other at the busiest master, whose load is \(Phrase.use(threadLoad))")
        }
    }

    private static func storage(of model: SystemModel) -> String { model.isOnNFS ? "NFS" : "the disk" }

    // MARK: Costs of events

    /// The reason for most of the lost writes; nil if none is lost.
    static func lostWrites(in outcomes: [Outcome], _ model: SystemModel) -> Self? {
        let losses: [WriteLoss] = outcomes.compactMap(\.largestLoss)
        let totals: [WriteLoss.Reason: Double] = Dictionary(losses.map { ($0.reason, $0.writes) }, uniquingKeysWith: +)
        guard let loss = losses.first(where: { totals[$0.reason] == totals.values.max() }) else { return nil }
        let master: String = model.name(ofProcess: loss.server)
        let text: String =
            switch loss.reason {
            case .notReplicated: "\(master) accepts writes that don't reach the replica that replaces it"
            case .afterFailover: "\(master) still accepts writes after a replica has replaced it, and then drops them"
            case .notOnDisk: "\(master) restarts without the writes that it had not saved, and its replicas follow it"
            }
        let frequency: String =
            2 * losses.count < outcomes.count ? "in \(losses.count) of \(outcomes.count) runs, " : ""
        return Self(
            text: frequency + text, advice: "If these writes matter, let clients WAIT for a replica.")
    }

    /// Nil unless this directive turns the loss of one shard into that of all.
    static func allShardsDown(in model: SystemModel) -> Self? {
        guard model.conf.requireFullCoverage, model.shape.masters > 1, model.defect == nil else { return nil }
        return Self(text: "with cluster-require-full-coverage yes, all shards stop once one is marked as failed")
    }

    /// Nil if there are no false failovers.
    static func falseFailovers(_ rate: FalseFailovers, in model: SystemModel) -> Self? {
        let main: FalseFailovers.Part? = rate.parts.max {
            $0.perMonth * $0.probability.value < $1.perMonth * $1.probability.value
        }
        guard let main, main.probability.value > 0 else { return nil }
        let disturbances: String =
            switch main.disturbance {
            case .fork, .copyOnWrite: "pauses after a fork"
            case .storage: "stalls of NFS"
            case .network: "brief network outages"
            case .slowCommand: "slow commands"
            }
        let timeout: String = Phrase.setting(Double(model.conf.nodeTimeout) * 1e6)
        return Self(
            text: "most come from \(disturbances) that outlast the node timeout of \(timeout)",
            advice: "Weigh the downtime against the false failovers for several timeouts.")
    }

    // MARK: The year

    /// The kind of outage whose downtime changes most in the direction of the total.
    static func downtime(from old: YearForecast, to new: YearForecast, in model: SystemModel) -> Self? {
        func seconds(_ cause: DowntimeCause, in year: YearForecast) -> Double {
            year.causes.first { $0.cause == cause }?.downtime ?? 0
        }
        func contribution(_ cause: DowntimeCause) -> Double {
            (seconds(cause, in: new) - seconds(cause, in: old)) * (new.downtime.value - old.downtime.value)
        }
        guard let cause = DowntimeCause.all.max(by: { contribution($0) < contribution($1) }) else { return nil }
        func outages(in year: YearForecast) -> String {
            guard let entry = year.causes.first(where: { $0.cause == cause }) else { return "none" }
            return "\(Phrase.small(entry.count)) outages of \(CauseReader.time(entry.downtime / entry.count * 1e9))"
        }
        return Self(
            text: "in a year, \"\(cause.name(in: model))\" causes \(outages(in: new)) "
                + "(without the change: \(outages(in: old)))", advice: yearAdvice)
    }

    /// - Parameter place: "worker" or "zone".
    static func exposure(to place: String) -> Self {
        Self(
            text: "in that part of the year, one \(place) has a whole shard, or at least half of the masters",
            advice: yearAdvice)
    }

    private static let yearAdvice: String = "See which events and fixes decide the year."
}

extension DiffResult.Figure {
    func explained(by reason: FigureCause?) -> Self {
        var figure: Self = self
        figure.cause = reason?.text
        figure.advice = reason?.advice
        return figure
    }
}
