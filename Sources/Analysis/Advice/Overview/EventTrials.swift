import ClusterModel
import Kubernetes
import Statistics
import SystemModel

/// Inflicts the events on a model.
struct EventTrials {
    private let model: SystemModel
    private let faults: StandardFaults
    private let doubt: RoleDoubt?

    init(_ model: SystemModel) {
        self.model = model
        faults = StandardFaults(model)
        doubt = RoleDoubt(model)
    }

    private var noun: String { faults.isKubernetes ? "worker" : "host" }

    /// Empty if the event does not apply to the model; nil if interrupted.
    func events(_ kind: OverviewEvent.Kind, _ effort: Effort) -> [OverviewEvent]? {
        switch kind {
        case .loseZone:
            let zones = faults.domains.filter { $0.key == faults.domains.first?.key }
            return grouped(kind, zones.map(\.spoken), noun: zones.first?.kind ?? "zone", verb: "dies", effort)
        case .loseMachine:
            // Bare processes on a single host are a test setup, so the host's loss is not reported.
            guard faults.isKubernetes || faults.occupied.count > 1 else { return [] }
            return grouped(kind, used, noun: noun, verb: "dies", effort)
        case .drain: return faults.isKubernetes ? grouped(kind, used, noun: noun, verb: "is drained", effort) : []
        default:
            guard let words = words(kind) else { return [] }
            return single(kind, nil, words, effort).map { [$0] }
        }
    }

    /// The same event again, on a model that was changed; nil inside where it has no such subject any more.
    func repeated(_ event: OverviewEvent, _ effort: Effort) -> OverviewEvent?? {
        let kind = event.kind
        if [.loseZone, .loseMachine, .drain].contains(kind) {
            // Another one may be the worst by now.
            guard let found = events(kind, effort) else { return nil }
            let same = found.first { $0.subject == event.subject } ?? found.first
            return .some(event.alike == event.of ? found.worstFirst.first : same)
        }
        guard let found = events(kind, effort) else { return nil }
        return .some(found.first)
    }

    // MARK: Groups of similar events

    /// Machines with a server on them. Where the scheduler places the pods, the one whose loss is likeliest fatal.
    private var used: [String] {
        let situations = Situations(model)
        guard situations.isKnown else {
            let survivals = faults.machines.map { name in
                (name: name, share: situations.probability { $0.losing(machine: name).recovers })
            }
            // Sums of exact probabilities differ in their last digits.
            return survivals.min { $0.share + 1e-9 < $1.share }.map { [$0.name] } ?? []
        }
        return faults.occupied.filter(situations.likeliest.machines.contains)
    }

    /// Groups the losses into fatal, sometimes fatal and survived, each represented by its worst.
    private func grouped(
        _ kind: OverviewEvent.Kind, _ names: [String], noun: String, verb: String, _ effort: Effort
    ) -> [OverviewEvent]? {
        guard !names.isEmpty else { return [] }
        // If the scheduler places the pods, one worker represents all.
        let isAny = !Situations(model).isKnown && names.count == 1 && faults.machines.count > 1
        func words(_ name: String) -> String {
            isAny ? "a \(noun) \(verb)" : name.hasPrefix(noun) ? "\(name) \(verb)" : "\(noun) \(name) \(verb)"
        }
        let tried = effort.untilStopped(names) { single(kind, $0, words($0), effort) }
        guard tried.count == names.count else { return nil }
        let open = tried.filter { $0.isDown || $0.hangs }
        let ending = tried.filter { !$0.isDown && !$0.hangs }
        let (risky, others) = (ending.filter { $0.endless > 0 }, ending.filter { $0.endless == 0 })
        let last = (others.isEmpty ? risky : others).first?.subject
        return [open, risky, others].compactMap { group -> OverviewEvent? in
            guard let worst = group.leastSafe else { return nil }
            let subjects = group.compactMap(\.subject)
            let words =
                switch group.count {
                case tried.count where tried.count > 1: "any \(noun) \(verb)"
                // The worst ones come first, and all of them are meant.
                case _ where group.count < tried.count && group.first?.subject == last:
                    "\(group.count == 1 ? "the" : "any") other \(noun) \(verb)"
                case 1: worst.words
                case 2: "\(subjects.joined(separator: " or ")) \(verb)"
                default: "any of \(group.count) \(noun)s \(verb)"
                }
            return worst.named(words, subjects, of: tried.count)
        }
    }

    // MARK: One by one

    private func words(_ kind: OverviewEvent.Kind) -> String? {
        let server = faults.isKubernetes ? "server" : "master"
        switch kind {
        case .restartAll: return faults.isKubernetes ? "all pods restart at once" : nil
        case .rollingRestart: return faults.isKubernetes ? "rolling restart, in total" : nil
        case .storage: return faults.hasNFS ? "NFS hangs for 30 s" : nil
        case .deletePod: return faults.isKubernetes ? "pod of a master is deleted" : nil
        case .freeze: return "\(server) hangs"
        case .crash: return "\(server) crashes"
        case .outOfMemory: return faults.isKubernetes ? "server is OOM-killed" : nil
        case .loseZone, .loseMachine, .drain: return nil
        }
    }

