import FoundationEssentials
import JSON
package import LiveCluster
import SystemModel

/// The Kubernetes objects around the servers, as kubectl lists them. Secrets are never requested.
package struct KubernetesObjects: Sendable {
    /// The folder of a model's manifests.
    static let folder = "kubernetes"
    static let fileName = "kubernetes/objects.json"
    /// The file for CLUSTER NODES, next to the pods that it describes.
    static let listingName = "kubernetes/nodes.txt"

    private let items: [JSONObject]
    /// The names of the pods that the selector matches.
    private let selected: Set<String>
    /// One message for each kind that kubectl failed to list.
    package let problems: [String]

    /// The kinds to list in the servers' namespace. packaging/watch/kubernetes.yaml must grant `list` on them.
    static let namespacedKinds = [
        "pods", "persistentvolumeclaims", "services", "statefulsets.apps", "deployments.apps", "replicasets.apps",
        "poddisruptionbudgets.policy",
    ]
    /// Fewer users may list these kinds, and models work without them.
    static let clusterKinds = ["nodes", "namespaces", "persistentvolumes", "storageclasses.storage.k8s.io"]
    /// The second kind exists only if its controller is installed.
    static let autoscalerKinds = ["horizontalpodautoscalers.autoscaling", "verticalpodautoscalers.autoscaling.k8s.io"]
    private static let timeout = Duration.seconds(60)

    /// - Parameters:
    ///   - selector: the label selector of the servers' pods; nil selects all.
    ///   - options: further options for kubectl.
    ///   - namespace: the pods' namespace; nil uses kubectl's default.
    /// - Throws: LiveClusterError with kubectl's message if it fails or finds no such pod.
    package static func read(
        selector: String?, namespace: String?, kubectl: String = "kubectl", options common: [String] = []
    ) throws(LiveClusterError) -> KubernetesObjects {
        let namespaceOption = namespace.map { ["--namespace", $0] } ?? []
        func list(_ kinds: [String], _ options: [String]) throws(Kubectl.Failure) -> [JSONObject] {
            let command = [kubectl, "get", kinds.joined(separator: ","), "--output", "json"] + options + common
            let answer = try Kubectl.answer(command, timeout: timeout)
            let object: JSONObject? = try? JSONValue(parsing: ArraySlice(answer)).fields
            guard let items = object?["items"]?.objects else {
                throw Kubectl.Failure(phrase: "its output is not a list of objects")
            }
            return items
        }
        let selectorOption: [String] = selector.map { ["--selector", $0] } ?? []
        let servers: [JSONObject]
        do { servers = try list(["pods"], namespaceOption + selectorOption) } catch {
            throw .noAnswer(["\(error)"])
        }
        guard !servers.isEmpty else {
            let scope: String = selector.map { "for the selector \($0)" } ?? "in this namespace; choose another with -n"
            throw .noAnswer(["kubectl lists no pods \(scope)"])
        }
        var items: [JSONObject] = []
        var problems: [String] = []
        func add(_ kinds: [String], _ options: [String]) {
            do throws(Kubectl.Failure) { items += try list(kinds, options) } catch {
                // One forbidden kind fails the whole request, so try each kind on its own.
                guard kinds.count == 1 else { return kinds.forEach { add([$0], options) } }
                problems.append("\(error); the model will not include \(kinds[0].prefix { $0 != "." })")
            }
        }
        add(namespacedKinds, namespaceOption)
        // ConfigMaps are often forbidden, because they may hold passwords. CONFIG GET also gives the configuration.
        add(["configmaps"], namespaceOption)
        // Only the failback job is listed, because other CronJobs may hold secrets. Without permission to list it, the
        // forecast is merely more cautious.
        let component = "app.kubernetes.io/component=\(FailbackJob.component)"
        items += (try? list(["cronjobs.batch"], namespaceOption + ["--selector", component])) ?? []
        items += (try? list(["networkpolicies.networking.k8s.io"], namespaceOption)) ?? [unlisted("networkpolicies")]
        for kind in autoscalerKinds {
            do throws(Kubectl.Failure) { items += try list([kind], namespaceOption) } catch {
                if error.phrase.lowercased().contains("forbidden") { items.append(unlisted(kind)) }
            }
        }
        add(clusterKinds, [])
        return KubernetesObjects(items, selected: Set(servers.map(\.name)), problems: problems)
    }

    /// Tells the model that the namespace may have objects of a kind. `kubectl rehearse` writes the same object.
    private static func unlisted(_ kind: String) -> JSONObject {
        let metadata = JSONValue(fields: ["name": .text(String(kind.prefix { $0 != "." }))])
        return ["apiVersion": .text("kubectl.rehearse/v1"), "kind": .text("UnlistedObjects"), "metadata": metadata]
    }

    init(_ items: [JSONObject], selected: Set<String>, problems: [String] = []) {
        self.items = items
        self.selected = selected
        self.problems = problems
    }

    private var pods: [JSONObject] { items.filter { $0.kind == "Pod" } }

    /// The same objects, with the pods of these names as the servers.
    package func selecting(_ isServer: (String) -> Bool) -> KubernetesObjects {
        KubernetesObjects(items, selected: Set(pods.map(\.name).filter(isServer)), problems: problems)
    }

    package var selectedPods: [PodObservation] {
        pods.filter { selected.contains($0.name) }.map { pod in
            PodObservation(
                name: pod.name, worker: pod.object("spec")["nodeName"]?.string,
                phase: pod.object("status").string("phase"), addresses: Array(pod.addresses))
        }
    }

    /// A selector for the selected pods and their replacements.
    package var commonLabels: String {
        let labels: [Set<String>] = pods.filter { selected.contains($0.name) }.map { pod in
            let all: [String: String] = pod.object("metadata", "labels").compactMapValues(\.string)
            // An upgrade changes these.
            let endings: [String] = ["-hash", "chart", "version", "revision"]
            return Set(
                all.filter { label in !endings.contains { label.key.hasSuffix($0) } }.map { "\($0.key)=\($0.value)" })
        }
        return labels.reduce(labels.first ?? []) { $0.intersection($1) }.sorted().joined(separator: ",")
    }

    /// A List in which to look for the servers. It may have passwords, so it must not be saved.
    package func listText(ofSelectedOnly: Bool) -> String {
        if ofSelectedOnly, let text = text(members: [], password: nil) { return text }
        return Self.listText(of: items)
    }

    static func listText(of items: [JSONObject]) -> String {
        let list: JSONObject = ["apiVersion": .text("v1"), "kind": .text("List"), "items": JSONValue(objects: items)]
        return JSONWriter.text(of: JSONValue(fields: list))
    }

    /// The addresses of all pods.
    var addresses: Set<String> { Set(pods.flatMap(\.addresses)) }

    /// The worker of each pod, by the pod's address.
    var workers: [String: String] {
        var workers: [String: String] = [:]
        for pod in pods {
            let worker = pod.object("spec").string("nodeName")
            guard !worker.isEmpty else { continue }
            for address in pod.addresses where workers[address] == nil { workers[address] = worker }
        }
        return workers
    }

    /// The objects as a file of a model: a List, as `kubectl get -o json` prints it. Nil if no StatefulSet or
    /// Deployment recreates the servers' pods.
    ///
    /// - Parameters:
    ///   - members: the servers' IP addresses. Their pods count even if the selector misses them.
    ///   - password: the servers' password, which is removed from the text.
    func text(members: Set<String>, password: String?) -> String? {
        let selectedAddresses = pods.filter { selected.contains($0.name) }.flatMap(\.addresses)
        let unselectedAddresses = members.subtracting(selectedAddresses)
        let unselectedPods = pods.filter { $0.addresses.contains(where: unselectedAddresses.contains) }.map(\.name)
        let filter = ObjectFilter(items, serverPods: selected.union(unselectedPods))
        guard filter.hasController else { return nil }
        return Self.listText(of: filter.objects(without: password))
    }
}
