import Kubernetes
import SavedText
import SystemModel

/// An item that a reader does not understand, before live evidence is considered.
struct UnreadInput {
    /// An observation that would show the item to be harmless.
    enum Proof { case replicasInSync, readyPods }

    let item: UnreadItem
    let object: String
    let proof: Proof?
}

extension Notes {
    /// Records something that reaches the servers and is not understood.
    mutating func doubt(
        _ id: String, _ clause: String, of object: String, at location: InputLocation,
        affecting scope: UnreadItem.Scope = .everything,
        settledBy proof: UnreadInput.Proof? = nil
    ) {
        let item = UnreadItem(
            id: YAMLNode.shortened(id.filter { !$0.isWhitespace && !":#\"'".contains($0) }),
            clause: PrintableText.line(of: clause), location: location.description, scope: scope)
        unread.append(UnreadInput(item: item, object: object, proof: proof))
    }
}

/// Weighs the readers' defects and doubts against the running cluster, and records the rest in the model.
struct InputAccount {
    private var proofs: Set<UnreadInput.Proof> = []
    private let location: InputLocation

    init(_ model: SystemModel, _ directory: ModelDirectory) {
        location = directory.location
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

    func close(_ model: inout SystemModel, _ notes: inout Notes) {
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