    private func action(_ kind: OverviewEvent.Kind, _ subject: String?) -> Action {
        let master = Target.masters(count: 1)
        switch kind {
        case .loseZone:
            let machines = faults.domains.first { $0.spoken == subject }?.machines ?? []
            return .crashNode(.union(machines.map { .node($0) }), duration: nil)
        case .loseMachine: return .crashNode(.node(subject ?? ""), duration: nil)
        case .restartAll: return .deletePod(.all, graceSeconds: nil)
        case .rollingRestart: return .rollingRestart()
        case .storage: return .nfs(.stall, .all, duration: 30_000_000_000)
        case .drain: return .drain(.node(subject ?? ""))
        case .deletePod: return .deletePod(master, graceSeconds: nil)
        case .freeze: return .freeze(master, duration: nil)
        case .crash: return .kill(master, restartAfter: nil, newAddress: false)
        case .outOfMemory: return .outOfMemory(master, .now, duration: nil, restartAfter: nil)
        }
    }

    private func single(
        _ kind: OverviewEvent.Kind, _ subject: String?, _ words: String, _ effort: Effort
    ) -> OverviewEvent? {
        switch kind {
        case .rollingRestart: return work(kind, .rollingRestart, subject, words, effort)
        case .drain: return work(kind, .drain(workers: [subject ?? ""]), subject, words, effort)
        default: break
        }
        // An idle server does not notice that its storage hangs.
        let model = kind == .storage ? model.underLoad : model
        let scenario = faults.scenario(words, action(kind, subject), horizon: 2 * faults.horizon)
        guard let outcomes = effort.lasting(model, scenario),
            let aftermath = Aftermath(outcomes, isWell: outcomes.map(\.recovered)),
            let downtime = Durations(outcomes.map(\.anySlotOutage))
        else { return nil }
        return event(kind, subject, words, scenario, aftermath, downtime, hangs: false, effort)
    }

    private func work(
        _ kind: OverviewEvent.Kind, _ work: MaintenanceStudy.Work, _ subject: String?, _ words: String, _ effort: Effort
    ) -> OverviewEvent? {
        let row = MaintenanceStudy.row(
            model, MaintenanceStudy.Case(work: work, failoverFirst: false, hasBudget: false), effort)
        guard let row else { return nil }
        let scenario = faults.scenario(words, action(kind, subject), horizon: MaintenanceStudy.horizon(model))
        return event(
            kind, subject, words, scenario, row.aftermath, row.anySlot,
            hangs: row.end == .never || row.end == .underWay, effort)
    }

    private func event(
        _ kind: OverviewEvent.Kind, _ subject: String?, _ words: String, _ scenario: Scenario, _ aftermath: Aftermath,
        _ downtime: Durations, hangs: Bool, _ effort: Effort
    ) -> OverviewEvent {
        let rescue =
            hangs || aftermath.recovered.value >= 0.5
            ? nil
            : InterventionSearch(model, scenario).best(
                insteadOf: aftermath.recovered.value, most: ChangeSearch.least, effort)
        let isOfPlace = kind == .loseMachine || kind == .loseZone
        let mayBeBetter = isOfPlace && doubt?.isNone == false && !(kind == .loseMachine && doubt?.isOneFatal == true)
        // Without replicas everything turns out worse.
        let isOpen = doubt?.mayLackReplicas == true || isOfPlace && doubt?.isNone == false
        return OverviewEvent(
            kind: kind, words: words, subject: subject, subjects: [subject].compactMap(\.self), alike: 1, of: 1,
            recovered: aftermath.recovered,
            downtime: downtime, withoutReplica: aftermath.withoutReplica, withoutPod: aftermath.withoutPod,
            withoutKeys: aftermath.withoutKeys,
            hangs: hangs, rescue: rescue, dependsOnRoles: isOpen, mayBeBetterWithOtherRoles: mayBeBetter)
    }
}

extension OverviewEvent {
    fileprivate func named(_ words: String, _ subjects: [String], of: Int) -> OverviewEvent {
        OverviewEvent(
            kind: kind, words: words, subject: subject, subjects: subjects, alike: subjects.count, of: of,
            recovered: recovered, downtime: downtime,
            withoutReplica: withoutReplica, withoutPod: withoutPod, withoutKeys: withoutKeys, hangs: hangs,
            rescue: rescue,
            dependsOnRoles: dependsOnRoles, mayBeBetterWithOtherRoles: mayBeBetterWithOtherRoles)
    }
}
