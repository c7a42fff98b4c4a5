import Assessment
import FixChoice
import LogIncidents
import LogLines
import ModelFile
import Requests
import Results
import Statistics
import Survival
import SystemModel

extension LogSummary {
    /// Asks `what-if` about the incident's fault, and adds its forecast, diagnosis and best fix.
    mutating func advise(on incident: Incident, _ loaded: LoadedModel, _ options: StudyOptions) {
        guard !SampleSize(loaded.model).isHuge else { return }
        var usual: StudyOptions = options
        usual.requestedRuns = nil
        usual.showsProgress = false
        let asked = AskedCluster(loaded, usual)
        let assessment: Assessment = asked.assessment(of: loaded)
        for words in incident.events(isOnKubernetes: loaded.model.kubernetes != nil) {
            guard let question = try? WhatIfQuestion.parse(words, about: loaded),
                let judged = try? WhatIfSide(loaded, question).firstEvent(in: assessment)
            else { continue }
            event = words.joined(separator: " ")
            forecast = (judged.result.downtime.p50.value / 1e6).finite(decimals: 0)
            diagnosis = Diagnosis(judged.diagnosis, judged.state.model)
            fix = try? ChosenFix(for: judged, in: QuestionLab(asked, question, unfixed: assessment))?.result
            return
        }
    }
}

extension Incident {
    /// The questions of `what-if` that repeat the fault, the closest first.
    fileprivate func events(isOnKubernetes: Bool) -> [[String]] {
        guard let fault = masterFaults.first, obstacle != .staleReplica else { return [] }
        if obstacle == .replicaDown { return [["kill-shard"]] }
        // The logs don't show what made the probe fail, so the fix for a deletion may not help.
        if fault.cause == .shutdown, fault.event?.kind == .livenessProbe { return [] }
        let count: [String] = masterFaults.count > 1 ? ["count=\(masterFaults.count)"] : []
        let absence: String? = fault.outage.comeback.map { "\(max(1, ($0.time - fault.start.likely + 500) / 1000))s" }
        let duration: [String] = absence.map { ["for=\($0)"] } ?? []
        let freeze: [String] = ["freeze-master"] + count
        switch fault.cause {
        case .manualFailover: return [["manual-failover"]]
        case .slowDisk: return [["disk-stall"] + duration, freeze]
        case .hang, .hangOrCut, .cut: return [freeze + duration, freeze]
        case .shutdown where isOnKubernetes, .processEnded where isOnKubernetes && fault.outage.has(.moved):
            return [["delete-master"] + count]
        case .shutdown, .crash, .killed, .processEnded:
            // Without Kubernetes, a server that `kill-master` hits stays away.
            return obstacle == .backInTime && !isOnKubernetes ? [] : [["kill-master"] + count]
        default: return [freeze]
        }
    }
}
