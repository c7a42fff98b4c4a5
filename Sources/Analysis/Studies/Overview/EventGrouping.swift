package import Assessment
import Statistics
package import Survival
import SystemModel

/// Turns the results of one kind of fault into the overview's lines.
package struct EventGrouping {
    let assessment: Assessment

    package init(assessment: Assessment) { self.assessment = assessment }

    private var state: ClusterState { assessment.state }
    private var isKubernetes: Bool { state.kubernetes != nil }

    /// Whether the overview has lines for this kind. The verdicts of the others are stated without durations.
    package func isShown(_ kind: FaultKind) -> Bool {
        switch kind {
        // A zone with one worker adds nothing to that worker's line, and the loss of the only zone takes everything.
        case .loseZone: !state.domains.isEmpty
        // Servers on a single host without Kubernetes are a test setup.
        case .loseWorker: isKubernetes || state.workers.count > 1
        // An upgrade of a huge cluster takes minutes to simulate.
        case .upgradeWorkers: !SampleSize(state.model).isHuge
        default: kind.isExpected(in: state.model)
        }
    }

    private enum Outlook: CaseIterable { case stuck, sometimesStuck, interrupted, unaffected }

    private func outlook(_ result: FaultResult) -> Outlook {
        if result.isDown || result.hangs { return .stuck }
        if result.endless > 0 || result.verdict.harm != nil { return .sometimesStuck }
        return result.downtime.p99.value > 0 ? .interrupted : .unaffected
    }

    /// One line for each outlook that occurs, the worst first, such as "worker node1 dies" and "any other worker dies".
    package func events(_ results: [FaultResult]) -> [OverviewEvent] {
        let results = results.filter { if case .loseUnknownZone = $0.faults[0] { false } else { true } }
        let total = results.reduce(0) { $0 + $1.faults.count }
        let groups = Outlook.allCases.map { outlook in results.filter { self.outlook($0) == outlook } }
            .filter { !$0.isEmpty }
        return groups.enumerated().compactMap { index, group in
            guard let worst = group.worst, let verdict = Verdict.worst(of: group.map(\.verdict)) else { return nil }
            let faults = worst.faults + group.flatMap(\.faults).filter { !worst.faults.contains($0) }
            let isLast = index > 0 && index == groups.count - 1
            let skipped = group.reduce(0) { $0 + max(0, $1.faults.count - $1.runs.count) }
            return OverviewEvent(
                phrase: phrase(faults, worst, total: total, isLast: isLast), result: worst,
                otherResults: group.filter { $0.faults != worst.faults }, verdict: verdict,
                subjects: subjects(faults, worst), notSimulated: state.situations.isKnown ? skipped : 0, total: total,
                limit: assessment.defaultLimit(of: worst.faults[0]),
                drift: worst.isDown ? nil : Drift(group.flatMap(\.runs).map(\.situations), in: state))
        }
    }

    private func subjects(_ faults: [Fault], _ worst: FaultResult) -> [String] {
        // If the scheduler places the pods, the simulated worker comes first.
        let simulated = faults.filter { $0 == worst.runs[0].fault }
        return (simulated + faults.filter { !simulated.contains($0) }).compactMap(state.subject)
    }

    // MARK: Words

    /// - Parameters:
    ///   - total: the number of faults in all lines of this kind.
    ///   - isLast: this is the last of several lines, so it can say "any other".
    private func phrase(_ faults: [Fault], _ worst: FaultResult, total: Int, isLast: Bool) -> String {
        switch faults[0] {
        case .restartAll: return "all pods restart at once"
        case .rollingRestart, .restartInTurn: return "rolling restart (total)"
        case .upgrade: return "workers are upgraded (total)"
        case .scenario(let fault): return fault.scenario.name
        case .storageStall: return "NFS hangs for 30 s"
        case .loseNFS: return "the NFS server dies"
        case .master(let what, _): return phrase(what, faults, total: total, isLast: isLast)
        case .loseDomain(let domain): return phrase(domain.kind, "dies", faults, total: total, isLast: isLast)
        case .loseWorker, .loseWorkerOfMaster, .loseUnknownZone, .drain, .spotInterruption:
            let noun = isKubernetes ? "worker" : "host"
            let verb = worst.kind.facts.verb
            guard state.situations.isKnown || total == 1 else {
                return worst.runs[0].fault == .loseWorkerOfMaster ? "a master's \(noun) \(verb)" : "a \(noun) \(verb)"
            }
            if faults.count == total, total > 1, worst.isDown, !state.emptyWorkers.isEmpty {
                return "any \(noun) with pods \(verb)"
            }
            // The line that follows says "any other", so together they cover all.
            if !isLast, faults.count > 1, faults.count < total,
                Set(faults.flatMap { $0.workers ?? [] }) == workersOfMasters
            {
                return "a master's \(noun) \(verb)"
            }
            return phrase(noun, verb, faults, total: total, isLast: isLast)
        }
    }

    private var workersOfMasters: Set<String> {
        let situation = state.situations.likeliest
        return Set(situation.masters.compactMap { situation.workers[$0] })
    }

    private func phrase(_ masterFault: Fault.MasterFault, _ faults: [Fault], total: Int, isLast: Bool) -> String {
        let verb = faults[0].kind.facts.verb
        guard faults.count == total else { return phrase("master", verb, faults, total: total, isLast: isLast) }
        if masterFault == .deletePod { return "a master's pod \(verb)" }
        let noun = isKubernetes ? "server" : "master"
        return "\(noun) \(verb)"
    }

    private func phrase(_ noun: String, _ verb: String, _ faults: [Fault], total: Int, isLast: Bool) -> String {
        let names = faults.compactMap(state.subject)
        if faults.count == total, total > 1 { return "any \(noun) \(verb)" }
        if isLast { return "\(faults.count == 1 ? "the" : "any") other \(noun) \(verb)" }
        switch names.count {
        case 1: return names[0].hasPrefix(noun) ? "\(names[0]) \(verb)" : "\(noun) \(names[0]) \(verb)"
        case 2: return "\(names.joined(separator: " or ")) \(verb)"
        default: return "any of \(faults.count) \(noun)s \(verb)"
        }
    }
}

extension ClusterState {
    /// The name of the worker, zone or master that a fault hits; nil if it names none.
    package func subject(of fault: Fault) -> String? {
        if case .master(_, let master) = fault { return master.map { servers[$0].id } }
        return fault.workers == nil ? nil : fault.domainName
    }
}
