import InputFields
import Kubernetes
import Manifests
import SavedText
import SystemModel

/// A row of pasted `kubectl get nodes`: `NAME STATUS ROLES AGE VERSION`, with any further columns.
struct WorkerRow {
    let name: String
    let location: InputLocation
    /// The column of `--show-labels`; empty without it.
    let labels: [Fragment.Entry]
    private let states: [Substring]
    private let roles: [Substring]
    private let version: String

    /// Rows are recognised by their values, because the header may be missing.
    static func all(in file: SourceFile) -> [WorkerRow] {
        guard file.text.first != "{" else { return [] }
        return file.lines.enumerated().compactMap { index, line in
            WorkerRow(line, at: .file(file.path, line: index + 1, column: 1))
        }
    }

    private init?(_ line: Substring, at location: InputLocation) {
        let cells: [Substring] = line.split { $0.isWhitespace || "|`>".contains($0) }
        guard cells.count >= 5, cells[4].hasPrefix("v1."), KubernetesRelease(String(cells[4])) != nil else {
            return nil
        }
        states = cells[1].split(separator: ",")
        guard ["Ready", "NotReady", "Unknown"].contains(states.first) else { return nil }
        name = PrintableText.line(of: cells[0].trimmingPrefix("node/").lowercased())
        roles = cells[2].split(separator: ",")
        version = String(cells[4])
        labels = cells[cells.count - 1].split(separator: ",").compactMap { label in
            let parts: [Substring] = label.split(separator: "=", omittingEmptySubsequences: false)
            return parts.count == 2 ? Fragment.Entry(String(parts[0]), .string(String(parts[1]))) : nil
        }
        self.location = location
    }

    /// The table does not show taints. Except in k3s and RKE2, a control plane has one by default.
    var isUsuallyTainted: Bool {
        let isControlPlane: Bool = ["master", "control-plane", "controlplane"].contains(where: roles.contains)
        return isControlPlane && !roles.contains("worker") && !version.contains("k3s") && !version.contains("rke2")
    }

    func node(isTainted: Bool) -> YAMLNode {
        let role: String = roles.contains("master") ? "master" : "control-plane"
        let taint: Fragment = ["key": .string("node-role.kubernetes.io/\(role)"), "effect": "NoSchedule"]
        let ready: Fragment = ["type": "Ready", "status": .string(states[0] == "Ready" ? "True" : "False")]
        var object: Fragment = ["apiVersion": "v1", "kind": "Node"]
        object[at: ["metadata"]] = ["name": .string(name), "labels": .map(labels)]
        object[at: ["status"]] = ["conditions": [ready], "nodeInfo": ["kubeletVersion": .string(version)]]
        if isTainted { object[at: ["spec", "taints"]] = [taint] }
        if states.contains("SchedulingDisabled") { object[at: ["spec", "unschedulable"]] = .plain("true") }
        return object.node(at: location)
    }
}

extension FoundFiles {
    /// A Node object for each row of the table of workers; none, with a warning, if the table can't be used.
    func workersOfTable(among documents: [YAMLNode], _ notes: inout Notes) -> [YAMLNode] {
        guard let first = workerRows.first else { return [] }
        func unused(_ why: String, instead: String) -> [YAMLNode] {
            notes.warn(at: first.location, "the table of workers is not used", why, instead: instead)
            return []
        }
        guard manifests.exist else {
            return unused("Kubernetes is simulated only with manifests", instead: "pass the StatefulSet too")
        }
        let objects: [ListedObject] = ListedObject.all(in: documents)
        if objects.contains(where: { $0.key.kind == "Node" }) {
            return unused("the manifests have Node objects", instead: "leave the table out")
        }
        if first.labels.isEmpty, objects.contains(where: { Self.needsWorkerLabels($0.node) }) {
            return unused(
                "the manifests select workers by labels that it does not show",
                instead: "pass the output of kubectl get nodes --show-labels")
        }
        let occupied: Set<String> = Set(objects.compactMap { $0.node["spec"]?["nodeName"]?.text })
        var tainted: [String] = workerRows.filter { $0.isUsuallyTainted && !occupied.contains($0.name) }.map(\.name)
        if workerRows.allSatisfy(\.isUsuallyTainted) { tainted = [] }
        if !tainted.isEmpty {
            notes.assume("nodes", "the control plane (\(tainted.joined(separator: ", "))) has its usual taint")
        }
        return workerRows.map { $0.node(isTainted: tainted.contains($0.name)) }
    }

    /// Whether an object has a scheduling rule about any label of workers but their host name.
    private static func needsWorkerLabels(_ node: YAMLNode) -> Bool {
        if let elements = node.elements { return elements.contains(where: needsWorkerLabels) }
        return (node.entries ?? []).contains { entry in
            switch entry.key {
            case "nodeSelector", "nodeAffinity":
                entry.value.entries?.isEmpty == false && !entry.value.mentions("kubernetes.io/hostname")
            case "topologyKey": entry.value.text != "kubernetes.io/hostname"
            default: needsWorkerLabels(entry.value)
            }
        }
    }
}
