import InputFields
import Survival
import SystemModel

extension ClusterState {
    /// Hosts or zones that hold so many masters that their loss leaves no quorum.
    var majorityOnOneHost: [Finding] {
        let situation = situations.likeliest
        return domainsOfHosts(with: .noQuorum).map { fault, object in
            let held = situation.masters.count { master in
                guard let host = situation.workers[master], let lostHosts = fault.workers else { return false }
                return lostHosts.contains(host)
            }
            return Finding(
                .majorityOnOneHost, .problem, object,
                "it holds \(held) of \(situation.shards.count) masters: if it is lost, there is no quorum and no "
                    + "replica is promoted",
                advice: "spread the masters over at least three \(fault.kind == .loseZone ? "zones" : "hosts")")
        }
    }

    /// The hosts whose loss has this harm; if there is none, the zones and racks. A cluster that is down already, or
    /// has a single host, has its own finding.
    func domainsOfHosts(with harm: Harm) -> [(fault: Fault, object: String)] {
        guard workers.count > 1, !isDownAlready else { return [] }
        let hosts = faults(of: .loseWorker).filter { likeliestHarm(of: $0) == harm }
        guard hosts.isEmpty else { return hosts.map { ($0, "host/\($0.domainName)") } }
        return domains.filter { likeliestHarm(of: .loseDomain($0)) == harm }.map {
            (.loseDomain($0), "\($0.kind)/\($0.name)")
        }
    }
}
