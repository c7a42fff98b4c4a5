import InputFields
import Kubernetes
import Manifests
import ModelSources
import RedisText
import SavedText
import SystemModel

/// Checks the problems that the readers found in the files against the state of the running cluster.
///
/// A defect is a mistake that keeps the cluster from working, such as a closed port. An unread item is input that
/// Rehearse does not understand. The model records both, unless the running cluster shows that they do no harm.
struct InputAccount {
    private(set) var model: SystemModel
    private(set) var notes: Notes
    /// The observations which show that the cluster works.
    private var proofs: Set<UnreadInput.Proof> = []
    private let location: InputLocation

    /// - Parameter more: further defects and unread items to check.
    init(_ facts: ServerFactsReader, adding more: Notes = Notes()) {
        model = facts.model
        location = facts.directory.location
        notes = facts.notes
        notes += more
        // Both later steps need the proofs, and `recordDefects` may add unread items.
        findProofs(in: facts.directory)
        recordDefects()
        recordUnreadItems()
        let secrets = KnownSecrets(
            in: ListedObject.all(in: facts.directory.manifests),
            directives: facts.conf.others.map { ($0.name, $0.arguments) })
        secrets.scrub(&notes, &model.evidence)
    }

    private mutating func findProofs(in directory: ModelDirectory) {
        // Servers prove nothing about manifests that they don't run yet.
        guard !directory.overlay.replacements.contains(where: { $0.changesTemplate || $0.changesData }) else { return }
        let replicas = (model.shape.masters..<model.shape.nodes).map { model.servers[$0].health }
        if replicas.contains(Fact(.ready, .server)) { proofs.insert(.replicasInSync) }
        if case .kubernetes(let deployment) = model.deployment {
            let pods = deployment.objects.pods.filter(deployment.roster.owns)
            let liveWorkloads = ListedObject.all(in: directory.manifests).filter { $0.isLive && $0.key.isWorkload }
            let liveNames = liveWorkloads.map(\.key.name)
            let isRunning = deployment.roster.sets.allSatisfy { liveNames.contains($0.name) }
            if isRunning, !pods.isEmpty, pods.allSatisfy(\.ready) { proofs.insert(.readyPods) }
        }
    }

    /// A defect that the running cluster contradicts is downgraded to an unread item.
    private mutating func recordDefects() {
        // Objects that were not rendered may cure any defect.
        guard !notes.unread.contains(where: { $0.item.scope == .objects }) else { return }
        var confirmed: [Finding] = []
        for finding in notes.findings {
            guard let defect = finding.defect else { continue }
            guard isContradicted(defect) else {
                confirmed.append(finding)
                continue
            }
            // The servers may have been changed at run time, or have connections that are older than the change.
            notes.doubt(
                "running/\(finding.rule.id)", "the cluster runs, but by its files \(finding.sentence)",
                of: finding.object,
                at: location, affecting: defect == .refusedReplicas ? .restarts : .everything)
        }
        // The model has only one defect: the first in the order of the cases.
        model.defect = Defect.allCases.first { defect in confirmed.contains { $0.defect == defect } }
        model.evidence.remedy = confirmed.first { $0.defect == model.defect }?.advice
    }

    private mutating func recordUnreadItems() {
        var seen = Set<[String]>()
        for input in notes.unread {
            if let proof = input.proof, proofs.contains(proof) { continue }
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
            case .objects, .everything: "every event"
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
