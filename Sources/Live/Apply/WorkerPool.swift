import InputFields
import Kubernetes
import Manifests
import Rollouts
import SavedText
import SystemModel

/// Decides which Kubernetes nodes may run the servers. Control planes and other pools usually may not.
struct WorkerPool {
    private let specs: [PodSpec]

    init(workloads: [Fragment]) {
        var manifests = ManifestSet(notes: ManifestNotes(log: DiagnosticLog()))
        manifests.add(all: workloads.map { $0.node(at: .option("")) })
        specs = manifests.objects.statefulSets.map(\.template.spec)
    }

    /// Adds the size of a Node object to its worker, and whether the servers may run there.
    func describe(_ object: Fragment, in worker: inout ObservedCluster.Worker) {
        guard let node = ClaimCheck.decode([object]).nodes.first else {
            worker.admitsServers = false
            return
        }
        worker.allocatable = (node.allocatable.memoryBytes, node.allocatable.cpuMilli)
        worker.admitsServers = specs.contains(where: node.admits)
    }
}
