import ClusterModel
import Kubernetes
package import Statistics
import SystemModel

/// The placement and roles at the end of a scenario, and which single loss would then be fatal, over all runs.
package struct FinalStates: Sendable {
    package struct Machine: Sendable {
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
        package let machine: String?
        package let share: Share
    }

    /// Workers that have servers at the end.
    package let machines: [Machine]
    /// In slot order. Empty if slots were moved, since the ranges then differ between runs.
    package let holders: [SlotOwner]
    package let replications: Int
    /// How often there is a worker whose loss alone would now make slots permanently unavailable.
    package let anyFatal: Share
    /// The number of workers, with or without servers.
    package let known: Int

    /// The end state of one run.
    struct Seen: Sendable {
        var masters: [Int]
        var replicas: [Int]
        var fatal: [Int]
        /// Whether each server exists, in any state.
        var present: [Bool]
        /// By range: the slots, their server, and its worker.
        var holders: [(slots: ClosedRange<Int>, server: Int, machine: Int)]

        /// - Parameters:
        ///   - simulation: a simulation at the end of a run.
        ///   - machines: the number of workers.
        init(_ simulation: ClusterSimulation, machines: Int) {
            masters = Array(repeating: 0, count: machines)
            replicas = masters
            fatal = simulation.fatalMachines
            present = Array(repeating: false, count: machines)
            holders = simulation.slotPieces.enumerated().map { index, piece in
                let server = simulation.server(ofPart: index)
                return (piece.slots, server, server < 0 ? -1 : simulation.machine(of: server))
            }
            for server in 0..<simulation.model.shape.nodes {
                let machine = simulation.machine(of: server)
                guard masters.indices.contains(machine) else { continue }
                present[machine] = true
                switch simulation.role(of: server) {
                case .master: masters[machine] += 1
                case .replica, .orphan, .chained: replicas[machine] += 1
                case .away: break
                }
            }
        }
    }

    static func machineNames(_ model: SystemModel) -> [String] {
        switch model.deployment {
        case .processes(let deployment): deployment.hosts
        case .kubernetes(let deployment): deployment.objects.nodes.map(\.name)
        }
    }

    /// Nil if `seen` is empty.
    init?(_ seen: [Seen], _ model: SystemModel) {
        let names = FinalStates.machineNames(model)
        guard let anyFatal = Share(seen.count { !$0.fatal.isEmpty }, of: seen.count) else { return nil }
        replications = seen.count
        self.anyFatal = anyFatal
        known = names.count
        holders = FinalStates.holders(seen.map(\.holders), names)
        machines = names.indices.compactMap { machine -> Machine? in
            func mean(_ value: (Seen) -> Int) -> Double {
                Double(seen.reduce(0) { $0 + value($1) }) / Double(seen.count)
            }
            let fatal = Share(seen.count { $0.fatal.contains(machine) }, of: seen.count)
            let isEmpty = seen.allSatisfy { !$0.present[machine] }
            guard let fatal, !isEmpty else { return nil }
            return Machine(
                name: names[machine], masters: mean { $0.masters[machine] }, replicas: mean { $0.replicas[machine] },
                fatal: fatal)
        }
    }

    private static func holders(
        _ seen: [[(slots: ClosedRange<Int>, server: Int, machine: Int)]], _ names: [String]
    ) -> [SlotOwner] {
        let ranges = seen[0].map(\.slots)
        guard seen.allSatisfy({ $0.map(\.slots) == ranges }) else { return [] }
        return ranges.indices.compactMap { piece -> SlotOwner? in
            var counts: [[Int]: Int] = [:]
            for ranges in seen { counts[[ranges[piece].server, ranges[piece].machine], default: 0] += 1 }
            // The first one wins a tie.
            let most = counts.max { ($0.value, $1.key[0], $1.key[1]) < ($1.value, $0.key[0], $0.key[1]) }
            guard let most, let share = Share(most.value, of: seen.count) else { return nil }
            let (server, place) = (most.key[0], most.key[1])
            let machine = names.indices.contains(place) ? names[place] : nil
            return SlotOwner(
                slots: ranges[piece], server: server < 0 ? nil : server, machine: machine, share: share)
        }.sorted { $0.slots.lowerBound < $1.slots.lowerBound }
    }
}
