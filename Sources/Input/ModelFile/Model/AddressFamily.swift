import Kubernetes
import RedisText
package import SystemModel

package enum AddressFamily: String, Sendable {
    case ipv4 = "IPv4"
    case ipv6 = "IPv6"

    /// Nil for a host name or a variable.
    package init?(of address: String) {
        guard IPAddress(address) != nil else { return nil }
        self = IPAddress.canonical(address).contains(":") ? .ipv6 : .ipv4
    }
}

extension SystemModel {
    /// The family of `status.podIP`, from the pods or else from the workers' pod CIDRs; nil if neither shows it.
    package var podAddressFamily: AddressFamily? {
        guard let deployment = kubernetes else { return nil }
        let addresses = deployment.objects.pods.filter(deployment.roster.owns).compactMap(\.podIP)
        let networks = deployment.objects.nodes.compactMap(\.podCIDR).map { cidr in String(cidr.prefix { $0 != "/" }) }
        return (addresses + networks).lazy.compactMap(AddressFamily.init(of:)).first
    }

    /// The family of the addresses in CLUSTER NODES; nil if the input has none.
    package var listedAddressFamily: AddressFamily? {
        initialState.endpoints?.lazy.compactMap { AddressFamily(of: $0.ip) }.first
    }

    /// Whether the pods are dual-stack, and the servers use the address that is not in `status.podIP`.
    package var usesSecondPodAddress: Bool {
        guard let podAddressFamily, let listedAddressFamily else { return false }
        return podAddressFamily != listedAddressFamily
    }
}
