import Assessment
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
        let size = SampleSize(loaded.model)
        guard !size.isHuge else { return }
        for words in incident.events(isOnKubernetes: loaded.model.kubernetes != nil) {
            guard let question = try? WhatIfQuestion.parse(words, about: loaded),
                case .success(let simulation)? = WhatIfSide(loaded, question).simulations.first
            else { continue }
            let cluster = Assessment(ClusterState(loaded.model), options.effort(runs: size.runCount, isFixed: false))
            guard let (faults, assessment) = try? simulation.results(in: cluster), let result = faults.worst else {
                return
            }
            let input: ClusterInput = options.input
            let search = FixSearch(
                options: options, input: input, today: loaded, words: words,
                command: { CommandText.followUp("what-if", input.arguments + $0, input.overrides) })
            let explanation = Diagnosis(of: result, in: assessment.state)
            event = words.joined(separator: " ")
            forecast = (result.downtime.p50.value / 1e6).finite(decimals: 0)
            diagnosis = explanation
            fix = try? search.fix(for: result, explanation, in: assessment)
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
