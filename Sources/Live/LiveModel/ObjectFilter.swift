import JSON
import PodAnalysis
import RedisText

/// Reduces the objects of a namespace to the ones that the model reads, and to the fields in `KeptFields`.
struct ObjectFilter {
    private let items: [JSONObject]
    /// References to the servers' pods and workloads, and to the failback job.
    private let serverObjects: Set<String>

    private static let workloadKinds: Set<String> = ["StatefulSet", "Deployment", "ReplicaSet"]

    /// - Parameter serverPods: the names of the pods that run servers.
    init(_ items: [JSONObject], serverPods: Set<String>) {
        self.items = items
        let pods = items.filter { $0.kind == "Pod" }
        let workloads = items.filter { Self.workloadKinds.contains($0.kind) }
        // A pod's owners, with a ReplicaSet replaced by its Deployment. A pod without owners is matched by selector.
        func controllers(of pod: JSONObject) -> [String] {
            guard !pod.owners.isEmpty else { return workloads.filter { Self.selects($0, pod) }.map(\.reference) }
            return pod.owners.map { owner in
                workloads.first { $0.kind == "ReplicaSet" && $0.reference == owner }?.owners.first ?? owner
            }
        }
        let controlledPods = pods.map { (pod: $0, controllers: controllers(of: $0)) }
        var serverWorkloads = Set(controlledPods.filter { serverPods.contains($0.pod.name) }.flatMap(\.controllers))
        // A single-server workload has no pod while that pod is being replaced. It is recognised by the labels that the
        // other servers' workloads share.
        let sharedLabels = Self.sharedLabels(of: workloads.filter { serverWorkloads.contains($0.reference) })
        let workloadsWithPods = Set(controlledPods.flatMap(\.controllers))
        for workload in workloads where workload.kind != "ReplicaSet" {
            guard !workloadsWithPods.contains(workload.reference) else { continue }
            if Self.has(sharedLabels, workload.pod) { serverWorkloads.insert(workload.reference) }
        }
        let podsOfServers = controlledPods.filter { pod, controllers in
            serverPods.contains(pod.name) || controllers.contains(where: serverWorkloads.contains)
        }
        // The import lists no other CronJobs.
        let failbackJobs = items.filter { $0.kind == "CronJob" }
        serverObjects = serverWorkloads.union(podsOfServers.map(\.pod.reference) + failbackJobs.map(\.reference))
    }

    /// Whether a StatefulSet or a Deployment recreates the servers' pods.
    var hasController: Bool {
        items.contains { ["StatefulSet", "Deployment"].contains($0.kind) && serverObjects.contains($0.reference) }
    }

    /// - Parameter password: the password that the servers accept.
    ///
    /// - Returns: the filtered objects, without PersistentVolumes that are claimed from other namespaces.
    func objects(without password: String?) -> [JSONObject] {
        let namespace = items.first { $0.kind == "Pod" }?.object("metadata").string("namespace")
        let kept = items.compactMap { item -> JSONObject? in
            let claim = item.object("spec", "claimRef")
            if item.kind == "PersistentVolume", !claim.isEmpty, claim.string("namespace") != namespace { return nil }
            let isOfServers = serverObjects.contains(item.reference)
            let object = KeptFields.of(item.kind, isOfServers: isOfServers)?.filter(item)
            return isOfServers ? object : object.map { addingControllerHints(of: item, to: $0) }
        }
        var texts = ServerTexts(
            kept, isOfServers: { serverObjects.contains($0.reference) },
            passwords: [password].compactMap(\.self) + namedSecrets)
        return texts.cleaned()
    }

    /// The values under the names of secrets in any object, even one that is left out, such as an application's pod.
    private var namedSecrets: [String] {
        let variables = items.flatMap(\.containers).flatMap { $0.objects("env") }.map {
            (key: $0.string("name"), value: $0.string("value"))
        }
        let entries = items.filter { $0.kind == "ConfigMap" }.flatMap { $0.object("data").compactMapValues(\.string) }
        return (variables + entries).filter { SecretNames.holdsSecret($0.key, value: $0.value) }.map(\.value)
    }

    // MARK: Ownership

    /// Whether the object has all these labels. An empty set matches nothing.
    private static func has(_ labels: [String: String], _ object: JSONObject) -> Bool {
        let objectLabels = object.object("metadata", "labels")
        return !labels.isEmpty && labels.allSatisfy { objectLabels[$0.key]?.string == $0.value }
    }

    private static func selects(_ workload: JSONObject, _ pod: JSONObject) -> Bool {
        has(workload.object("spec", "selector", "matchLabels").compactMapValues(\.string), pod)
    }

    /// The labels that the pod templates of all these workloads have in common.
    private static func sharedLabels(of workloads: [JSONObject]) -> [String: String] {
        let labels = workloads.map { $0.pod.object("metadata", "labels").compactMapValues(\.string) }
        return (labels.first ?? [:]).filter { label in labels.allSatisfy { $0[label.key] == label.value } }
    }

    // MARK: Other workloads that act on the servers

    /// Adds the two things that the model looks for in other workloads: an operator's image, and the cluster command
    /// that a container repeats.
    private func addingControllerHints(of item: JSONObject, to filtered: JSONObject) -> JSONObject {
        guard ["Pod", "StatefulSet", "Deployment"].contains(item.kind) else { return filtered }
        let containers = item.pod.object("spec").objects("containers")
        let containerHints = containers.map { controllerHints(of: $0, in: item) }
        guard containerHints.contains(where: { !$0.isEmpty }) else { return filtered }
        var object = filtered
        var spec = filtered.object("spec")
        if item.kind == "Pod" {
            let withHints: [JSONObject] = zip(spec.objects("containers"), containerHints).map { container, hints in
                container.merging(hints) { _, new in new }
            }
            spec["containers"] = JSONValue(objects: withHints)
        } else {
            // `KeptFields` has dropped this workload's pod template, so build a minimal one.
            let namedHints = zip(containers, containerHints).map { container, hints in
                hints.merging(["name": .text(container.string("name"))]) { _, new in new }
            }
            let podSpec: JSONValue = JSONValue(fields: ["containers": JSONValue(objects: namedHints)])
            spec["template"] = JSONValue(fields: ["spec": podSpec])
        }
        object["spec"] = JSONValue(fields: spec)
        return object
    }

    /// The fields that show that a container manages the cluster. Its real script may hold secrets, so a minimal loop
    /// with the same CLUSTER subcommand replaces it.
    private func controllerHints(of container: JSONObject, in item: JSONObject) -> JSONObject {
        var hints: JSONObject = [:]
        let image = container.string("image")
        if image.split(separator: "/").last?.contains("-operator") == true { hints["image"] = .text(image) }
        guard item.kind != "Pod" else { return hints }
        let command = container.strings("command") + container.strings("args")
        let mountedMapNames = Set(item.pod.all("configMap").map { $0.string("name") })
        let mountedMaps = items.filter { $0.kind == "ConfigMap" && mountedMapNames.contains($0.name) }
        let mountedFiles = mountedMaps.flatMap { $0.object("data") }
        let filesInCommand = mountedFiles.filter { file in command.contains { $0.contains(file.key) } }
        let scripts = filesInCommand.compactMap { $0.value.string }
        if let subcommand = ImportedText.repeatedClusterCommand(in: command + scripts) {
            let loop: String = "while \(ImportedText.placeholder); do redis-cli cluster \(subcommand); done"
            hints["command"] = JSONValue(strings: ["sh", "-c", loop])
        }
        return hints
    }
}
