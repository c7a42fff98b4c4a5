package import InputFields
import Kubernetes
package import ModelFile
import Scenarios
import Survival
import SystemModel

/// The findings about a model that need no simulation.
extension LoadedModel {
    /// The reader's own findings and those of `FindingList`, worst first.
    package var findings: [Finding] {
        let configured = ConfiguredCluster(model: model, given: givenDirectives)
        let state = ClusterState(model)
        var groups = [readersFindings]
        switch model.deployment {
        case .processes:
            groups += FindingList.ofHosts(state)
            groups += FindingList.ofStorage(configured)
        case .kubernetes(let deployment):
            let sets = deployment.roster.sets.indices.map { ServerSet(model: model, deployment: deployment, index: $0) }
            groups += sets.flatMap(FindingList.ofFiles) + FindingList.ofRestarts(runtimeChanges)
            groups += Self.ofPlacement(PossiblePlacements(model: model, deployment: deployment))
            groups += FindingList.ofVolumes(ClusterVolumes(deployment: deployment, data: sets.map(\.data)))
            groups += FindingList.ofStorage(configured)
            groups += sets.flatMap(FindingList.ofServers)
        }
        groups += FindingList.ofCluster(configured) + FindingList.ofVerdicts(state)
        return Array(groups.joined()).worstFirst
    }

    /// If the placement is known, other possible placements get at most one note.
    private static func ofPlacement(_ placements: PossiblePlacements) -> [[Finding]] {
        // It is unknown which server runs in which pod, and none of them serves.
        if placements.model.evidence.hasStaleAddresses { return FindingList.ofPlacementRules(placements) }
        let possible = FindingList.ofPossiblePlacement(placements)
        let rules = FindingList.ofPlacementRules(placements)
        guard let present = placements.present else { return possible + rules }
        let note: [Finding] = possible.joined().prefix(1).map(\.ifRecreated)
        return FindingList.ofPresentPlacement(present) + [note] + rules
    }

    /// The problems of this configuration that `plain` does not have. They are matched by their advice, because their
    /// figures may differ. The placement of pods is not checked.
    package func newProblems(since plain: LoadedModel) -> [Finding] {
        let known = plain.problemsOfConfiguration.map(\.advice)
        return problemsOfConfiguration.filter { !known.contains($0.advice) }
    }

    private var problemsOfConfiguration: [Finding] {
        let configured = ConfiguredCluster(model: model, given: givenDirectives)
        return (FindingList.ofStorage(configured) + FindingList.ofCluster(configured)).joined()
            .filter { $0.severity == .problem }
    }

    /// The full report of `check`, after reading every scenario file.
    package func checkReport() -> CheckReport {
        let scenarios = scenarioListing()
        return CheckReport(
            model: model.name, understood: understood, assumed: assumed, guessed: guessed, ignored: ignored,
            findings: findings, scenarios: scenarios.summaries, scenarioErrors: scenarios.errors)
    }
}

extension Finding {
    /// This finding as a note, for pods whose current placement is known.
    fileprivate var ifRecreated: Finding {
        var finding = self
        finding.severity = .note
        finding.sentence = "if the pods are ever recreated, \(sentence)"
        return finding
    }
}
