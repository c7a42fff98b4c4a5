import ClusterModel
import Kubernetes
import SystemModel

/// Why pods fit on no worker at the end of a run.
extension CauseReader {
    func pendingClause(_ pods: [Int], _ outcome: Outcome) -> String {
        let staysPending: String = "\(subject(pods, "stays", "stay")) Pending"
        guard let home = outcome.workers[pods[0]], let decision = decision(for: pods[0], in: outcome) else {
            return "\(staysPending): no worker can run it"
        }
        let until: String = outcome.drainedWorkers.contains(home) ? " until \(home) is uncordoned" : ""
        let reasons: [String] = reasons(in: decision, from: home, outcome)
        // With several pods, the first serves as the example.
        let example: String = pods.count == 1 ? "" : "for \(name(pods[0])), "
        guard !reasons.isEmpty else { return staysPending + until }
        return "\(staysPending)\(until): \(example)\(reasons.joined(separator: "; "))"
    }

    /// The scheduler's decision for a recreated pod, with the pods that still have a worker in place.
    func decision(for pod: Int, in outcome: Outcome) -> Decision? {
        guard let deployment = model.kubernetes else { return nil }
        var placement: [Placement] = outcome.workers.map { worker in worker.map { .node($0) } ?? .notCreated }
        // Claims that wait for their first consumer have their volumes since the pods first ran.
        let study = PlacementStudy(
            objects: deployment.placementStudy.settled(placement), roster: deployment.roster,
            version: deployment.version)
        for absence in outcome.absences
        where [.pending, .awaitsPredecessor, .workerLost, .cutOff].contains(absence.reason) {
            placement[absence.server] = .notCreated
        }
        placement[pod] = .notCreated
        return study.recreate(pod: pod, given: placement, explainingAll: true)
    }

    /// The scheduler's reasons why no other worker can take a pod.
    private func reasons(in decision: Decision, from home: String, _ outcome: Outcome) -> [String] {
        var lackVolume: [String] = []
        var haveAnotherPod: [String] = []
        var unbalanced: [String] = []
        var full: [String] = []
        for verdict in decision.nodes
        where !verdict.feasible && !(outcome.lostWorkers + outcome.drainedWorkers).contains(verdict.node) {
            let failedFilters = verdict.filters.filter { !$0.passes }.map { $0.name.lowercased() }
            func fails(_ words: String...) -> Bool {
                failedFilters.contains { name in words.contains(where: name.contains) }
            }
            if fails("taint", "unschedulable") { continue }
            if fails("volume") {
                lackVolume.append(verdict.node)
            } else if fails("spread") {
                unbalanced.append(verdict.node)
            } else if fails("podaffinity") {
                haveAnotherPod.append(verdict.node)
            } else if fails("fit", "resources", "ports") {
                full.append(verdict.node)
            }
        }
        var reasons: [String] = []
        if !lackVolume.isEmpty {
            // The volume is zonal if no worker of the pod's own zone is ruled out by it.
            var place = home
            if let homeZone = zone(of: home), !lackVolume.contains(where: { zone(of: $0) == homeZone }) {
                place = homeZone
            }
            reasons.append("its volume is bound to \(place)")
        }
        if !haveAnotherPod.isEmpty {
            let verb = haveAnotherPod.count == 1 ? "already has a pod" : "already have a pod each"
            reasons.append("anti-affinity keeps it off \(names(ofWorkers: haveAnotherPod)), which \(verb)")
        }
        if !unbalanced.isEmpty { reasons.append("a spread constraint keeps it off \(names(ofWorkers: unbalanced))") }
        if !full.isEmpty {
            reasons.append("\(names(ofWorkers: full)) \(full.count == 1 ? "has" : "have") no room for it")
        }
        return reasons
    }

    private func zone(of worker: String) -> String? {
        model.kubernetes?.objects.nodes.first { $0.name == worker }?.zone
    }
}
