import Kubernetes
import SavedText
import SystemModel

extension KubernetesModelReader {
    /// Sets the node of each pod, as environment.yaml pins it or as the Pod objects say, and marks those that don't run.
    /// Where the files place no pod, the scheduler places them in each replication.
    mutating func placePods(_ deployment: inout KubernetesDeployment, _ shape: ClusterShape) {
        let roster = deployment.roster
        for pin in file.placement { check(pin, of: roster) }
        let pinned = file.placement.compactMap { pin in roster.number(ofPod: pin.pod).map { ($0, pin.node) } }
        let pins = Dictionary(pinned) { _, last in last }
        let nodes = roster.seats.indices.map { pins[$0] ?? nodeName(ofPod: $0, of: roster) }
        let known = nodes.count { $0 != nil }
        guard known > 0 else { return }
        let down = PodsThatAreDown(manifests, roster, deployment.containers)
        let waiting = down.pods.filter { $0.why == "Pending" }.map(\.number)
        let missing = nodes.indices.filter { nodes[$0] == nil && !waiting.contains($0) }
        if missing.isEmpty {
            deployment.placement = nodes
        } else if file.isResized {
            return notes.assume("placement", "what the files say is for another size; the scheduler places the pods")
        } else if let pin = file.placement.first {
            return log.error(
                at: pin.place, "a placement without \(roster.name(of: missing[0]))",
                "\(known) of \(nodes.count) pods have a node, and the scheduler places all or none",
                instead: "write a node for each pod, or delete the placement")
        } else {
            let absent = AbsentPods(missing, beside: nodes, down: down.pods.map(\.number), of: deployment, shape)
            let warning = absent.warning(at: place(of: roster.set(of: absent.numbers[0])))
            notes.warnings.append(warning)
            notes.assume("placement", "\(warning.what): \(warning.why)")
            (deployment.placement, deployment.down) = (absent.nodes, absent.withoutNode)
        }
        guard file.placement.isEmpty else { return }
        deployment.down = (deployment.down + down.pods.map(\.number)).sorted()
        notes.findings += down.findings
    }

    private func check(_ pin: EnvironmentFile.Pin, of roster: PodRoster) {
        let isOfSet = roster.sets.contains { $0.ordinal(ofPod: pin.pod) != nil }
        if !isOfSet || roster.number(ofPod: pin.pod) == nil && !file.isResized {
            log.error(
                at: pin.place, "\(YAMLNode.shortened(pin.pod)) is not a pod of \(roster.sets.spoken)",
                "only \(roster.sets.count == 1 ? "its" : "their") pods are placed",
                instead: "write \(roster.name(of: 0)) to \(roster.name(of: roster.count - 1))")
        }
        if !isNode(pin.node) {
            log.error(
                at: pin.place, "\(YAMLNode.shortened(pin.node)) is not a node",
                "the manifests have no Node of that name",
                instead: "write one of " + nodes.map(\.name).joined(separator: ", "))
        }
    }

    /// The node of a pod as its Pod object says; a node that isn't there is an error.
    private func nodeName(ofPod number: Int, of roster: PodRoster) -> String? {
        let name = roster.name(of: number)
        let pod = manifests.objects.pods.first { $0.name == name && $0.namespace == roster.namespace }
        guard let node = pod?.nodeName, !node.isEmpty else { return nil }
        if !isNode(node) {
            log.error(
                at: manifests.source("Pod", roster.namespace, name)?.node.place ?? place(of: roster.sets[0]),
                "pod \(name) is on \(YAMLNode.shortened(node))", "the manifests have no Node of that name",
                instead: "add the Node, or pin the pods to others under kubernetes.placement in environment.yaml")
        }
        return node
    }

    private func isNode(_ name: String) -> Bool { nodes.contains { $0.name == name } }

    /// The node whose name or address is that of an NFS server.
    func node(ofServer server: String) -> String? {
        let node = manifests.sources.first { source in
            guard source.kind == "Node" else { return false }
            let addresses = source.node["status"]?["addresses"]?.elements ?? []
            return source.name == server || addresses.contains { $0["address"]?.text == server }
        }
        return node?.name
    }
}
