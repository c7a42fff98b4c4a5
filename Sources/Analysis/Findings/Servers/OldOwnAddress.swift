import InputFields
import SystemModel

extension ServerSet {
    /// The other servers learn a restarted pod's new address, so the cluster itself looks healthy.
    var oldOwnAddress: [Finding] {
        guard deployment.clientEndpoint == .savedAddress else { return [] }
        return [
            note(
                .oldOwnAddress,
                "a restarted server gives clients its old address: CLUSTER SLOTS has the one from its nodes.conf",
                advice: "pass --cluster-announce-ip $(POD_IP), from fieldRef status.podIP (the step announce-ip)")
        ]
    }
}
