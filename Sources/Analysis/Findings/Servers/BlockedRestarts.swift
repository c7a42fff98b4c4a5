import InputFields
import Kubernetes
import SystemModel
import Wording

extension ServerSet {
    var blockedRestarts: [Finding] {
        let pods = model.podsBlockingRestarts
        guard reportsClusterFindings, !pods.isEmpty else { return [] }
        let names = Phrase.list(pods.prefix(4).map(deployment.roster.name(of:)))
        return [
            Finding(
                .blockedRestarts, .problem, object,
                "no server can restart: the start script waits for the DNS name of every pod, and that of \(names) "
                    + "does not resolve",
                advice: "get \(names) running before you restart or evict any other pod", isFundamental: true)
        ]
    }

    var unpublishedNames: [Finding] {
        guard reportsClusterFindings, deployment.peerLookup?.needsReadiness == true, container.readinessProbe != nil
        else {
            return []
        }
        return [
            Finding(
                .unpublishedNames, .problem, "service/\(self.set.serviceName)",
                "it publishes Ready pods only: the start script waits for the pod's own DNS name, so a server that "
                    + "restarts never becomes Ready",
                advice: "set publishNotReadyAddresses: true", isFundamental: true)
        ]
    }
}
