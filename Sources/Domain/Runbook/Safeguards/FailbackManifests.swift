import Kubernetes
package import SystemModel

/// The CronJob that runs `FailbackScript`, and the rights that it needs: to list the namespace's pods, and to get
/// nodes.
///
/// After failovers, the job spreads the masters over workers and zones again. Its init container writes each pod's
/// worker and zone into the "places" file, from which the main container chooses the replicas to promote.
package struct FailbackManifests {
    private let model: SystemModel
    private let deployment: KubernetesDeployment

    private static let curlImage = "docker.io/curlimages/curl:8.11.1"
    private static let placesFile = "/failback/places"

    package init(_ model: SystemModel, _ deployment: KubernetesDeployment) {
        self.model = model
        self.deployment = deployment
    }

    var name: String { deployment.failbackName }

    private var namespace: String { deployment.roster.namespace }
    private var mesh: FailbackMesh { FailbackMesh(model) }
    private var login: ServerLogin { deployment.login }

    /// Steps for the user, if the manifests don't let another pod log in.
    package var manualSteps: [Step] {
        let password =
            "create Secret \(name) in namespace \(namespace), with the servers' password under the key password"
        let certificates = "mount the TLS certificates in CronJob \(name), at the paths in its FAILBACK_CLI_OPTIONS"
        let mayNeedPassword =
            login.password == nil && !login.client.lacksPassword && !model.evidence.unreadConfiguration.isEmpty
        let passwordNote = "if the servers have a password, set REDISCLI_AUTH in CronJob \(name) from a Secret"
        var steps: [Step] = []
        if login.client.lacksPassword { steps.append(.manual(password)) }
        if mayNeedPassword { steps.append(.note(passwordNote)) }
        if login.client.lacksCertificates { steps.append(.manual(certificates)) }
        if !model.evidence.workers.isKnown, !login.client.isOnOpenShift {
            steps.append(.note("on OpenShift, delete runAsUser, runAsGroup and fsGroup from CronJob \(name)"))
        }
        return steps
    }

    package var objects: [Fragment] {
        let account = object("v1", "ServiceAccount", [.init("automountServiceAccountToken", .plain("false"))])
        return [account] + role("Role", verb: "list", resource: "pods")
            + role("ClusterRole", verb: "get", resource: "nodes") + networkPolicies + [cronJob]
    }

    /// A policy isolates the pods that it selects, so the servers get one only if they are isolated already.
    private var networkPolicies: [Fragment] {
        let job: Fragment = ["matchLabels": ["app.kubernetes.io/name": .string(name)]]
        let rule: Fragment = ["from": [["podSelector": job]], "ports": [["port": .plain("\(RedisCLI(model).port())")]]]
        func policy(_ suffix: String, _ spec: Fragment) -> Fragment {
            [
                "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
                "metadata": ["name": .string("\(name)-\(suffix)"), "namespace": .string(namespace)], "spec": spec,
            ]
        }
        let ingress: Fragment = [
            "podSelector": deployment.serverSelector.fragment, "policyTypes": ["Ingress"], "ingress": [rule],
        ]
        // The API server's address and port differ between clusters.
        let egress: Fragment = [
            "podSelector": job, "policyTypes": ["Egress"],
            "egress": [["ports": [["protocol": "TCP"], ["protocol": "UDP", "port": 53]]]],
        ]
        var policies: [Fragment] = []
        if login.client.needsIngressRule { policies.append(policy("ingress", ingress)) }
        if login.client.needsEgressRule { policies.append(policy("egress", egress)) }
        return policies
    }

    /// Cluster-scoped objects have the namespace in their name.
    private func objectName(_ kind: String) -> String { kind.hasPrefix("Cluster") ? "\(namespace)-\(name)" : name }

    private func object(_ version: String, _ kind: String, _ entries: [Fragment.Entry]) -> Fragment {
        let namespaceEntry: [Fragment.Entry] = kind.hasPrefix("Cluster") ? [] : [.init("namespace", .string(namespace))]
        let labels: Fragment = ["app.kubernetes.io/component": .string(FailbackJob.component)]
        let metadata = Fragment.map(
            [.init("name", .string(objectName(kind)))] + namespaceEntry + [.init("labels", labels)])
        return .map(
            [.init("apiVersion", .string(version)), .init("kind", .string(kind)), .init("metadata", metadata)] + entries
        )
    }

    /// A Role or ClusterRole, and its binding to the job's service account.
    private func role(_ kind: String, verb: String, resource: String) -> [Fragment] {
        let group = "rbac.authorization.k8s.io"
        let rule: Fragment = ["apiGroups": [""], "resources": [.string(resource)], "verbs": [.string(verb)]]
        let reference: Fragment = [
            "apiGroup": .string(group), "kind": .string(kind), "name": .string(objectName(kind)),
        ]
        let subject: Fragment = ["kind": "ServiceAccount", "name": .string(name), "namespace": .string(namespace)]
        return [
            object("\(group)/v1", kind, [.init("rules", [rule])]),
            object("\(group)/v1", "\(kind)Binding", [.init("roleRef", reference), .init("subjects", [subject])]),
        ]
    }

    package var cronJob: Fragment {
        // The servers' selector, Services and PodDisruptionBudget must not match the job's pods.
        let template: Fragment = ["metadata": mesh.metadata(name: name), "spec": pod]
        let nanosecondsPerMinute: Int64 = 60_000_000_000
        let intervalMinutes = FailbackJob.advised.interval / nanosecondsPerMinute
        let spec: Fragment = [
            "schedule": .string("*/\(intervalMinutes) * * * *"),
            "suspend": .plain("false"), "concurrencyPolicy": "Forbid", "startingDeadlineSeconds": 300,
            // The deadline ends a job a minute before the next is due. Under Forbid, a hung job would block later ones.
            "jobTemplate": ["spec": ["backoffLimit": 0, "activeDeadlineSeconds": 540, "template": template]],
        ]
        // CronJobs left beta in the same release as PodDisruptionBudgets.
        return object(deployment.budgetVersion.replacing("policy", with: "batch"), "CronJob", [.init("spec", spec)])
    }

    private var pod: Fragment {
        let predatesKubernetes121 = deployment.budgetVersion.hasSuffix("beta1")
        var security: [Fragment.Entry] = []
        // OpenShift assigns these IDs itself.
        if !login.client.isOnOpenShift {
            let nobody: Fragment = 65534
            security += ["runAsUser", "runAsGroup", "fsGroup"].map { Fragment.Entry($0, nobody) }
        }
        var volumes: [Fragment] = [["name": "failback", "emptyDir": [:]]]
        if !predatesKubernetes121 {
            security += [.init("runAsNonRoot", .plain("true")), .init("seccompProfile", ["type": "RuntimeDefault"])]
            volumes.append(tokenVolume)
        }
        let entries: [Fragment.Entry] = [
            .init("serviceAccountName", .string(name)), .init("restartPolicy", "Never"),
            .init("automountServiceAccountToken", .plain("\(predatesKubernetes121)")),
            .init("securityContext", .map(security)),
            .init("initContainers", [placesContainer(mountsToken: !predatesKubernetes121)]),
            .init("containers", .list([failbackContainer] + proxyStopper)),
            .init("volumes", .list(volumes + login.client.volumes)),
        ]
        return .map(entries + list("imagePullSecrets", login.client.imagePullSecrets))
    }

    /// Only the init container gets the service account's token. Releases before 1.21 may not support this volume.
    private var tokenVolume: Fragment {
        let sources: Fragment = [
            ["serviceAccountToken": ["path": "token", "expirationSeconds": 600]],
            ["configMap": ["name": "kube-root-ca.crt", "items": [["key": "ca.crt", "path": "ca.crt"]]]],
            ["downwardAPI": ["items": [["path": "namespace", "fieldRef": ["fieldPath": "metadata.namespace"]]]]],
        ]
        return ["name": "failback-token", "projected": ["sources": sources]]
    }

    private func placesContainer(mountsToken: Bool) -> Fragment {
        let mount: Fragment = ["name": "failback-token", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"]
        return container(
            "places", image: Self.curlImage, script: FailbackScript.places,
            env: [variable("FAILBACK_SELECTOR", deployment.serverSelector.option), variable("FAILBACK_NAME", name)],
            mounts: mountsToken ? [mount] : [])
    }

    private var failbackContainer: Fragment {
        let cli = RedisCLI(model)
        var env = [
            variable("FAILBACK_PORT", "\(cli.port())"),
            variable("FAILBACK_QUIET_SECONDS", "\(FailbackJob.advised.quietTime / 1_000_000_000)"),
            variable("FAILBACK_DRY_RUN", "false"),
            variable("FAILBACK_REASSIGN", "\(model.allowsReassignment)"),
            // The next run reads this from the status of the finished pod.
            variable("FAILBACK_STATE", "/dev/termination-log"),
        ]
        if !cli.accessOptions().isEmpty {
            env.append(variable("FAILBACK_CLI_OPTIONS", cli.accessOptions().joined(separator: " ")))
        }
        var preamble = mesh.hasProxy ? [FailbackMesh.exitTrap] : []
        if login.client.lacksPassword {
            env.append([
                "name": "REDISCLI_AUTH", "valueFrom": ["secretKeyRef": ["name": .string(name), "key": "password"]],
            ])
        } else if login.client.env.isEmpty, let line = cli.loginLine {
            preamble.append(line)
        }
        return container(
            "failback", image: Self.fullName(ofImage: deployment.containers[0].image),
            script: FailbackScript.lines(preamble: preamble),
            env: env + login.client.env, envFrom: login.client.envFrom, mounts: login.client.volumeMounts)
    }

    /// A container that stops the service mesh's sidecar, so that the job can finish. Empty without a sidecar.
    private var proxyStopper: [Fragment] {
        guard mesh.hasProxy else { return [] }
        return [container("stop-proxy", image: Self.curlImage, script: FailbackMesh.stopScript, env: [], mounts: [])]
    }

    /// CRI-O refuses a name without a registry.
    static func fullName(ofImage image: String) -> String {
        let parts = image.split(separator: "/")
        guard parts.count > 1 else { return "docker.io/library/\(image)" }
        let hasRegistry = parts[0] == "localhost" || parts[0].contains { ".:".contains($0) }
        return hasRegistry ? image : "docker.io/\(image)"
    }

    private func container(
        _ name: String, image: String, script: [String], env: [Fragment], envFrom: [Fragment] = [], mounts: [Fragment]
    ) -> Fragment {
        let security: Fragment = [
            "allowPrivilegeEscalation": .plain("false"), "readOnlyRootFilesystem": .plain("true"),
            "capabilities": ["drop": ["ALL"]],
        ]
        let head: [Fragment.Entry] = [
            .init("name", .string(name)), .init("image", .string(image)),
            .init("env", .list([variable("FAILBACK_PLACES", Self.placesFile)] + env)),
        ]
        let tail: [Fragment.Entry] = [
            .init("volumeMounts", .list([["name": "failback", "mountPath": "/failback"]] + mounts)),
            .init("securityContext", security),
            .init("resources", ["requests": ["cpu": "10m", "memory": "16Mi"], "limits": ["memory": "128Mi"]]),
            .init("command", ["sh", "-c", .script(script)]),
        ]
        return .map(head + list("envFrom", envFrom) + tail)
    }

    private func variable(_ name: String, _ value: String) -> Fragment {
        ["name": .string(name), "value": .string(value)]
    }

    /// The entry for a list; none if the list is empty.
    private func list(_ key: String, _ items: [Fragment]) -> [Fragment.Entry] {
        items.isEmpty ? [] : [.init(key, .list(items))]
    }
}
