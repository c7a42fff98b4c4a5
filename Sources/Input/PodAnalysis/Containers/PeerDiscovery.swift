package import InputFields
import Kubernetes
import Manifests
import RedisText
import Runbook
import SavedText

/// The ways in which servers find each other through DNS.
extension PodConfigurationReader {
    /// Whether the container has the rejoin hook, and the input has the Service that the hook needs. This postStart
    /// hook, which Rehearse writes, looks up the other pods in DNS and sends CLUSTER MEET.
    package func hasRejoinHook(_ notes: inout Notes) -> Bool {
        guard let command = finder.node(of: container, in: set)?["lifecycle"]?["postStart"]?["exec"]?["command"],
            let name = RejoinScript.service(in: command.elements?.compactMap(\.text) ?? [])
        else { return false }
        guard
            RejoinScript.clusterPort(in: command.elements?.compactMap(\.text) ?? [])
                == conf.settings.port("cluster-port")
        else {
            notes.warn(
                at: command.location, "the rejoin hook has no effect", "its CLUSTER MEET does not match cluster-port",
                instead: "remove the hook, and write it again with --patch")
            return false
        }
        if hasHeadlessService(named: name), publishesUnreadyPods(service: name) == true { return true }
        notes.warn(
            at: command.location, "the rejoin hook is not simulated",
            "the input has no headless Service \(name) that selects the pods and has publishNotReadyAddresses: true",
            instead: "add that Service to the input, or create it")
        return false
    }

    /// Whether a headless Service of that name selects this set's pods.
    func hasHeadlessService(named name: String) -> Bool {
        finder.manifests.objects.services.contains { service in
            guard service.name == name, service.namespace == set.namespace, service.isHeadless,
                let selector = service.selector?.entries, !selector.isEmpty
            else { return false }
            return selector.allSatisfy { set.template.labels[$0.key] == $0.value }
        }
    }

    /// Whether DNS has the pods that are not Ready; nil if the input lacks the Service.
    func publishesUnreadyPods(service name: String) -> Bool? {
        guard let service = finder.manifests.source("Service", set.namespace, name)?.node else { return nil }
        let annotation = "service.alpha.kubernetes.io/tolerate-unready-endpoints"
        let fields = [service["spec"]?["publishNotReadyAddresses"], service["metadata"]?["annotations"]?[annotation]]
        return fields.contains { $0?.kubectlBoolean == true }
    }
}
