import Kubernetes
import PodAnalysis
import SystemModel

/// The claims and volumes of a cluster's pods.
struct ClusterVolumes {
    let deployment: KubernetesDeployment
    /// The data volume of each set in the roster.
    let data: [DataVolume]

    var sets: [StatefulSet] { deployment.roster.sets }
    var objects: ClusterObjects { deployment.objects }
}
