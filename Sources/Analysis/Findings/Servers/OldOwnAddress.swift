import InputFields
import ModelFile
import SystemModel

extension ServerSet {
    /// The other servers learn a restarted pod's new address, so the cluster itself looks healthy.
    var oldOwnAddress: [Finding] {
        guard deployment.clientEndpoint == .savedAddress else { return [] }
        var advice = "pass --cluster-announce-ip $(POD_IP), from fieldRef status.podIP (the step announce-ip)"
        if model.usesSecondPodAddress, let family = model.listedAddressFamily {
            advice = "pass --cluster-announce-ip with the pod's \(family.rawValue) address, from status.podIPs"
        }
        return [
            note(
                .oldOwnAddress,
                "a restarted server gives clients its old address: CLUSTER SLOTS has the one from its nodes.conf",
                advice: advice)
        ]
    }
}
