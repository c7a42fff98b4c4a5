import Alternatives
import Assessment
import Capacity
import ClusterModel
import Documents
import Indirection
import ModelFile
import Planning
import RedisCluster
import Statistics
package import Studies
package import Survival
import SystemModel
import Wording

/// The sentences of an overview: its headline, and the consequence of each event.
package struct OverviewHeadline {
    @Indirect private(set) var study: OverviewStudy
    /// The kinds of event that an interruption left unsimulated.
    let pending: [FaultKind]

    /// The kinds of event whose risk the user accepts.
    let accepted: Set<FaultKind>
    /// The workers have no zones, and no gate asks about the loss of one.
    let ignoresZones: Bool

    package init(study: OverviewStudy, pending: [FaultKind], accepted: Set<FaultKind> = [], ignoresZones: Bool = false)
    {
        self.study = study
        self.pending = pending
        self.accepted = accepted
        self.ignoresZones = ignoresZones
    }

    private var state: ClusterState { study.assessment.state }

    /// The events that are not accepted risks, the worst first.
    private var events: [OverviewEvent] {
        study.events.filter { !accepted.contains($0.kind) || $0.status == .ok || $0.status == .close }
    }

    /// A headline that could be the title of a ticket.
    var text: String {
        if let outage = CurrentDowntime(state) { return outage.clause }
        if let defect = state.model.defect { return defect.rawValue }
        if let overload = study.assessment.overload, overload.isCertain { return overload.verdict }
        if let pods = PendingPods(of: state.model), pods.lacksVolume {
            return "with only the volumes in the input, \(pods.count) of \(state.servers.count) pods can't start"
        }
        if !pending.isEmpty, events.first?.status != .down {
            return "interrupted, with \(Phrase.count(pending.count, "kind")) of event not simulated"
        }
        let unowned = state.model.initialState.unownedSlots
        guard unowned == 0 else {
            return "\(Phrase.count(unowned, "slot")) without a master; for the others, \(worstOutcome)"
        }
        let outcome: String = worstOutcome
        if failedRestart != nil { return "\(Self.restartLead); \(outcome)" }
        return emptyWorkersClause.map { "\($0); \(outcome)" } ?? outcome
    }

    /// The reason why the servers can't start, or why one that restarts can't come back. That is not the
    /// fault of one event, so it heads the answers that it affects.
    package var standingProblem: StandingProblem? {
        if let defect = CauseReader(state.model).defect {
            return StandingProblem(effect: "the cluster can't work as configured", cause: defect.text)
        }
        return restartProblem
    }

    private static let restartLead: String = "a restarted server may not come back"

    private var failedRestart: String? { restartProblem?.cause }

    private var restartProblem: StandingProblem? {
        let reasons: [Absence.Reason] = [.livenessProbe, .startupProbe, .unnoticedExit, .awaitsName, .unreadableData]
        let affected: [OverviewEvent] = events.filter { event in
            event.verdict.harm != nil
                && event.result.runs.lazy.flatMap(\.outcome.absences).contains { reasons.contains($0.reason) }
        }
        for event in affected {
            let found = EventDiagnosis(of: event, in: state)
            guard reasons.map(CauseID.absence).contains(found.cause.id) else { continue }
            let name: String = event.result.faults[0].isStandard ? event.kind.rawValue : event.phrase
            return StandingProblem(
                effect: Self.restartLead, cause: found.brief, source: (name, found.cause.id.rawValue))
        }
        return nil
    }

    /// Explains why a loss is fatal although there seem to be enough workers.
    private var emptyWorkersClause: String? {
        let names: [String] = state.emptyWorkers
        let isRelevant: Bool = events.contains { event in
            event.kind.dependsOnPlacement && event.kind.isLasting && event.status == .down
        }
        guard isRelevant, !names.isEmpty else { return nil }
        return names.count == 1 ? "worker \(names[0]) is empty" : "\(names.count) workers are empty"
    }

    /// The worst outcome among the events, as a clause. A result's `endless` is the fraction of runs that never
    /// recover.
    private var worstOutcome: String {
        let events = events
        guard let worstEvent = events.first else {
            return study.events.isEmpty ? "no event was simulated" : "every event is an accepted risk"
        }
        let stopsWritesForAWhile = worstEvent.verdict.harm?.stopsWrites == true && worstEvent.result.endless == 0
        if worstEvent.result.isDown || stopsWritesForAWhile {
            return
                "\(condition(worstEvent)), \(affectedWrites(worstEvent)) "
                + "\(duration(worstEvent))\(placementSuffix(worstEvent))"
        }
        // Even if the median run recovers, up to half of the runs may not.
        if let riskiest = events.max(by: { $0.result.endless < $1.result.endless }),
            riskiest.result.endless > 0
        {
            return
                "\(condition(riskiest)), \(affectedWrites(riskiest)) "
                + "\(untilClause(riskiest)) in \(Phrase.percent(riskiest.result.endless)) of runs"
        }
        if let failed = events.first(where: { $0.status == .down || $0.verdict.harm != nil }),
            let harm = failed.verdict.harm ?? failed.result.runs.harm
        {
            if harm == .hangs {
                return "kubectl hangs if \(assumedWorkers(for: failed))\(failed.kind.phrase(in: state))"
            }
            return "\(condition(failed)), \(harm.phrase)"
        }
        let eventsText = survivedEvents(events)
        let prefix = events.lazy.map(uncertaintyPrefix).first { !$0.isEmpty } ?? ""
        let workers: Int? = events.contains(where: \.kind.dependsOnPlacement) ? state.model.assumedWorkerCount : nil
        let caveat: String = Phrase.condition(assumedWorkers: workers) + placementCaveat
        guard let warning = events.first(where: { $0.status == .warn }), let problem = warning.problem() else {
            let losesKeys = events.contains { $0.result.aftermath.withoutKeys.value > 0 }
            let keysCaveat = losesKeys ? ", apart from the accepted loss of keys" : ""
            return "\(prefix)survives \(eventsText)\(keysCaveat)\(caveat)"
        }
        let problemClause = DeficitText(state: state).clause(.event(warning.kind, problem))
        return "\(prefix)recovers by itself from \(eventsText), but \(problemClause)\(caveat)"
    }

    /// "if you have 3 workers and a worker dies"
    private func condition(_ event: OverviewEvent) -> String {
        "\(uncertaintyPrefix(event))if \(assumedWorkers(for: event))\(event.phrase)"
    }

    private func assumedWorkers(for event: OverviewEvent) -> String {
        guard event.kind.dependsOnPlacement, let count = state.model.assumedWorkerCount else { return "" }
        return "you have \(Phrase.count(count, "worker")) and "
    }

    /// A phrase such as "all 9 events". Like the page, it counts the cases of one kind as one event.
    ///
    /// - Parameter events: without the accepted risks.
    private func survivedEvents(_ events: [OverviewEvent]) -> String {
        let count: Int = Set(events.map(\.kind)).count
        if events.count < study.events.count {
            let acceptedCount: Int = Set(study.events.map(\.kind)).count - count
            return "all events but the accepted \(acceptedCount > 1 ? "ones" : "one")"
        }
        switch count {
        case 1: return "this event"
        case 2: return "both events"
        default: return "all \(count) events"
        }
    }

    /// A suffix for the headline if the loss of a host or zone is fatal or undecided, but has no line among the events.
    private var placementCaveat: String {
        if remark(on: .loseWorker) != nil, !accepted.contains(.loseWorker) {
            return "; but all servers are on one host"
        }
        if accepted.contains(.loseZone) || ignoresZones { return "" }
        if study.verdict(of: .loseZone).needs.contains(where: { $0 == .zones || $0 == .storageZone }) {
            return "; the loss of a zone is undecided"
        }
        return remark(on: .loseZone) == nil ? "" : "; but all servers are in one zone"
    }

    /// The words that precede a claim about an undecided event; empty for a decided one.
    private func uncertaintyPrefix(_ event: OverviewEvent) -> String {
        let needs = event.verdict.needs
        if needs.isEmpty { return "" }
        let lacksOnlyRoles = needs.allSatisfy { $0 == .roles || $0 == .replicaCount }
        return lacksOnlyRoles ? "if the roles are as assumed, " : "undecided; as simulated, "
    }

    /// Says whether all writes stop or only some. Without a quorum every master sets cluster_state:fail, whatever
    /// `cluster-require-full-coverage` says.
    private func affectedWrites(_ event: OverviewEvent) -> String {
        let harm = event.verdict.harm ?? event.result.runs.lazy.compactMap(\.harm).first
        let isIsolated = [.addressesLost, .neverFormed].contains(event.result.obstacle)
        let losesCoverage = state.model.conf.requireFullCoverage && harm != .writesRefused
        let stopsAllWrites = harm == .noQuorum || harm == .storageLost || isIsolated || losesCoverage
        return stopsAllWrites ? "all writes stop" : "some slots refuse writes"
    }

    /// The percentage of the scheduler's placements in which the event is fatal; empty if that is all or none.
    private func placementSuffix(_ event: OverviewEvent) -> String {
        guard !state.situations.isKnown else { return "" }
        let survival = state.survivalProbability(of: event.result.faults)
        guard survival > 0, survival < 1 - 1e-9 else { return "" }
        return ", in \(Phrase.percent(1 - survival)) of the placements"
    }

    private func duration(_ event: OverviewEvent) -> String {
        if event.result.isDown {
            let isAlways: Bool = event.result.endless > 0.9 || !placementSuffix(event).isEmpty
            return untilClause(event) + (isAlways ? "" : " in \(Phrase.percent(event.result.endless)) of runs")
        }
        // The runs may lack the placements that are fatal.
        let risk: String = placementSuffix(event).isEmpty ? "" : ", or perhaps \(untilClause(event))"
        return "for \(Phrase.workingTime(event.result.downtime.p50.value))\(risk)"
    }

    /// Says what ends the downtime: the return of the lost resource, or a manual recovery.
    private func untilClause(_ event: OverviewEvent) -> String {
        event.endsWithFault ? "until it is back" : "until you act"
    }

    /// The state that an event leaves, or the action that ends it; nil if there is nothing to say.
    ///
    /// The first matching case is used.
    func consequence(of event: OverviewEvent, _ diagnosis: Diagnosis) -> String? {
        let result = event.result
        let aftermath = event.result.aftermath
        if let title = event.rescue?.title { return title.lowercasedFirst }
        // The dataset's size is unknown, and the event fails with the largest dataset that fits.
        if result.failureIfFull != nil {
            return study.breakingPoints.first { $0.kind == event.kind }?.sizeClause ?? diagnosis.ifFull
        }
        if diagnosis.kind == .failure || diagnosis.kind == .unfinished { return diagnosis.text }
        if let loss = result.lostKeysClause(in: state.model) { return "as accepted, \(loss)" }
        if result.faults[0] == .loseNFS { return "writes go on, but failovers and restarts hang until it is back" }
        guard event.kind != .freeze else { return nil }
        if event.isSlowByNature, event.problem() == nil {
            return "over the limit, but unavoidable: \(event.kind.unavoidableDelay)"
        }
        if aftermath.withoutReplica.value > 0.5 { return "a shard has no replica in the meantime" }
        if aftermath.withoutPod.value > 0.5 { return "a pod stays Pending" }
        let minute: Double = 60e9
        guard let restored = result.restoredAfter, restored > minute, event.isLasting else { return nil }
        return "its pods are back in sync after \(Phrase.workingTime(restored))"
    }

    /// The text of an extra line for a kind of event whose verdict the simulated events don't show: it was interrupted,
    /// there is only one host or zone, or the zones are unknown. Otherwise nil.
    func remark(on kind: FaultKind) -> String? {
        let verdict = study.verdict(of: kind)
        if pending.contains(kind) {
            let harm = verdict.harm.map { "\($0.phrase); " } ?? ""
            return "\(kind.phrase(in: state)): \(harm)not simulated"
        }
        let shownSeverity = Verdict.worst(of: study.events.filter { $0.kind == kind }.map(\.verdict))?.severity ?? 0
        guard kind == .loseZone || kind == .loseWorker, verdict.severity > shownSeverity, !state.isDownAlready else {
            return nil
        }
        if kind == .loseWorker { return state.workers.count == 1 ? "the host dies: all servers are on it" : nil }
        if ignoresZones { return nil }
        if verdict.needs.contains(.zones) {
            return "a zone dies: unknown, because the input has no zone for some servers"
        }
        if verdict.needs.contains(.storageZone) { return "a zone dies: unknown, because it may have the NFS server" }
        return state.zones.count == 1 ? "the zone dies: all servers are in \(state.zones[0].displayName)" : nil
    }
}

/// A problem that affects all events, as clauses.
package struct StandingProblem {
    /// Short enough for a headline.
    package let effect: String
    package let cause: String
    /// The IDs of the event whose runs the cause describes, and of that cause; nil if it comes from the input.
    package var source: (event: String, cause: String)?

    package init(effect: String, cause: String, source: (event: String, cause: String)? = nil) {
        self.effect = effect
        self.cause = cause
        self.source = source
    }
}

extension Phrase {
    /// The end of a headline that depends on an assumed number of workers; empty for nil.
    package static func condition(assumedWorkers: Int?) -> String {
        assumedWorkers.map { ", if you have \(count($0, "worker"))" } ?? ""
    }
}
