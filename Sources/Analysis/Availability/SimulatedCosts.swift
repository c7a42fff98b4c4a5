package import Assessment
import ClusterModel
import Kubernetes
package import Survival
package import SystemModel

/// Supplies `YearSimulation` with the cost (downtime and side effects) of each event, from an assessment's detailed
/// runs. Drains are simulated for each kind of placement that a year reaches, and other events for today's placement.
package final class SimulatedCosts: EventCosts {
    /// Runs of each event with today's placement, and of each kind of drain.
    package typealias Runs = (today: @Sendable (FaultKind) -> Int, drains: Int)

    /// The costs that a cluster passes on to a changed one in which drains take the same course.
    package struct Inheritance: Sendable {
        fileprivate let drains: [CostedEvent: EventCost]
        /// It provides the time in which a lost worker's pods are replaced.
        fileprivate let assessment: Assessment
        fileprivate var offPeakDrains: [CostedEvent: EventCost] = [:]
    }

    private let assessment: Assessment
    private let runs: Runs
    private let workerLossAssessment: Assessment
    private var cachedCosts: [CostedEvent: EventCost]
    private var replacementTimes: [Double]?
    private let quiet: (hours: Set<Int>, costs: SimulatedCosts)?

    package init(_ assessment: Assessment, runs: Runs, inheriting inherited: Inheritance? = nil) {
        self.assessment = assessment
        self.runs = runs
        cachedCosts = inherited?.drains ?? [:]
        workerLossAssessment = inherited?.assessment ?? assessment
        let offPeak = OffPeak(hourlyLoad: assessment.model.workload?.demand.historyUse?.hourlyLoad ?? [])
        guard let offPeak, let quietModel = offPeak.applied(to: assessment.model) else {
            quiet = nil
            return
        }
        let quietInheritance = inherited.map { Inheritance(drains: $0.offPeakDrains, assessment: $0.assessment) }
        let costs = SimulatedCosts(assessment.assessing(quietModel), runs: runs, inheriting: quietInheritance)
        quiet = (offPeak.hours, costs)
    }

    package var offPeak: (hours: Set<Int>, costs: any EventCosts)? { quiet.map { ($0.hours, $0.costs) } }

    private var model: SystemModel { assessment.model }

    /// The drain costs computed so far, for reuse with a changed cluster.
    package var inheritance: Inheritance {
        let drains = cachedCosts.filter { if case .evacuation = $0.key { true } else { false } }
        return Inheritance(
            drains: drains, assessment: workerLossAssessment, offPeakDrains: quiet?.costs.inheritance.drains ?? [:])
    }

    /// Simulates an event on first use. A kind of drain keeps the cost of the first `example` that it was asked with,
    /// so the order of the forecasts that share these costs affects their results.
    package func cost(of event: CostedEvent, example: () -> (Situation, String?)) throws(Interrupted) -> EventCost {
        if let cost = cachedCosts[event] { return cost }
        let cost: EventCost
        if case .evacuation(let evacuation) = event {
            let (situation, worker) = example()
            cost = try simulate(evacuation, of: worker ?? "", in: situation)
        } else {
            cost = try simulateToday(event)
        }
        cachedCosts[event] = cost
        return cost
    }

    /// The median seconds until the pods of a lost worker are replaced; nil if no run replaces them.
    package func replacementTime() throws(Interrupted) -> Double? {
        if replacementTimes == nil {
            let losses = try workerLossAssessment.results(of: .loseWorker, runs: runs.today(.loseWorker)).flatMap(
                \.runs)
            replacementTimes = losses.compactMap(\.restoredAt).map { Double($0) / 1e9 }.sorted()
        }
        let times = replacementTimes ?? []
        return times.isEmpty ? nil : times[times.count / 2]
    }

    // MARK: With today's placement

    private func faultRuns(of kind: FaultKind) throws(Interrupted) -> [FaultRun] {
        try assessment.results(of: kind, runs: runs.today(kind)).flatMap(\.runs)
    }

    private func simulateToday(_ event: CostedEvent) throws(Interrupted) -> EventCost {
        switch event {
        case .failover: return EventCost(try survivedLosses())
        case .zoneFailover:
            let losses = assessment.state.domains.isEmpty ? [] : failovers(try faultRuns(of: .loseZone))
            return EventCost(losses.isEmpty ? try survivedLosses() : losses)
        case .upgrade: return EventCost(try faultRuns(of: .upgradeWorkers))
        case .masterCrash where assessment.state.kubernetes == nil:
            return EventCost(survivable(try faultRuns(of: .crash)))
        case .masterCrash: return EventCost(try faultRuns(of: .crash))
        case .longCommand: return try longCommands()
        case .podDeletion: return EventCost(try faultRuns(of: .deletePod))
        case .rollingRestart where assessment.state.kubernetes == nil: return try restartOfProcesses()
        case .rollingRestart: return EventCost(try faultRuns(of: .rollingRestart))
        case .manualFailover, .evacuation:
            let scenario = StandardFaults(model).scenario("failover", .failover(.replicas(count: 1), .plain))
            guard let outcomes = assessment.effort.settledOutcomes(model, scenario, count: runs.drains) else {
                throw Interrupted()
            }
            return EventCost(downtimes: outcomes.map { $0.anySlotOutage / 1e9 }, promotion: 1)
        }
    }

    /// Each run blocks a master for the time of one long command. A command's runs are in proportion to its calls.
    private func longCommands() throws(Interrupted) -> EventCost {
        let commands = model.commandsNearNodeTimeout
        let total = commands.reduce(0) { $0 + $1.perSecond }
        let count = runs.today(.freeze)
        var outcomes: [Outcome] = []
        var callsSoFar = 0.0
        for command in commands {
            callsSoFar += command.perSecond
            let share = Int((callsSoFar / total * Double(count)).rounded()) - outcomes.count
            guard share > 0 else { continue }
            let duration = Int64(command.seconds * 1e9)
            let faults = StandardFaults(model)
            let scenario = faults.scenario(
                "long command", .freeze(.masters(count: 1), duration: duration), horizon: duration + faults.horizon)
            guard let own = assessment.effort.settledOutcomes(model, scenario, count: share) else {
                throw Interrupted()
            }
            outcomes += own
        }
        let promotion = Double(outcomes.count(where: \.promoted)) / Double(max(1, outcomes.count))
        return EventCost(downtimes: outcomes.map { $0.anySlotOutage / 1e9 }, promotion: promotion)
    }

    /// Runs that show how long a failover takes: worker losses, or frozen masters if too few losses end in a failover.
    private func survivedLosses() throws(Interrupted) -> [FaultRun] {
        let losses = failovers(try faultRuns(of: .loseWorker))
        return losses.count >= runs.today(.loseWorker) ? losses : survivable(try faultRuns(of: .freeze))
    }

    private func failovers(_ runs: [FaultRun]) -> [FaultRun] { survivable(runs).filter { $0.downtime > 0 } }

    /// The year applies the protocol's rules itself, so it only needs the runs in which they allow a failover.
    private func survivable(_ runs: [FaultRun]) -> [FaultRun] {
        runs.filter { assessment.state.harm(of: $0.fault, in: $0.situations.first) == nil }
    }

    /// The cost of a rolling restart without Kubernetes, in which each server is down for three seconds.
    private func restartOfProcesses() throws(Interrupted) -> EventCost {
        let handsOver = model.environment.operations.failoverFirst && model.shape.isReplicated
        let action = Action.restartServers(atOnce: 1, downtime: 3_000_000_000, handsOver: handsOver)
        let scenario = StandardFaults(model).scenario(
            "rolling restart", action, horizon: Maintenance.longestHorizon(model))
        let count = min(runs.today(.rollingRestart), SampleSize(model).pilotRuns)
        guard let outcomes = assessment.effort.outcomes(model, scenario, count: count) else { throw Interrupted() }
        let promotions = Double(outcomes.reduce(0) { $0 + $1.promotions }) / Double(count * model.shape.masters)
        return EventCost(downtimes: outcomes.map { $0.anySlotOutage / 1e9 }, promotion: min(1, promotions))
    }

    // MARK: With another placement

    private func simulate(
        _ evacuation: CostedEvent.Evacuation, of worker: String, in situation: Situation
    ) throws(Interrupted) -> EventCost {
        let fault = evacuation.isSpot ? Fault.spotInterruption(worker) : .upgrade([worker])
        let placed = model.keepingImages.placed(situation)
        var faultRuns = try assessment.assessing(placed).runs(of: fault, count: runs.drains)
        let hangs = faultRuns.contains { !$0.isDone }
        // GKE forces a drain that a PodDisruptionBudget blocks. Elsewhere a person has to, sooner or later.
        if hangs { faultRuns = try assessment.assessing(placed.withPDBs([])).runs(of: fault, count: runs.drains) }
        var cost = EventCost(faultRuns)
        cost.hangs = hangs
        // The fraction of runs in which writes resume, but a replica stays disconnected.
        cost.stranding =
            Double(faultRuns.count { $0.outcome.servesAgain && $0.isDone && $0.outcome.missing == .replica })
            / Double(faultRuns.count)
        let isWorkerReplaced = evacuation.isSpot || model.upgradeStrategy == .surge
        if isWorkerReplaced, assessment.state.kubernetes?.keepsFilesOnWorkers == true { cost.damage = 1 }
        cost.promotion = Self.promotions(in: faultRuns, from: worker, alongside: false)
        cost.promotionAlongside = Self.promotions(in: faultRuns, from: worker, alongside: true)
        return cost
    }

    /// The fraction of a worker's masters that another server replaced.
    ///
    /// - Parameter alongside: true counts only the masters whose replicas are all on that worker too, false the others.
    private static func promotions(in runs: [FaultRun], from worker: String, alongside: Bool) -> Double {
        var stoppedMasters = 0
        var replacedMasters = 0
        for (first, last) in runs.map(\.situations) {
            for (shard, shardAtEnd) in zip(first.shards, last?.shards ?? []) where first.workers[shard[0]] == worker {
                let isWholeShard = shard.allSatisfy { first.workers[$0] == nil || first.workers[$0] == worker }
                guard isWholeShard == alongside else { continue }
                stoppedMasters += 1
                if shardAtEnd[0] != shard[0] { replacedMasters += 1 }
            }
        }
        return stoppedMasters == 0 ? 0 : Double(replacedMasters) / Double(stoppedMasters)
    }
}

