import Kubernetes
import Manifests
import RedisClient
import Rollouts
import SystemModel

/// The workloads, pods and workers of a plan. Commands run in the servers' containers, which have the password.
///
/// Call `read` first. Commands, addresses, `deletePod` and `claimWarnings` use the objects of the last reading.
final class KubernetesCluster: ServerConnection {
    let client: KubernetesClient
    private let plan: RolloutPlan
    private let target: KubernetesTarget
    /// The time limit of `redis-cli --cluster`, in seconds.
    private let patience: Double
    private var supportsResize: Bool = false
    /// From the last reading. The pods are keyed by server.
    private(set) var workloads: [Fragment] = []
    private var pods: [String: Fragment] = [:]
    private var sessions: [String: ExecSession] = [:]

    private static let parallelCalls = 8
    /// Each open session is a kubectl process and four files, of the 1,024 that a process may usually have.
    private static let maxSessions = 200

    init(_ plan: RolloutPlan, _ target: KubernetesTarget, _ client: KubernetesClient, patience: Double) {
        self.plan = plan
        self.target = target
        self.client = client
        self.patience = patience
    }

    /// Checks the permissions for the steps. Those for the changed objects are checked by a dry run. It also detects
    /// support for in-place resizing, so `read` reports `canResize` only after this call.
    func checkAccess() throws(CallFailure) {
        let steps = plan.steps
        for verb in ["create", "update", "patch"] { try client.require(verb, "configmaps") }
        if plan.unverifiable == nil { try client.require("create", "pods", subresource: "exec") }
        for (verb, resources) in neededPermissions.sorted(by: { $0.key < $1.key }) {
            for resource in resources.sorted() { try client.require(verb, resource) }
        }
        guard steps.contains(where: { if case .resize = $0 { true } else { false } }) else { return }
        let resources = try Fragment(json: client.run(["get", "--raw", "/api/v1"]))["resources"]?.items ?? []
        supportsResize = resources.contains { $0.text("name") == "pods/resize" }
        if supportsResize { try client.require("patch", "pods", subresource: "resize") }
    }

    /// The resources that the steps use, by verb.
    private var neededPermissions: [String: Set<String>] {
        var permissions: [String: Set<String>] = [:]
        func need(_ verb: String, _ resources: [String]) { permissions[verb, default: []].formUnion(resources) }
        for step in plan.steps {
            switch step {
            case .replacePods, .move: need("delete", ["pods"])
            case .cordon, .uncordon: need("patch", ["nodes"])
            case .pinConfiguration: need("delete", ["configmaps"])
            case .hold, .scale, .shrink: need("patch", plan.workloads)
            case .scaleResource(let resource, _): need("patch", [resource])
            default: break
            }
        }
        for set in plan.change?.recreated ?? [] {
            need("delete", [set, "secrets"])
            need("create", ["statefulsets", "secrets"])
            need("get", ["secrets"])
        }
        if plan.replacesClaims {
            need("delete", ["persistentvolumeclaims"])
            need("get", ["persistentvolumes"])
            need("patch", ["persistentvolumes"])
        }
        return permissions
    }

    // MARK: Reading

    /// Reads the workloads, the pods and optionally the workers. It sends no command to the servers.
    func read(withWorkers: Bool = false) throws(CallFailure) -> ObservedCluster {
        workloads = plan.workloads.isEmpty ? [] : try client.objects(["get", "--ignore-not-found"] + plan.workloads)
        let selectors = workloads.map { Self.labels($0[at: ["spec", "selector", "matchLabels"]]) }
        let sharedLabels = (selectors.first ?? [:]).filter { label in
            selectors.allSatisfy { $0[label.key] == label.value }
        }
        // The labels of a missing workload are unknown, and its pods may still run.
        let isWorkloadMissing = workloads.count < plan.workloads.count
        let selector = isWorkloadMissing ? [] : sharedLabels.map { "\($0.key)=\($0.value)" }.sorted()
        let all = try client.objects(["get", "pods", "--selector=\(selector.joined(separator: ","))"])
        let servers = plan.servers.map { server in
            let workload = workloads.first { $0.objectName.resource == server.workload }
            pods[server.name] = Self.pod(of: server, workload, among: all)
            let pod = pods[server.name].map { state(of: $0, server, workload) }
            return ObservedCluster.Server(name: server.name, pod: pod, reply: .failure(CallFailure("it was not asked")))
        }
        return ObservedCluster(
            servers: servers, workloads: workloads.map(Self.workload), workers: withWorkers ? try readWorkers() : [])
    }

