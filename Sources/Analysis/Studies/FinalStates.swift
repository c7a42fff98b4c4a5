import ClusterModel
import Kubernetes
package import Statistics
import SystemModel

/// The placement and roles at the end of a scenario, and which single loss would then be fatal, over all runs.
package struct FinalStates: Sendable {
    package struct Worker: Sendable {
        package let name: String
        /// On average.
        package let masters: Double
        package let replicas: Double
        /// How often its loss alone would now make slots permanently unavailable.
        package let fatal: Share
    }

    /// The server of a slot range at the end.
    package struct SlotOwner: Sendable {
        package let slots: ClosedRange<Int>
        /// The most frequent one; nil means unserved.
        package let server: Int?
        package let worker: String?
        package let share: Share
    }

    /// Workers that have servers at the end.
    package let workers: [Worker]
    /// In slot order. Empty if slots were moved, since the ranges then differ between runs.
    package let holders: [SlotOwner]
    package let runCount: Int
    /// How often there is a worker whose loss alone would now make slots permanently unavailable.
    package let anyFatal: Share
    /// The number of workers, with or without servers.
    package let known: Int

    /// A slot range with the indices of its server and that server's worker. Both are negative if it is unserved.
    typealias RangeHolder = (slots: ClosedRange<Int>, server: Int, worker: Int)

    /// The end state of one run.
    struct Seen: Sendable {
        /// The numbers of masters and replicas on each worker.
        var masters: [Int]
        var replicas: [Int]
        /// The workers whose loss alone would be fatal.
        var fatal: [Int]
        /// Whether each worker has a server, in any state.
        var present: [Bool]
        var holders: [RangeHolder]

        /// - Parameters:
        ///   - simulation: a simulation at the end of a run.
        ///   - workers: the number of workers.
        init(_ simulation: ClusterSimulation, workers: Int) {
            masters = Array(repeating: 0, count: workers)
            replicas = masters
            fatal = simulation.fatalWorkers
            present = Array(repeating: false, count: workers)
            holders = simulation.slotPieces.enumerated().map { index, piece in
                let server = simulation.server(ofPart: index)
                return (piece.slots, server, server < 0 ? -1 : simulation.worker(of: server))
            }
            for server in 0..<simulation.model.shape.nodes {
                let worker = simulation.worker(of: server)
                guard masters.indices.contains(worker) else { continue }
                present[worker] = true
                switch simulation.role(of: server) {
                case .master: masters[worker] += 1
                case .replica, .orphan, .chained: replicas[worker] += 1
                case .away: break
                }
            }
        }
    }

    static func workerNames(_ model: SystemModel) -> [String] {
        switch model.deployment {
        case .processes(let deployment): deployment.hosts
        case .kubernetes(let deployment): deployment.objects.nodes.map(\.name)
        }
    }

    /// Nil if `seen` is empty.
    init?(_ seen: [Seen], _ model: SystemModel) {
        let names = FinalStates.workerNames(model)
        guard let anyFatal = Share(seen.count { !$0.fatal.isEmpty }, of: seen.count) else { return nil }
        runCount = seen.count
        self.anyFatal = anyFatal
        known = names.count
        holders = FinalStates.holders(seen.map(\.holders), names)
        workers = names.indices.compactMap { worker -> Worker? in
            func mean(_ value: (Seen) -> Int) -> Double {
                Double(seen.reduce(0) { $0 + value($1) }) / Double(seen.count)
            }
            let fatal = Share(seen.count { $0.fatal.contains(worker) }, of: seen.count)
            let isEmpty = seen.allSatisfy { !$0.present[worker] }
            guard let fatal, !isEmpty else { return nil }
            return Worker(
                name: names[worker], masters: mean { $0.masters[worker] }, replicas: mean { $0.replicas[worker] },
                fatal: fatal)
        }
    }

    private struct Location: Hashable {
        let server: Int
        let worker: Int
    }

    /// The most frequent owner of each range, given the holders of each run.
    private static func holders(_ runs: [[RangeHolder]], _ names: [String]) -> [SlotOwner] {
        let ranges = runs[0].map(\.slots)
        guard runs.allSatisfy({ $0.map(\.slots) == ranges }) else { return [] }
        return ranges.indices.compactMap { piece -> SlotOwner? in
            var counts: [Location: Int] = [:]
            for run in runs { counts[Location(server: run[piece].server, worker: run[piece].worker), default: 0] += 1 }
            let most = counts.max { one, other in
                if one.value != other.value { return one.value < other.value }
                // The lowest numbers win a tie.
                return (one.key.server, one.key.worker) > (other.key.server, other.key.worker)
            }
            guard let most, let share = Share(most.value, of: runs.count) else { return nil }
            let server = most.key.server
            let index = most.key.worker
            let worker = names.indices.contains(index) ? names[index] : nil
            return SlotOwner(
                slots: ranges[piece], server: server < 0 ? nil : server, worker: worker, share: share)
        }.sorted { $0.slots.lowerBound < $1.slots.lowerBound }
    }
}
