package import InputFields
package import Kubernetes
package import Manifests
import SavedText
package import SystemModel

/// Deployment rollouts that hang: the new pod starts first and waits for a resource that the old pod still holds.
package struct DeploymentRollouts {
    /// Names of the Deployments.
    private var stuck: Set<String> = []

    package init(_ deployment: KubernetesDeployment, _ manifests: ManifestSet, _ notes: inout Notes) {
        for (set, files) in zip(deployment.roster.sets, deployment.files) {
            // On other storage the new pod starts with a new identity.
            guard set.controller == .deployment, files.identity == .volume,
                let source = manifests.source("Deployment", set.namespace, set.name),
                DeploymentStrategy(source.node["spec"], replicas: set.replicas).unavailable == 0
            else { continue }
            stuck.insert(set.name)
            let disk = deployment.hasDisks(set) ? ", and for its disk on another worker" : ""
            notes.findings.append(
                Finding(
                    .deploymentSurge, .problem, set.reference,
                    "its strategy is RollingUpdate, which starts the new pod first: the new pod waits for the lock on "
                        + "nodes.conf\(disk), and the old pod stays until the new one is Ready, so a rollout hangs",
                    advice: "write strategy: {type: Recreate}"))
        }
    }

    /// A rollout that hangs replaces no pod.
    package func apply(to roster: inout PodRoster) {
        roster.changeSets { set in
            if stuck.contains(set.name) { set.updateStrategy = .onDelete }
        }
    }
}