    /// Judges the workers by the workloads of the last reading.
    func readWorkers() throws(CallFailure) -> [ObservedCluster.Worker] {
        let pool = WorkerPool(workloads: workloads)
        return try client.objects(["get", "nodes"]).map { Self.worker($0, in: pool) }
    }

    private static func labels(_ map: Fragment?) -> [String: String] {
        Dictionary((map?.entries ?? []).map { ($0.key, $0.value.text ?? "") }) { _, last in last }
    }

    private static func condition(_ type: String, of object: Fragment) -> Fragment? {
        object[at: ["status", "conditions"]]?.items?.first { $0.text("type") == type }
    }

    private static func pod(of server: RolloutPlan.Server, _ workload: Fragment?, among pods: [Fragment]) -> Fragment? {
        guard workload?.text("kind") == "Deployment" else {
            return pods.first { $0.text("metadata", "name") == server.name }
        }
        let deploymentPods = pods.filter { pod in
            let hash = pod.text("metadata", "labels", "pod-template-hash") ?? ""
            return pod.text("metadata", "generateName") == "\(server.name)-\(hash)-"
        }
        func creationTime(_ pod: Fragment) -> String { pod.text("metadata", "creationTimestamp") ?? "" }
        return deploymentPods.max { creationTime($0) < creationTime($1) }
    }

    private static func container(_ name: String?, in list: Fragment?) -> Fragment? {
        list?.items?.first { $0.text("name") == name }
    }

    private func state(of object: Fragment, _ server: RolloutPlan.Server, _ workload: Fragment?) -> ObservedCluster.Pod
    {
        let spec = Self.container(server.container, in: object[at: ["spec", "containers"]])
        let status = Self.container(server.container, in: object[at: ["status", "containerStatuses"]])
        func limit(_ container: Fragment?) -> Int64? {
            container?.text("resources", "limits", "memory").flatMap { try? ResourceQuantity(parsing: $0) }
                .map { Int64($0.units) }
        }
        var pod = ObservedCluster.Pod(worker: object.text("spec", "nodeName"))
        if let status {
            pod.isRunning = status[at: ["state", "running"]] != nil
        } else {
            pod.isRunning = object.text("status", "phase") == "Running"
        }
        pod.isReady = Self.condition("Ready", of: object)?.text("status") == "True"
        pod.isTerminating = object[at: ["metadata", "deletionTimestamp"]] != nil
        if workload?.text("kind") == "Deployment" {
            pod.isOutdated = workload?.text("status", "updatedReplicas") != workload?.text("status", "replicas")
        } else {
            let revision = object.text("metadata", "labels", "controller-revision-hash")
            pod.isOutdated = revision != workload?.text("status", "updateRevision")
        }
        pod.memoryLimit = (wanted: limit(spec), actual: limit(status))
        let policy = spec?["resizePolicy"]?.items?.first { $0.text("resourceName") == "memory" }
        pod.canResize =
            supportsResize && policy?.text("restartPolicy") != "RestartContainer"
            && Self.condition("PodResizePending", of: object) == nil
        return pod
    }

    private static func workload(_ object: Fragment) -> ObservedCluster.Workload {
        let strategy: Fragment = object[at: ["spec", "updateStrategy"]] ?? ["type": "RollingUpdate"]
        var workload = ObservedCluster.Workload(
            name: object.objectName.resource, replicas: object.replicas ?? 1,
            strategy: strategy.text("type") == "OnDelete" ? nil : strategy.json,
            isCurrent: object.text("metadata", "generation") == object.text("status", "observedGeneration"))
        workload.generation = object.text("metadata", "generation").flatMap { Int($0) } ?? 0
        return workload
    }

    static func worker(_ object: Fragment, in pool: WorkerPool) -> ObservedCluster.Worker {
        let labels = labels(object[at: ["metadata", "labels"]])
        var worker = ObservedCluster.Worker(
            name: object.text("metadata", "name") ?? "", zone: KubernetesNode.zoneKeys.compactMap { labels[$0] }.first,
            isCordoned: object.text("spec", "unschedulable") == "true",
            isReady: condition("Ready", of: object)?.text("status") == "True")
        worker.labels = labels
        pool.describe(object, in: &worker)
        return worker
    }

    // MARK: Commands

    private func containerName(of server: String) -> String {
        plan.servers.first { $0.name == server }?.container ?? ""
    }

    private func target(of server: String) -> KubernetesTarget {
        let container = Self.container(containerName(of: server), in: pods[server]?[at: ["spec", "containers"]])
        return target[image: container?.text("image") ?? ""]
    }

