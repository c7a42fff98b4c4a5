import Kubernetes
import Runbook
import SystemModel
import Wording

/// The commands that start the pods of dead workers elsewhere. A person runs them, because only a person can know that
/// a worker is off and not merely cut off.
struct WorkerRecovery {
    /// The servers whose worker is not Ready.
    private(set) var servers: [Int] = []
    /// The names of those workers.
    private(set) var names: [String] = []
    private(set) var steps: [Step] = []

    init(_ model: SystemModel, servers down: [Int]) {
        guard let deployment = model.kubernetes, let placement = deployment.placement else { return }
        let workers = deployment.objects.nodes.filter { node in
            !node.ready && down.contains { placement[$0] == node.name }
        }.map(\.name)
        let stranded = down.filter { placement[$0].map(workers.contains) ?? false }
        guard !stranded.isEmpty else { return }
        servers = stranded
        names = workers
        let pods = stranded.map { Phrase.shellQuoted(model.name(ofProcess: $0)) }.joined(separator: " ")
        var commands = [ServerShell(model).kubectl("delete pod", "\(pods) --force --grace-period=0")]
        var afterPodDeletion = deployment
        var afterNodeDeletion = deployment
        afterPodDeletion.reschedule(stranded)
        afterNodeDeletion.remove(workers: workers)
        func placesAll(_ changed: KubernetesDeployment) -> Bool {
            stranded.allSatisfy { changed.placement?[$0] != nil }
        }
        // A spread constraint counts a dead worker as empty until its Node is deleted.
        if !placesAll(afterPodDeletion), placesAll(afterNodeDeletion) {
            commands.insert("kubectl delete node \(workers.map(Phrase.shellQuoted).joined(separator: " "))", at: 0)
        }
        let extraStep = placesAll(afterNodeDeletion) ? "" : " add a worker that can take the pods and their volumes,"
        let text =
            "start \(Phrase.list(workers)) again; if you can't,\(extraStep) make sure that the power is off, and run"
        steps = [.manual(text, details: commands)]
    }
}