extension SystemModel {
    /// A copy in which today's occupied workers have the image cached, so that a pod which returns needs no pull.
    fileprivate var keepingImages: SystemModel {
        guard case .kubernetes(var kubernetes) = deployment, upgradeStrategy == .inPlace else { return self }
        let occupied = Set(Situations(self).likeliest.workers.compactMap(\.self))
        let image = NodeImage(names: kubernetes.containers.map(\.taggedImage), sizeBytes: 0)
        var nodes = kubernetes.objects.nodes
        for index in nodes.indices where occupied.contains(nodes[index].name) { nodes[index].images.append(image) }
        kubernetes.objects.nodes = nodes
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }
}

extension EventCost {
    /// Without any run, the event is assumed not to end by itself. One that hangs counts as damage, because the rest of
    /// its downtime is unknown.
    fileprivate init(_ runs: [FaultRun]) {
        self.init(
            downtimes: runs.isEmpty ? [.infinity] : runs.map { $0.downtime / 1e9 },
            promotion: Double(runs.count(where: \.outcome.promoted)) / Double(max(1, runs.count)))
        let damaged = runs.count {
            [.keysLost, .resyncFails, .hangs].contains($0.harm) || $0.outcome.obstacle == .filesLost
        }
        damage = Double(damaged) / Double(max(1, runs.count))
        unsynced = Double(runs.count { $0.resyncFailure != nil }) / Double(max(1, runs.count))
        hangs = runs.contains { !$0.isDone }
    }
}
