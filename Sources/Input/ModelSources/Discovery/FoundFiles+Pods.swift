import InputFields
import Manifests
import RedisText
import SavedText

extension FoundFiles {
    /// Takes the output of `kubectl get pods -o wide` and `kubectl get nodes`; false if the text has neither. It may
    /// have other replies too.
    mutating func takeTables(_ file: SourceFile) -> Bool {
        let workers: [WorkerRow] = WorkerRow.all(in: file)
        for row in workers where !workerRows.contains(where: { $0.name == row.name }) { workerRows.append(row) }
        guard let table = PodTable(file) else { return !workers.isEmpty }
        if podTable == nil { podTable = table } else { podTable?.append(table) }
        return true
    }

    /// Without manifests, gives the listed servers the workers of their pods.
    func usePodTable(for listing: inout ClusterListing?, _ notes: inout Notes, _ log: DiagnosticLog) {
        guard let podTable, !manifests.exist else { return }
        listing?.place(by: podTable, notes: &notes)
        guard candidates.listings.winner == nil else { return }
        log.error(
            at: podTable.location, "a table of pods without CLUSTER NODES", "it does not show which pods are masters",
            instead: "run kubectl exec POD -- redis-cli CLUSTER NODES > \(UnusedPath.like("nodes.txt")), "
                + "and pass that file too")
    }

    /// With manifests, returns a Pod object for each row that belongs to one of their StatefulSets.
    func podsOfTable(among documents: [YAMLNode], _ notes: inout Notes) -> [YAMLNode] {
        guard let podTable, manifests.exist else { return [] }
        let objects: [ListedObject] = ListedObject.all(in: documents)
        guard !objects.contains(where: { $0.key.kind == "Pod" }) else {
            notes.advise(
                at: podTable.location, "the table of pods is not used", "the manifests have Pod objects",
                instead: "leave the table out")
            return []
        }
        let pods = objects.filter { $0.key.kind == "StatefulSet" }.flatMap { podTable.pods(of: $0) }
        if pods.isEmpty {
            notes.warn(
                at: podTable.location, "the table of pods is not used",
                "it does not have exactly the pods of any StatefulSet in the manifests",
                instead: "pass the output of kubectl get nodes,pods -n NAMESPACE -o yaml in its place")
        }
        return pods
    }
}

extension PodTable {
    /// Pod objects with the set's template. Empty unless each of its pods has one row, because a pod that is missing
    /// from a shortened table would count as down.
    fileprivate func pods(of set: ListedObject) -> [YAMLNode] {
        let own: [Row] = rows.filter { $0.owner == set.key.name }
        let replicas: Int = set.node["spec"]?["replicas"]?.text.flatMap { Int($0) } ?? 1
        guard own.count == replicas, Set(own.map(\.name)) == Set((0..<replicas).map { "\(set.key.name)-\($0)" }),
            let template = set.node["spec"]?["template"]
        else { return [] }
        func text(_ text: String?) -> YAMLNode? {
            text.map { YAMLNode(content: .scalar($0, .quoted), location: location) }
        }
        func mapping(_ entries: [(String, YAMLNode?)]) -> YAMLNode {
            let present = entries.compactMap { key, value in
                value.map { YAMLNode.Entry(key: key, keyLocation: location, value: $0) }
            }
            return YAMLNode(content: .mapping(present), location: location)
        }
        let spec: [(String, YAMLNode?)] = (template["spec"]?.entries ?? []).filter { $0.key != "nodeName" }.map {
            ($0.key, $0.value)
        }
        return own.map { row in
            let ready = mapping([("type", text("Ready")), ("status", text(row.trouble == nil ? "True" : "False"))])
            let metadata = mapping([
                ("name", text(row.name)), ("namespace", text(set.key.namespace)),
                ("labels", template["metadata"]?["labels"]),
            ])
            let status = mapping([
                ("phase", text(row.address == nil ? "Pending" : "Running")), ("podIP", text(row.address)),
                ("conditions", YAMLNode(content: .sequence([ready]), location: location)),
            ])
            return mapping([
                ("apiVersion", text("v1")), ("kind", text("Pod")), ("metadata", metadata),
                ("spec", mapping(spec + [("nodeName", text(row.worker))])), ("status", status),
            ])
        }
    }
}
