import InputFields
import Kubernetes
import Manifests
import PodAnalysis
import SystemModel

/// The pods of one StatefulSet or Deployment: where their files are, and how they are run, stopped and reached.
struct ServerSet {
    let model: SystemModel
    let deployment: KubernetesDeployment
    /// The set's index in the roster.
    let index: Int
    let data: DataVolume

    init(model: SystemModel, deployment: KubernetesDeployment, index: Int) {
        self.model = model
        self.deployment = deployment
        self.index = index
        data = DataVolume(of: deployment.roster.sets[index], in: deployment, model.conf)
    }

    var set: StatefulSet { deployment.roster.sets[index] }
    var objects: ClusterObjects { deployment.objects }
    var container: Container { deployment.containers[index] }
    var stop: ContainerStop { deployment.stops[index] }
    var pod: Pod { self.set.pod(ordinal: 0, version: deployment.version) }

    /// Findings about the whole cluster come from the first set only, so that they are not repeated.
    var reportsClusterFindings: Bool { index == 0 }

    /// As findings name it: `statefulset/redis`.
    var object: String { self.set.reference }

    /// The PDBs that cover its pods.
    var budgets: [PodDisruptionBudget] {
        let pod = self.pod
        return objects.podDisruptionBudgets.filter { budget in
            budget.namespace == self.set.namespace && budget.selector?.matches(pod.labels) ?? false
        }
    }

    /// A note on how servers are run that applies to nearly every cluster.
    func note(_ rule: Rule, _ sentence: String, advice: String) -> Finding {
        Finding(rule, .note, object, sentence, advice: advice, isCommon: true)
    }
}
