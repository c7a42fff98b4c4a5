import Foundation
package import LiveCluster
import RedisCluster
import SystemModel

/// What kubectl lists of the cluster around the servers, as a file of a model. Secrets are not asked for, and what else
/// looks like one is replaced.
package struct KubernetesObjects: Sendable {
    /// Where a model has its manifests.
    static let folder = "kubernetes"
    static let fileName = "kubernetes/objects.json"
    /// CLUSTER NODES, beside the pods that it is about.
    static let listingName = "kubernetes/nodes.txt"

    /// A List, as `kubectl get -o json` prints it.
    package let text: String
    /// The addresses of all pods.
    package let addresses: Set<String>
    /// By the pods' addresses.
    let workers: [String: String]
    /// Whether a controller recreates the pods. If not, they are modelled as processes that never restart.
    let haveController: Bool
    /// What kubectl may not list.
    package let problems: [String]

    private static let ofNamespace =
        "pods,persistentvolumeclaims,services,configmaps,statefulsets.apps,deployments.apps,replicasets.apps,"
        + "poddisruptionbudgets.policy"
    /// Cluster-scoped kinds. Fewer users may list them, and models work without them.
    private static let ofCluster = ["nodes", "namespaces", "persistentvolumes", "storageclasses.storage.k8s.io"]

    /// - Parameters:
    ///   - selector: of the servers' pods.
    ///   - namespace: theirs; nil is kubectl's own.
    /// - Throws: LiveClusterError with kubectl's message if it fails or finds no such pod.
    package static func read(
        selector: String, namespace: String?, kubectl: String = "kubectl"
    ) throws(LiveClusterError) -> KubernetesObjects {
        let place = namespace.map { ["--namespace", $0] } ?? []
        func list(_ kinds: String, _ others: [String]) throws(Kubectl.Failure) -> [[String: Any]] {
            let answer = try Kubectl.answer(
                [kubectl, "get", kinds, "--output", "json", "--request-timeout", "30s"] + others)
            let object = try? JSONSerialization.jsonObject(with: answer) as? [String: Any]
            guard let items = object?["items"] as? [[String: Any]] else {
                throw Kubectl.Failure(words: "its output is not a list of objects")
            }
            return items
        }
        do {
            let servers = try list("pods", place + ["--selector", selector])
            guard !servers.isEmpty else {
                throw LiveClusterError.noAnswer(["kubectl lists no pods for the selector \(selector)"])
            }
            var items: [[String: Any]] = []
            var problems: [String] = []
            func add(_ kind: String, _ place: [String]) {
                do throws(Kubectl.Failure) { items += try list(kind, place) } catch {
                    problems.append("\(error); the model goes without \(kind.prefix { $0 != "." })")
                }
            }
            do throws(Kubectl.Failure) { items = try list(ofNamespace, place) } catch {
                // One forbidden kind fails the whole request, for instance ConfigMaps, which may hold passwords. So
                // list each kind separately.
                for kind in ofNamespace.split(separator: ",") { add(String(kind), place) }
            }
            // Only the failback job is listed, because other CronJobs may hold secrets. Without the right to list it,
            // the forecast is merely more cautious.
            let component = "app.kubernetes.io/component=\(FailbackJob.component)"
            items += (try? list("cronjobs.batch", place + ["--selector", component])) ?? []
            for kind in ofCluster { add(kind, []) }
            return KubernetesObjects(items, problems, servers: servers)
        } catch let error as LiveClusterError {
            throw error
        } catch {
            throw LiveClusterError.noAnswer(["\(error)"])
        }
    }

    init(_ items: [[String: Any]], _ problems: [String], servers: [[String: Any]]) {
        let pods = items.filter { $0["kind"] as? String == "Pod" }
        let home = (pods.first?["metadata"] as? [String: Any])?["namespace"] as? String
        let kept = items.filter { KubernetesObjects.belongs($0, to: home, among: items) }.map(SecretFree.object)
        let list: [String: Any] = ["apiVersion": "v1", "kind": "List", "items": kept]
        let data = try? JSONSerialization.data(
            withJSONObject: list, options: [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes])
        text = String(decoding: data ?? Data(), as: UTF8.self) + "\n"
        addresses = Set(pods.flatMap(Self.addresses))
        workers = Dictionary(
            pods.flatMap { pod -> [(String, String)] in
                let worker = (pod["spec"] as? [String: Any])?["nodeName"] as? String
                return worker.map { worker in Self.addresses(of: pod).map { ($0, worker) } } ?? []
            }, uniquingKeysWith: { first, _ in first })
        func name(_ object: [String: Any]) -> String {
            (object["metadata"] as? [String: Any])?["name"] as? String ?? ""
        }
        let makers = items.filter { ["StatefulSet", "Deployment"].contains($0["kind"] as? String ?? "") }.map(name)
        haveController = servers.contains { pod in makers.contains { name(pod).hasPrefix($0 + "-") } }
        self.problems = problems
    }

    private static func addresses(of pod: [String: Any]) -> [String] {
        let status = pod["status"] as? [String: Any]
        let others = status?["podIPs"] as? [[String: Any]] ?? []
        return [status?["podIP"] as? String].compactMap(\.self) + others.compactMap { $0["ip"] as? String }
    }

    /// Excludes volumes of other namespaces, and unreferenced ConfigMaps.
    private static func belongs(_ object: [String: Any], to home: String?, among items: [[String: Any]]) -> Bool {
        switch object["kind"] as? String {
        case "PersistentVolume":
            let claim = (object["spec"] as? [String: Any])?["claimRef"] as? [String: Any]
            return claim == nil || claim?["namespace"] as? String == home
        case "ConfigMap":
            guard let name = (object["metadata"] as? [String: Any])?["name"] as? String, name != "kube-root-ca.crt"
            else { return false }
            return items.contains { other in
                (other["kind"] as? String) != "ConfigMap" && mentions(name, in: other["spec"] as Any)
            }
        default: return true
        }
    }

    private static func mentions(_ name: String, in value: Any) -> Bool {
        switch value {
        case let text as String: text == name
        case let list as [Any]: list.contains { mentions(name, in: $0) }
        case let fields as [String: Any]: fields.values.contains { mentions(name, in: $0) }
        default: false
        }
    }
}
