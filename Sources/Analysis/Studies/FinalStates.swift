import ClusterModel
import Kubernetes
package import Statistics
import SystemModel

/// The placement and roles at the end of a scenario, and which single loss would then be fatal, over all runs.
package struct FinalStates: Sendable {
    package struct Worker: Sendable {
        package let name: String
        /// The mean numbers of masters and replicas on this worker.
        package let masters: Double
        package let replicas: Double
        /// How often its loss alone would now make slots permanently unavailable.
        package let fatal: Share
    }

    /// The server of a slot range at the end.
    package struct SlotOwner: Sendable {
        package let slots: ClosedRange<Int>
        /// The server that owns the range in the most runs; nil if the range is most often unserved.
        package let server: Int?
        package let worker: String?
        // The fraction of runs that end with this server on this worker.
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

    /// Nil if `endStates` is empty.
    init?(_ endStates: [Seen], _ model: SystemModel) {
        let names = FinalStates.workerNames(model)
        guard let anyFatal = Share(endStates.count { !$0.fatal.isEmpty }, of: endStates.count) else { return nil }
        runCount = endStates.count
        self.anyFatal = anyFatal
        known = names.count
        holders = FinalStates.holders(endStates.map(\.holders), names)
        workers = names.indices.compactMap { worker -> Worker? in
            func mean(_ value: (Seen) -> Int) -> Double {
                Double(endStates.reduce(0) { $0 + value($1) }) / Double(endStates.count)
            }
            let fatal = Share(endStates.count { $0.fatal.contains(worker) }, of: endStates.count)
            let isEmpty = endStates.allSatisfy { !$0.present[worker] }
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
        return ranges.indices.compactMap { rangeIndex -> SlotOwner? in
            var counts: [Location: Int] = [:]
            for run in runs {
                counts[Location(server: run[rangeIndex].server, worker: run[rangeIndex].worker), default: 0] += 1
            }
            let commonest = counts.max { one, other in
                if one.value != other.value { return one.value < other.value }
                // The lowest numbers win a tie.
                return (one.key.server, one.key.worker) > (other.key.server, other.key.worker)
            }
            guard let commonest, let share = Share(commonest.value, of: runs.count) else { return nil }
            let server = commonest.key.server
            let index = commonest.key.worker
            let worker = names.indices.contains(index) ? names[index] : nil
            return SlotOwner(
                slots: ranges[rangeIndex], server: server < 0 ? nil : server, worker: worker, share: share)
        }.sorted { $0.slots.lowerBound < $1.slots.lowerBound }
    }
}
