package import InputFields
package import Kubernetes
package import Manifests
import SavedText

/// Pods of the cluster that are not running, according to their objects.
package struct DownPods {
    /// Each pod's index in the roster (the list of all server pods) and the reason, such as `CrashLoopBackOff`.
    package private(set) var pods: [(number: Int, why: String)] = []
    /// Pods whose server runs and fails its readiness probe.
    package private(set) var notReady: [Int] = []
    /// The down pods that wait for the scheduler to give them a worker.
    package private(set) var pending: [Int] = []
    private let roster: PodRoster

    package init(_ manifests: ManifestSet, _ roster: PodRoster, _ containers: [Container]) {
        self.roster = roster
        let objects = manifests.objects.podsByName(in: roster.namespace)
        let documents = manifests.podDocumentsByName(in: roster.namespace)
        let unreadyNodes = manifests.objects.nodes.filter { !$0.ready }
        for number in roster.seats.indices {
            let name = roster.name(of: number)
            guard let pod = objects[name], let source = documents[name], let status = source["status"] else { continue }
            let container = containers[roster.seats[number].set].name
            if pod.phase == .pending, (pod.nodeName ?? "").isEmpty {
                pending.append(number)
                pods.append((number, "Pending"))
            } else if let why = Self.reason(pod, status, container, unreadyNodes) {
                pods.append((number, why))
            } else if source["metadata"]?["deletionTimestamp"]?.text?.contains("T") == true {
                // The "T" tells a timestamp from an explicit null.
                pods.append((number, "Terminating"))
            } else if Self.status(of: container, in: status)?["ready"]?.text == "false" {
                notReady.append(number)
            }
        }
    }

    package mutating func add(_ numbers: [Int], why: String) {
        let known = Set(pods.map(\.number))
        pods = (pods + numbers.filter { !known.contains($0) }.map { ($0, why) }).sorted { $0.number < $1.number }
    }

    package mutating func forget(_ numbers: Set<Int>) {
        pods.removeAll { numbers.contains($0.number) }
        pending.removeAll(where: numbers.contains)
        notReady.removeAll(where: numbers.contains)
    }

    private static func status(of container: String, in pod: YAMLNode) -> YAMLNode? {
        pod["containerStatuses"]?.elements?.first { $0["name"]?.text == container }
    }

    private static func reason(
        _ pod: Pod, _ status: YAMLNode, _ container: String, _ unreadyNodes: [KubernetesNode]
    ) -> String? {
        if pod.isFinished { return PrintableText.line(of: status["reason"]?.text ?? status["phase"]?.text ?? "ended") }
        guard let name = pod.nodeName, !name.isEmpty else { return nil }
        if unreadyNodes.contains(where: { $0.name == name }) { return "\(name) is not Ready" }
        if let state = Self.status(of: container, in: status)?["state"] {
            let ended = state["waiting"] ?? state["terminated"]
            return ended.map { PrintableText.line(of: $0["reason"]?.text ?? "its container is not running") }
        }
        let condition = status["conditions"]?.elements?.first { $0["type"]?.text == "Ready" }
        return condition.flatMap { $0["status"]?.text == "True" ? nil : "not Ready" }
    }

    /// One finding per reason, naming its pods.
    package var findings: [Finding] {
        var reasons: [(why: String, pods: [String])] = []
        for (number, why) in pods {
            if let index = reasons.firstIndex(where: { $0.why == why }) {
                reasons[index].pods.append(roster.name(of: number))
            } else {
                reasons.append((why, [roster.name(of: number)]))
            }
        }
        return reasons.map { reason in
            let isSingle = reason.pods.count == 1
            let subject = isSingle ? "it is" : "they are"
            let object = isSingle ? "it" : "them"
            return Finding(
                .podsNotRunning, .problem, "pod/\(reason.pods.joined(separator: ", "))",
                "\(subject) not running (\(reason.why)): every forecast begins without \(object)",
                advice: "fix that first (kubectl describe pod \(reason.pods[0])), and save a new dump",
                isFundamental: true)
        }
    }
}
