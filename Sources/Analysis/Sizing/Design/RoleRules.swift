import SystemModel

/// Whether a layout survives the loss of a worker or a zone, with every assignment of roles that failovers can leave.
package struct RoleRules {
    package enum DomainKind: String, Sendable { case worker, zone }

    package enum Safety: Sendable, Equatable {
        /// No assignment of roles makes a loss fatal.
        case always
        /// Some assignments do, but the failback job, which spreads the masters again, corrects each of them.
        case withFailback
        /// Some worker or zone has every server of a shard.
        case losesShard
        /// Some worker or zone keeps too many masters for an election, even after the failback job has run.
        case losesQuorum

        package var isSurvived: Bool { self == .always || self == .withFailback }
    }

    private let layout: ClusterLayout
    private let planned: Situation
    /// The worker of each server.
    private let seats: [Int]

    /// With more assignments than this, the failback job is tried only on the worst one for each worker or zone.
    private static let maxAssignments = 1024.0

    package init(_ layout: ClusterLayout) {
        self.layout = layout
        planned = layout.situation
        seats = layout.seats
    }

    package func safety(losing domain: DomainKind) -> Safety {
        let domainOfSeat = domain == .worker ? seats : seats.map(layout.zone(ofWorker:))
        let domains = Set(domainOfSeat).sorted()
        func losses(_ situation: Situation) -> [Situation.Loss] {
            domains.map { lost in situation.losing { domainOfSeat[$0] == lost } }
        }
        func survives(_ situation: Situation) -> Bool { losses(situation).allSatisfy(\.recovers) }
        guard losses(planned).allSatisfy(\.shardsWithoutCopy.isEmpty) else { return .losesShard }
        guard survives(planned) else { return .losesQuorum }
        // The worst assignment for a worker or zone makes every server there a master.
        let worst = domains.map { lost in
            let serversThere = seats.indices.filter { domainOfSeat[$0] == lost }
            return serversThere.reduce(planned, promoting)
        }
        let isAlwaysSafe: Bool = zip(domains, worst).allSatisfy { lost, situation in
            situation.losing { domainOfSeat[$0] == lost }.recovers
        }
        if isAlwaysSafe { return .always }
        let isAlwaysCorrected = (assignments ?? worst).allSatisfy { survives(afterFailback($0)) }
        return isAlwaysCorrected ? .withFailback : .losesQuorum
    }

    private func promoting(_ situation: Situation, _ seat: Int) -> Situation { situation.promoting(seat) }

    /// Every assignment of roles; nil if there are too many.
    private var assignments: [Situation]? {
        guard planned.shards.reduce(1.0, { $0 * Double($1.count) }) <= Self.maxAssignments else { return nil }
        return planned.shards.reduce([planned]) { found, shard in found.flatMap { shard.map($0.promoting) } }
    }

    private func afterFailback(_ situation: Situation) -> Situation {
        let plan = FailbackPlan(
            shards: situation.shards, masters: situation.masters, workerOfServer: seats,
            zoneOfWorker: (0..<layout.workers).map(layout.zone(ofWorker:)))
        return plan.promotions.reduce(situation, promoting)
    }
}