    /// The arguments of kubectl, up to the command in the container.
    private func exec(in server: String) throws(CallFailure) -> [String] {
        guard let pod = pods[server] else { throw CallFailure("its pod does not exist") }
        let name = pod.text("metadata", "name") ?? server
        let container = containerName(of: server)
        let state = Self.container(container, in: pod[at: ["status", "containerStatuses"]])?["state"]
        guard state?["running"] != nil else {
            let cause = state?.entries?.first?.value.text("reason") ?? pod.text("status", "phase") ?? "not running"
            throw CallFailure("its pod is \(cause) (see kubectl describe pod -n \(client.namespace) \(name))")
        }
        return ["exec", "--stdin", "pod/\(name)", "--container=\(container)", "--"]
    }

    /// Sends to `parallelCalls` servers before it waits for their replies. A session leaves the cache while it is in
    /// use and returns only after a success, so a late reply can't be taken for that of the next command.
    func send(_ commands: [[String]], to servers: [String]) -> [Result<[String], CallFailure>] {
        stride(from: 0, to: servers.count, by: Self.parallelCalls).flatMap { first in
            let calls = servers[first...].prefix(Self.parallelCalls).map { server in
                (server, Result { () throws(CallFailure) in try begin(commands, on: server) })
            }
            return calls.map { server, call in
                Result { () throws(CallFailure) in
                    let session = try call.get()
                    let replies = try replies(in: session, of: server)
                    if session.isReusable, sessions.count < Self.maxSessions { sessions[server] = session }
                    return replies
                }
            }
        }
    }

    private func replies(in session: ExecSession, of server: String) throws(CallFailure) -> [String] {
        do { return try session.replies() } catch {
            guard error.description.contains(/error dialing backend|error sending request/),
                let worker = pods[server]?.text("spec", "nodeName"), let pod = pods[server]?.text("metadata", "name")
            else { throw error }
            throw CallFailure(
                "its worker \(worker) can't be reached; bring it back, or make sure that it is off and run kubectl "
                    + "delete pod -n \(client.namespace) \(pod) --force")
        }
    }

    func query(_ commands: [ExactCommand], on server: String) throws(CallFailure) -> [ExactReply] {
        var command = target(of: server).client
        if command.contains(where: { $0.hasSuffix("| sed 1d") }) {
            // The login to Redis 4 is a pipeline that takes no arguments.
            command = command.map { $0.replacing("| sed 1d", with: "--csv | sed 1d") }
        } else {
            command.append("--csv")
        }
        let input = commands.map(\.line).joined()
        let call = client.start(try exec(in: server) + command, input: input, timeout: max(120, client.timeout))
        let lines = try call.secretOutput().utf8.split(separator: 0x0A, omittingEmptySubsequences: false).dropLast()
        guard lines.count == commands.count else {
            throw CallFailure("\(server) does not answer: \(call.complaint ?? "some replies are missing")")
        }
        return lines.map { ExactReply(csv: Substring($0)) }
    }

