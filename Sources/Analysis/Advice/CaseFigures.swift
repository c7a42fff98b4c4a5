import Statistics
import SystemModel

/// The fault groups simulated on a model, before and after each change.
enum Question: CaseIterable {
    /// Each machine lost for good, and each zone.
    case losses
    /// The pod of a master is deleted.
    case deletion
    /// A master stops responding.
    case silence
    case restart
    /// Each worker drained.
    case drains
}

/// The answers to some of the questions.
struct CaseFigures {
    let model: SystemModel
    private(set) var losses: MachineLosses?
    private(set) var deletion: AdviceStudy.Trial?
    private(set) var silence: AdviceStudy.Trial?
    private(set) var restart: MaintenanceStudy.Row?
    private(set) var drains: [MaintenanceStudy.Row]?

    /// Nil if interrupted.
    init?(
        _ model: SystemModel, asking questions: [Question] = Question.allCases, losses: MachineLosses? = nil,
        _ effort: Effort
    ) {
        self.model = model
        self.losses = losses
        guard ask(questions, effort) else { return nil }
    }

    /// Simulates the questions that have no answer yet; false if interrupted.
    mutating func ask(_ questions: [Question] = Question.allCases, _ effort: Effort) -> Bool {
        let faults = StandardFaults(model)
        for question in questions {
            switch question {
            case .losses:
                if losses != nil { continue }
                let places = faults.occupied.map(faults.crash) + faults.domains.map(faults.crash)
                let lost = effort.untilStopped(places) { FaultSimulation(model, $0, effort) }
                guard lost.count == places.count else { return false }
                losses = MachineLosses(SafetyTable(model), lost)
            case .deletion:
                guard deletion == nil, faults.isKubernetes else { continue }
                deletion = FaultSimulation(model, faults.lose(.masters(count: 1), named: "a master"), effort)?.trial
                if deletion == nil { return false }
            case .silence:
                if silence != nil { continue }
                silence = FaultSimulation(model, faults.silenceOfMaster, effort)?.trial
                if silence == nil { return false }
            case .restart:
                guard restart == nil, faults.isKubernetes else { continue }
                let work = MaintenanceStudy.Case(work: .rollingRestart, failoverFirst: false, hasBudget: false)
                restart = MaintenanceStudy.row(model, work, effort)
                if restart == nil { return false }
            case .drains:
                guard drains == nil, faults.isKubernetes else { continue }
                let rows = effort.untilStopped(Self.drained(faults)) { worker in
                    MaintenanceStudy.row(
                        model,
                        MaintenanceStudy.Case(work: .drain(workers: [worker]), failoverFirst: false, hasBudget: false),
                        effort)
                }
                guard rows.count == Self.drained(faults).count else { return false }
                drains = rows
            }
        }
        return true
    }

    /// A sample of many workers: the first ones, and the last, which is the new one where a change adds one.
    private static func drained(_ faults: StandardFaults) -> [String] {
        let (all, most) = (faults.occupied, SampleSize(faults.model).drains)
        return all.count > most ? all.prefix(most - 1) + all.suffix(1) : all
    }
}

extension Proposal.Kind {
    /// The questions that this kind of change targets. The others are simulated only if it helps with these.
    var questions: [Question] {
        switch self {
        case .replicasElsewhere, .mastersElsewhere, .anotherWorker, .anotherWorkerThenReplicas, .requiredAntiAffinity,
            .setPerShard, .zoneSpread:
            [.losses]
        case .anotherReplica: [.losses, .silence]
        case .connection, .ownClaims: [.losses, .deletion]
        case .nodeTimeout: [.losses, .silence]
        case .minReplicas: [.losses, .silence]
        case .moreProcessor: [.deletion]
        case .handOver: [.deletion, .restart, .drains]
        case .dataBeforeNext: [.restart]
        case .lazyFlush: [.deletion, .restart]
        case .disruptionBudget: [.drains]
        case .spareWorker: [.losses, .drains]
        }
    }

    /// These come first: no other fix lasts while servers can't connect or lose their identity.
    var isFundamental: Bool { self == .connection || self == .ownClaims }
}
