import InputFields
import Kubernetes
import Manifests
import ModelSources
import SavedText
import SystemModel

/// Weighs the readers' defects and doubts against the running cluster, and records the rest in the model.
struct InputAccount {
    private(set) var model: SystemModel
    private(set) var notes: Notes
    private var proofs: Set<UnreadInput.Proof> = []
    private let location: InputLocation

    /// - Parameter more: further defects and doubts to weigh.
    init(_ facts: ServerFactsReader, adding more: Notes = Notes()) {
        model = facts.model
        location = facts.directory.location
        notes = facts.notes
        notes += more
        findProofs(in: facts.directory)
        weigh()
    }

    private mutating func findProofs(in directory: ModelDirectory) {
        // Servers prove nothing about manifests that they don't run yet.
        guard !directory.overlay.replacements.contains(where: { $0.changesTemplate || $0.changesData }) else { return }
        let replicas = (model.shape.masters..<model.shape.nodes).map { model.servers[$0].health }
        if replicas.contains(Fact(.ready, .server)) { proofs.insert(.replicasInSync) }
        if case .kubernetes(let deployment) = model.deployment {
            let pods = deployment.objects.pods.filter(deployment.roster.owns)
            let live = ListedObject.all(in: directory.manifests).filter { $0.isLive && $0.key.isWorkload }.map(
                \.key.name)
            let isRunning = deployment.roster.sets.allSatisfy { live.contains($0.name) }
            if isRunning, !pods.isEmpty, pods.allSatisfy(\.ready) { proofs.insert(.readyPods) }
        }
    }

    private mutating func weigh() {
        var standing: [Finding] = []
        for finding in notes.findings {
            guard let defect = finding.defect else { continue }
            guard isContradicted(defect) else {
                standing.append(finding)
                continue
            }
            // The servers may have been changed at run time, or have connections that are older than the change.
            notes.doubt(
                "running/\(finding.rule.id)", "the cluster runs, but by its files \(finding.sentence)",
                of: finding.object,
                at: location, affecting: defect == .refusedReplicas ? .restarts : .everything)
        }
        model.defect = Defect.allCases.first { defect in
            model.defect == defect || standing.contains { $0.defect == defect }
        }
        model.evidence.remedy = standing.first { $0.defect == model.defect }?.advice
        var seen = Set<[String]>()
        for input in notes.unread where input.proof.map(proofs.contains) != true {
            guard seen.insert([input.item.id, input.item.clause]).inserted else { continue }
            model.evidence.unread.append(input.item)
            notes.findings.append(notUnderstood(input))
        }
    }

    private func isContradicted(_ defect: Defect) -> Bool {
        switch defect {
        case .refusedReplicas, .closedPort, .refusedConfiguration: proofs.contains(.replicasInSync)
        case .failingProbe, .neverReady: proofs.contains(.readyPods)
        case .noStart: !proofs.isEmpty
        case .noCreation, .daemon, .oneAddress, .unreachableAddress, .oneDirectory, .loopback, .protectedMode: false
        }
    }

    private func notUnderstood(_ input: UnreadInput) -> Finding {
        let events =
            switch input.item.scope {
            case .everything: "every event"
            case .restarts: "each event that restarts a server"
            case .upgrades: "an upgrade of the workers"
            case .stops: "each event that stops a pod"
            }
        return Finding(
            .notUnderstood, .note, input.object, "\(input.item.clause), so \(events) is undecided",
            advice: "see \(input.item.location); "
                + "if it is harmless, write \"vouch \(input.item.id): REASON\" in the policy file",
            isFundamental: true)
    }
}
