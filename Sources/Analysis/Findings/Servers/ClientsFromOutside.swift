import InputFields
import Kubernetes
import PodAnalysis
import SystemModel

extension ServerSet {
    /// Clients that come through a NodePort are sent to pod addresses by MOVED.
    var clientsFromOutside: [Finding] {
        let pod = self.pod
        let external = objects.services.first { service in
            (service.kind == .nodePort || service.kind == .loadBalancer) && service.selects(pod)
        }
        guard let external, deployment.announced[index] == .podAddress, !announcesOtherAddress else { return [] }
        return [
            Finding(
                .clientsFromOutside, .warning, "service/\(external.name)",
                "a client outside Kubernetes reaches one pod, and MOVED then redirects it to pod addresses that it "
                    + "can't reach",
                advice: "run cluster clients inside Kubernetes, or announce reachable addresses (cluster-announce-ip)")
        ]
    }

    private var announcesOtherAddress: Bool {
        let maps = objects.configMaps.filter { $0.namespace == self.set.namespace }
        let texts = [container.words.joined(separator: " ")] + maps.flatMap { $0.data.entries.map(\.value) }
        return texts.contains { text in
            // A client outside can't reach the pod's own IP, whether or not the server announces it.
            text.contains("cluster-announce-")
                && text.contains(/cluster-announce-(hostname|ip(?!\s+\S*(POD_IP|hostname -[iI])))/)
        }
    }
}
