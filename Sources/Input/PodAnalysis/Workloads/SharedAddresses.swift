package import InputFields
import Kubernetes
import Manifests
import SavedText
package import SystemModel

extension KubernetesDeployment {
    /// Findings about StatefulSets whose servers announce the same address and port.
    package var sharedAddresses: [Finding] {
        var groups: [(address: String, sets: [Int])] = []
        for (index, address) in announced.enumerated() {
            guard case .fixed(let ip?) = address else { continue }
            // Port 0 means that the ports are not listed. It is removed from the message below.
            let text = "\(ip) port \(ports?[index] ?? 0)"
            if let found = groups.firstIndex(where: { $0.address == text }) {
                groups[found].sets.append(index)
            } else {
                groups.append((text, [index]))
            }
        }
        return groups.filter { $0.sets.count > 1 }.map { group in
            let sets = group.sets.map { roster.sets[$0] }
            return Finding(
                .sharedAddresses, .problem, sets.reference,
                "they announce the same address, "
                    + "\(PrintableText.line(of: group.address.replacing(" port 0", with: ""))): the other servers can "
                    + "reach at most one of them there",
                advice: "give each its own address or port: cluster-announce-ip, cluster-announce-port",
                causing: .oneAddress)
        }
    }
}
