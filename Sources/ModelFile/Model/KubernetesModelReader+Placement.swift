import Kubernetes
import SavedText
import SystemModel

extension KubernetesModelReader {
    /// Marks the pods that exist but are not running, if the placement is known.
    mutating func takeDown(_ deployment: inout KubernetesDeployment) {
        let down = PodsThatAreDown(manifests, deployment.roster, deployment.containers)
        guard deployment.placement != nil, file.placement.isEmpty, !down.pods.isEmpty else { return }
        deployment.down = down.pods.map(\.number)
        notes.findings += down.findings
    }

    /// The node of each pod, by number: as environment.yaml pins it, or as the Pod objects say. Nil unless all pods
    /// have one; the scheduler then places them in each replication.
    mutating func placement(of roster: PodRoster, _ containers: [Container]) -> [String?]? {
        for pin in file.placement { check(pin, of: roster) }
        let pinned = file.placement.compactMap { pin in roster.number(ofPod: pin.pod).map { ($0, pin.node) } }
        let pins = Dictionary(pinned) { _, last in last }
        let nodes = roster.seats.indices.map { pins[$0] ?? nodeName(ofPod: $0, of: roster) }
        let waiting = PodsThatAreDown(manifests, roster, containers).pods.filter { $0.why == "Pending" }.map(\.number)
        let missing = nodes.indices.first { nodes[$0] == nil && !waiting.contains($0) }
        guard let missing else { return waiting.count < nodes.count ? nodes : nil }
        let known = nodes.count { $0 != nil }
        if file.isResized, known > 0 {
            notes.assume("placement", "what the files say is for another size; the scheduler places the pods")
        } else if let pin = file.placement.first {
            log.error(
                at: pin.place, "a placement without \(roster.name(of: missing))",
                "\(known) of \(nodes.count) pods have a node, and the scheduler places all or none",
                instead: "write a node for each pod, or delete the placement")
        } else if known > 0 {
            notes.assume(
                "placement",
                "\(known) of \(nodes.count) pods are on a node; the scheduler places all of them again")
        }
        return nil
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
