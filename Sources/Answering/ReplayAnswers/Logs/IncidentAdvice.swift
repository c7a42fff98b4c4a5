import Assessment
import ClusterAnswers
import DiscreteEvent
import Documents
import LogIncidents
import LogLines
import ModelFile
import Planning
import Requests
import Statistics
import Survival
import SystemModel
import WhatIfAnswers

/// The answer of `what-if` about an incident's fault. `LogSummary` describes the properties.
struct IncidentAdvice {
    let event: String
    let command: String
    let forecast: Double?
    let diagnosis: Diagnosis
    let fix: EventFix?

    /// Nil if the cluster is too large, or if no question repeats the incident.
    init?(on incident: Incident, _ loaded: LoadedModel, _ options: StudyOptions) {
        guard !SampleSize(loaded.model).isHuge else { return nil }
        var usual: StudyOptions = options
        usual.requestedRuns = nil
        usual.showsProgress = false
        let asked = AskedCluster(loaded, usual)
        let assessment: Assessment = asked.assessment(of: loaded)
        for words in incident.questions(about: loaded.model) {
            guard let question = try? WhatIfQuestion.parse(words, about: loaded),
                let judged = try? WhatIfSide(loaded, question).firstEvent(in: assessment)
            else { continue }
            event = words.joined(separator: " ")
            command = asked.command(words)
            forecast = (judged.result.downtime.p50.value / 1e6).finite(decimals: 0)
            diagnosis = Diagnosis(judged.diagnosis, judged.state.model)
            fix = try? ChosenFix(for: judged, in: QuestionLab(asked, question, unfixed: assessment))?.result
            return
        }
        return nil
    }
}

extension Incident {
    /// The questions of `what-if` that repeat the event, the closest first. Empty unless one event was identified.
    fileprivate func questions(about model: SystemModel) -> [[String]] {
        guard let event = events.first else {
            return question(isOnKubernetes: model.kubernetes != nil).map { [$0] } ?? []
        }
        guard events.count == 1, faults.allSatisfy(isPartOfEvent) else { return [] }
        let name: [String] = [event.kind.rawValue]
        // A drained worker has no pods left to drain.
        guard event.kind == .lostWorker else { return [name] }
        // A dump from after the failover has no master left on that worker.
        guard event.absentPods.isEmpty || !downtime.hasEnded else { return [] }
        // The simulation adds the boot to the time without power.
        let boot = Int(model.environment.kubernetes.reboot.quantile(0.5) / 1e6)
        let duration: [String] = event.comeback.map { ["for=\(max(1, ($0 - start.likely - boot) / 1000))s"] } ?? []
        return [name + (event.worker.map { ["node=\($0)"] } ?? []) + duration, name + duration]
    }

    private func question(isOnKubernetes: Bool) -> [String]? {
        guard let fault = masterFaults.first ?? faults.first, trouble == nil, !periods.isEmpty,
            obstacle != .staleReplica, obstacle != .replicaDown, obstacle != .lostQuorum || faults.count > 1,
            fault.outage.role != nil,
            faults.allSatisfy({ $0.isRepeat(of: fault) })
        else { return nil }
        let role: String = masterFaults.isEmpty ? "replica" : "master"
        let count: [String] = faults.count > 1 ? ["count=\(faults.count)"] : []
        let absence: Int? = fault.outage.comeback.map { max(1, ($0.time - fault.origin.likely + 500) / 1000) }
        let duration: [String] = absence.map { ["for=\($0)s"] } ?? []
        // The kubelet decides when a container restarts.
        let restart: [String] = count + (isOnKubernetes ? [] : duration)
        switch fault.cause {
        // The logs don't show what made the probe fail.
        case _ where fault.endsProcess && fault.event?.kind.isFailedProbe == true: return nil
        case _ where fault.outage.has(.newID): return masterFaults.isEmpty ? nil : ["lose-volume"] + restart
        case .manualFailover: return fault.outage[.command]?.kind == .manualAccepted ? ["manual-failover"] : nil
        case .slowDisk: return ["disk-stall"] + duration
        case .hang: return ["freeze-\(role)"] + count + duration
        case .shutdown where isOnKubernetes: return ["delete-\(role)"] + count
        case .shutdown: return masterFaults.isEmpty ? nil : ["stop-master"] + restart
        case .crash, .killed: return fault.wasSilent ? nil : ["kill-\(role)"] + restart
        default: return nil
        }
    }
}

extension LoggedFault {
    /// Whether it is the same fault on another server, within a second.
    fileprivate func isRepeat(of other: LoggedFault) -> Bool {
        cause == other.cause && outage.role == other.outage.role && abs(origin.likely - other.origin.likely) <= 1000
    }
}