    /// Runs the part of the client's script that finds the password, and prints the result.
    func password(on server: String) throws(CallFailure) -> String? {
        let script = target(of: server).client.first { $0.contains("; exec ") } ?? ""
        let login = script.ranges(of: "; exec ").last.map { String(script[..<$0.lowerBound]) } ?? ":"
        let shell = ["sh", "-c", login + #"; printf %s "${REDISCLI_AUTH:-${VALKEYCLI_AUTH:-}}""#]
        guard try missingPrograms([], in: server).isEmpty else { return try setting("requirepass", of: server) }
        return try client.start(exec(in: server) + shell).secretOutput()
    }

    /// The named programs that the server's image lacks, or only `sh` if it has no shell.
    func missingPrograms(_ names: [String], in server: String) throws(CallFailure) -> [String] {
        let script = #"for name; do command -v "$name" >/dev/null || echo "$name"; done"#
        do {
            return try client.run(exec(in: server) + ["sh", "-c", script, "sh"] + names).split(separator: "\n")
                .map(String.init)
        } catch {
            guard error.description.contains(/executable file .*not found/) else { throw error }
            return ["sh"]
        }
    }

    private func begin(_ commands: [[String]], on server: String) throws(CallFailure) -> ExecSession {
        let cachedSession = sessions.removeValue(forKey: server)
        let arguments = try exec(in: server) + target(of: server).client
        let statuses = pods[server]?[at: ["status", "containerStatuses"]]
        let container = Self.container(containerName(of: server), in: statuses)?.text("containerID")
        if let cachedSession, cachedSession.container == container, cachedSession.send(commands) {
            return cachedSession
        }
        let session = ExecSession(client.start(arguments, input: nil), container: container)
        session.send(commands)
        return session
    }

    func address(of server: String) throws(CallFailure) -> ServerAddress {
        guard let ip = pods[server]?.text("status", "podIP") else { throw CallFailure("\(server) has no address") }
        return ServerAddress(host: ip, port: target.port)
    }

    func podAddresses(of server: String) -> [String] {
        guard let pod = pods[server], let first = pod.text("status", "podIP") else { return [] }
        let all: [Fragment] = pod[at: ["status", "podIPs"]]?.items ?? []
        return [first] + all.compactMap { $0.text("ip") }
    }

    func manage(_ arguments: [String], from server: String) throws(CallFailure) {
        var command = target(of: server).clusterManager + ["--cluster"] + arguments
        // A resharding flushes its progress after every ten keys. Streaming that through the kubelet and the API
        // server costs as much CPU as the move, so a shell collects it, if the image has one.
        if arguments.first == "reshard", (try? client.run(exec(in: server) + ["sh", "-c", ":"])) != nil {
            command = ["sh", "-c", #"text=$("$@"); status=$?; echo "$text"; exit $status"#, "sh"] + command
        }
        try client.start(exec(in: server) + command, timeout: patience).output()
    }

    // MARK: Changes

    /// Deletes the pod of the last `read` by its UID, so a retry can't delete its successor.
    func deletePod(of server: String) throws(CallFailure) {
        guard let pod = pods[server] else { throw CallFailure("the pod of \(server) does not exist") }
        try client.delete(pod, in: "pods")
    }

    func resize(_ server: String, request: String, limit: String) throws(CallFailure) {
        let resources: Fragment = ["requests": ["memory": .string(request)], "limits": ["memory": .string(limit)]]
        let patch: Fragment = [
            "spec": ["containers": [["name": .string(containerName(of: server)), "resources": resources]]]
        ]
        let pod = ObjectName(resource: "pod/\(pods[server]?.text("metadata", "name") ?? server)")
        do { try client.patch(pod, type: "strategic", patch.json, options: ["--subresource", "resize"]) } catch {
            // An old kubectl, a quota or the pod's QoS class rules it out. The controller then goes on without it.
            if error.description.contains(/(?i)invalid|forbidden|unknown flag/) { supportsResize = false }
            throw error
        }
    }

    /// - Parameter json: the update strategy; nil for OnDelete.
    func setStrategy(of workload: String, to json: String?) throws(CallFailure) {
        let strategy = json ?? #"{"type": "OnDelete", "rollingUpdate": null}"#
        try client.patch(ObjectName(resource: workload), #"{"spec": {"updateStrategy": \#(strategy)}}"#)
    }

    /// Sentences about the claims of the pods that the plan adds or removes.
    func claimWarnings() -> [String] {
        var sentences: [String] = []
        for workload in workloads {
            let name = workload.objectName.resource
            let shrinks = plan.steps.contains { if case .shrink(name, _) = $0 { true } else { false } }
            if shrinks, workload.text("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled") == "Delete" {
                sentences.append("Kubernetes deletes the claims of the removed pods (whenScaled: Delete).")
            }
            let templates = workload[at: ["spec", "volumeClaimTemplates"]]?.items ?? []
            let claims = plan.servers.filter { $0.isNew && $0.workload == name }.flatMap { server in
                templates.map { "pvc/\($0.text("metadata", "name") ?? "")-\(server.name)" }
            }
            // A plan does not need the permission to read claims, and refuses a new server that is not empty.
            guard !claims.isEmpty, let old = try? client.objects(["get", "--ignore-not-found"] + claims), !old.isEmpty
            else { continue }
            sentences.append(RolloutPlan.warning(aboutOldClaims: old.compactMap { $0.text("metadata", "name") }))
        }
        return sentences
    }

    /// Flux or Argo CD has written the workloads, and would take a change back while the rollout runs.
    func isSynced() throws(CallFailure) -> Bool {
        guard !plan.workloads.isEmpty else { return false }
        let objects = try client.objects(["get", "--ignore-not-found", "--show-managed-fields"] + plan.workloads)
        let keysAndManagers = objects.flatMap { object in
            ["labels", "annotations"].flatMap { Self.labels(object[at: ["metadata", $0]]).keys }
                + (object[at: ["metadata", "managedFields"]]?.items ?? []).compactMap { $0.text("manager") }
        }
        return keysAndManagers.contains { $0.hasSuffix(".toolkit.fluxcd.io/name") || $0.hasPrefix("argocd") }
    }
}
