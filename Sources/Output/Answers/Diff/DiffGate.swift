import Requests
import Results
import SavedText
import Survival
import Wording

/// `--fail-on`, `--accept` and `--policy` of `diff`.
package struct DiffGate {
    private typealias Judgement = (verdict: OverviewResult.Condition.Outcome, found: String)

    private(set) var failsOnWorse: Bool = false
    /// The most downtime that the rollout may have, s.
    private var limit: Double?
    /// The longest that a client library may wait in the rollout, and in the planned events afterwards; ns.
    private(set) var clientLimit: Int64?
    /// The presets of `--client`.
    private(set) var clients: [String] = []
    /// The policy file, with the risks of `--accept`.
    private var file = Gate()
    /// Only the policy's `vouch` lines, and the acceptance of lost keys.
    private(set) var vouching = Gate()
    /// The options, for the command that reproduces a result.
    private(set) var arguments: [String] = []

    package init() {}

    package init(failOn: [String], accept: [String], policy: String?, clients: [String] = []) throws {
        self.clients = clients
        file = try Gate(nil, file: policy).accepting(accept)
        vouching.acceptedLostKeys = file.acceptedLostKeys
        vouching.vouched = file.vouched
        failsOnWorse = policy != nil && failOn.isEmpty
        var limits = file.conditions.filter { $0.kind == .rollingRestart }.compactMap(\.limit)
        var clientLimits = [file.clientLimit].compactMap(\.self)
        // A comma before a digit is a decimal comma, not a separator.
        for part in failOn.flatMap({ $0.split(separator: /,(?![0-9])/, omittingEmptySubsequences: false) }) {
            let word = part.filter { !$0.isWhitespace }.replacing(",", with: ".")
            if word == "worse" {
                failsOnWorse = true
            } else if word.hasPrefix("rollout:"), let limit = DurationText.nanoseconds(String(word.dropFirst(8))) {
                limits.append(limit)
            } else if word.hasPrefix("clients:"), let limit = DurationText.nanoseconds(String(word.dropFirst(8))) {
                clientLimits.append(limit)
            } else {
                throw UsageError(
                    "--fail-on \(PrintableText.line(of: String(part))): write worse, a limit such as rollout:5s or "
                        + "clients:5s, or several with commas between them")
            }
        }
        limit = limits.min().map { Double($0) / 1e9 }
        clientLimit = clientLimits.min()
        arguments = accept.flatMap { ["--accept", $0] } + (policy.map { ["--policy", $0] } ?? [])
        arguments += clients.flatMap { ["--client", $0] }
    }

    /// The same gate without a policy's limit for the rollout.
    package var forEndStates: DiffGate {
        var gate = self
        gate.limit = nil
        gate.clientLimit = nil
        return gate
    }

    /// Nil if the risk of that event is not accepted.
    func reason(forAccepting id: String) -> String? {
        let reason: String? =
            switch id {
            case "rollout": file.acceptedRollout
            case AcceptedRisk.lostKeys: file.acceptedLostKeys
            // An event of `what-if` may have parameters. A chain is another risk than its first event.
            default: FaultKind(rawValue: id.replacing(/\s\S+=\S+/, with: "")).flatMap { file.accepted[$0] }
            }
        return reason.map { $0.isEmpty ? "--accept \(id)" : $0 }
    }

    /// Lost data can be accepted, but not a cluster that stays broken. A standing acceptance of rolling restarts does
    /// not hide a harm that is new.
    func accepting(_ rollout: RolloutResult) -> RolloutResult {
        var rollout = rollout
        for (index, damage) in rollout.harms.enumerated() {
            guard damage.id == .lostKeys || damage.evictedFraction != nil else { continue }
            rollout.harms[index].accepted = damage.accepted ?? reason(forAccepting: AcceptedRisk.lostKeys)
        }
        for (index, damage) in rollout.harms.enumerated() where [.lostKeys, .emptiedReplicas].contains(damage.id) {
            let usual = damage.ofAnyRestart ? reason(forAccepting: FaultKind.rollingRestart.rawValue) : nil
            rollout.harms[index].accepted = damage.accepted ?? reason(forAccepting: "rollout") ?? usual
        }
        return rollout
    }

    /// Nil if there is no gate.
    func judge(_ result: DiffResult) -> OverviewResult.Gate? {
        guard limit != nil || clientLimit != nil else { return failsOnWorse ? .init(result.conditions) : nil }
        var conditions = result.conditions.filter { failsOnWorse || $0.id == "gone" }
        for cluster in result.clusters {
            if let limit {
                let (verdict, found) = Self.judge(cluster, within: limit)
                conditions.append(
                    OverviewResult.Condition(
                        id: "rollout", cluster: cluster.name, verdict: verdict, found: found,
                        allowed: "\(Digits.shortest(limit, 3)) s of downtime"))
            }
            if let clientLimit = clientLimit.map({ Double($0) / 1e9 }) {
                let (verdict, found) = Self.judgeClients(of: cluster, within: clientLimit)
                conditions.append(
                    OverviewResult.Condition(
                        id: Gate.clientsID, cluster: cluster.name, verdict: verdict, found: found,
                        allowed: "\(Digits.shortest(clientLimit, 3)) s"))
                conditions += [cluster.clientsAfter].compactMap(\.self)
            }
        }
        return .init(conditions)
    }

    private static func judgeClients(of cluster: DiffResult.Cluster, within limit: Double) -> Judgement {
        let servers = judge(cluster, within: .infinity)
        guard let rollout = cluster.rollout, servers.verdict != .failed else { return servers }
        guard let waits = rollout.clients else { return (.undecided, "no clients were simulated in this rollout") }
        let slow = waits.filter { $0.seconds ?? .infinity > limit }.map {
            "\($0.client) \(ClientWaitText.time($0.seconds))"
        }
        // One slow library fails the gate, even if other libraries are unknown.
        guard let coversAllClients = rollout.coversAllClients, coversAllClients || !slow.isEmpty else {
            return (.undecided, "the input does not show all libraries in use, so name them with --client")
        }
        guard slow.isEmpty else { return (.failed, "clients wait longer: \(slow.joined(separator: ", "))") }
        return servers.verdict == .passed ? (.passed, "no client waits longer") : servers
    }

    private static func judge(_ cluster: DiffResult.Cluster, within limit: Double) -> Judgement {
        if let harm = cluster.fields?.first(where: { $0.class == .harmful }) {
            return (.failed, "\(harm.object): \(harm.reason)")
        }
        guard let rollout = cluster.rollout else {
            if let doubt = cluster.fields?.first(where: { $0.class == .notUnderstood && $0.vouched == nil }) {
                return (.undecided, "\(doubt.object): \(doubt.reason)")
            }
            if cluster.affectsServers == false { return (.passed, "no pod restarts") }
            return (.undecided, "the input has no rollout to simulate")
        }
        guard let downtime = rollout.downtimeSeconds else {
            return (rollout.harms.isEmpty ? .undecided : .failed, rollout.summary)
        }
        let isBroken = rollout.harms.contains { harm in
            harm.id == .neverFinishes || (harm.id == .doesNotFit && harm.accepted == nil)
        }
        let isInDoubt = cluster.unknown?.isEmpty == false
        if downtime > limit || isBroken { return (.failed, rollout.summary) }
        return (isInDoubt ? .undecided : .passed, rollout.summary)
    }
}
