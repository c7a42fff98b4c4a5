import Kubernetes
import ModelFile
import SystemModel

extension ServerSet {
    /// Clients that come through a NodePort are sent to pod addresses by MOVED.
    var clientsFromOutside: [Finding] {
        let pod = self.pod
        let open = objects.services.first { service in
            (service.kind == .nodePort || service.kind == .loadBalancer) && service.selects(pod)
        }
        guard let open, deployment.announced[index] == .podAddress, !announces else { return [] }
        return [
            Finding(
                .warning, "service/\(open.name)",
                "a client outside Kubernetes reaches one pod, and MOVED then redirects it to pod addresses that it "
                    + "can't reach",
                advice: "run cluster clients inside Kubernetes, or announce reachable addresses (cluster-announce-ip)")
        ]
    }

    private var announces: Bool {
        let names = ["cluster-announce-ip", "cluster-announce-hostname"]
        let words = container.words
        if words.contains(where: { word in names.contains { word.contains($0) } }) { return true }
        return objects.configMaps.contains { map in
            map.namespace == self.set.namespace
                && map.data.entries.contains { entry in names.contains { entry.value.contains($0) } }
        }
    }
}
