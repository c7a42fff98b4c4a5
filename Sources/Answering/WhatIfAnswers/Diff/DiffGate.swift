import ClusterAnswers
import Documents
import Requests
import SavedText
import Survival
import Wording

/// `--fail-on`, `--accept` and `--policy` of `diff`.
package struct DiffGate: Sendable {
    /// A condition's outcome, and the evidence for it in words.
    private typealias Judgement = (verdict: GateCondition.Outcome, found: String)

    private(set) var failsOnWorse: Bool = false
    /// The most downtime that the rollout may have, in seconds; nil for no limit.
    private var downtimeLimit: Double?
    /// The longest that a client library may wait in the rollout, and in the planned events afterwards; ns.
    private(set) var clientLimit: Int64?
    /// The presets of `--client`.
    private(set) var clients: [String] = []
    /// The policy file, with the risks of `--accept`.
    private var policyGate = Gate()
    /// The part of the policy that applies to each side's overview: the acceptance of lost keys, and the `vouch` lines,
    /// with which the user declares that something Rehearse can't interpret is harmless.
    private(set) var vouching = Gate()
    /// The options, for the command that reproduces a result.
    private(set) var arguments: [String] = []

    package init() {}

    var isEmpty: Bool { !failsOnWorse && downtimeLimit == nil && clientLimit == nil }

    package init(failOn: [String], accept: [String], policy: String?, clients: [String] = []) throws {
        self.clients = clients
        policyGate = try Gate(nil, file: policy).accepting(accept)
        vouching.acceptedLostKeys = policyGate.acceptedLostKeys
        vouching.vouched = policyGate.vouched
        // A policy without --fail-on implies --fail-on worse.
        failsOnWorse = policy != nil && failOn.isEmpty
        var rolloutLimits = policyGate.conditions.filter { $0.kind == .rollingRestart }.compactMap(\.limit)
        var clientLimits = [policyGate.clientLimit].compactMap(\.self)
        // A comma before a digit is a decimal comma, not a separator.
        for part in failOn.flatMap({ $0.split(separator: /,(?![0-9])/, omittingEmptySubsequences: false) }) {
            let word = part.filter { !$0.isWhitespace }.replacing(",", with: ".")
            if word == "worse" {
                failsOnWorse = true
            } else if let limit = Self.duration(in: word, after: "rollout:") {
                rolloutLimits.append(limit)
            } else if let limit = Self.duration(in: word, after: "clients:") {
                clientLimits.append(limit)
            } else {
                throw UsageError(
                    "--fail-on \(PrintableText.line(of: String(part))): write worse, a limit such as rollout:5s or "
                        + "clients:5s, or several with commas between them")
            }
        }
        downtimeLimit = rolloutLimits.min().map { Double($0) / 1e9 }
        clientLimit = clientLimits.min()
        arguments = accept.flatMap { ["--accept", $0] }
        if let policy { arguments += ["--policy", policy] }
        arguments += clients.flatMap { ["--client", $0] }
    }

    /// The nanoseconds in a condition such as `rollout:5s`; nil if it has another prefix or no valid duration.
    private static func duration(in word: String, after prefix: String) -> Int64? {
        guard word.hasPrefix(prefix) else { return nil }
        return DurationText.nanoseconds(String(word.dropFirst(prefix.count)))
    }

    /// The same gate without its time limits, for comparisons that have no rollout.
    package var forEndStates: DiffGate {
        var gate = self
        gate.downtimeLimit = nil
        gate.clientLimit = nil
        return gate
    }

    /// Nil if the risk of that event is not accepted.
    func reason(forAccepting id: String) -> String? {
        let reason: String? =
            switch id {
            case "rollout": policyGate.acceptedRollout
            case AcceptedRisk.lostKeys: policyGate.acceptedLostKeys
            // Drop the NAME=VALUE parameters of a `what-if` event. The ID of a sequence of events matches no kind, so
            // accepting its first event does not accept the sequence.
            default: FaultKind(rawValue: id.replacing(/\s\S+=\S+/, with: "")).flatMap { policyGate.accepted[$0] }
            }
        return reason.map { $0.isEmpty ? "--accept \(id)" : $0 }
    }

    /// Marks a regression if the user has accepted its risk.
    func accepting(_ regression: DiffResult.Change) -> DiffResult.Change {
        var regression: DiffResult.Change = regression
        regression.accepted = reason(forAccepting: regression.id)
        return regression
    }

    /// Marks the rollout's harms that the user has accepted. Lost data can be accepted, but a cluster that stays broken
    /// can't. Accepting `rolling-restart` covers only the harms that any restart has, not those that the change adds.
    func accepting(_ rollout: RolloutResult) -> RolloutResult {
        var rollout = rollout
        for (index, harm) in rollout.harms.enumerated() {
            guard harm.id == .lostKeys || harm.evictedFraction != nil else { continue }
            rollout.harms[index].accepted = harm.accepted ?? reason(forAccepting: AcceptedRisk.lostKeys)
        }
        for (index, harm) in rollout.harms.enumerated() where [.lostKeys, .emptiedReplicas].contains(harm.id) {
            let restartReason = harm.ofAnyRestart ? reason(forAccepting: FaultKind.rollingRestart.rawValue) : nil
            rollout.harms[index].accepted = harm.accepted ?? reason(forAccepting: "rollout") ?? restartReason
        }
        return rollout
    }

    /// Nil if there is no gate. Regressions come from `DiffResult.conditions`, and the time limits are judged here.
    func judge(_ clusters: [DiffResult.Cluster], gone: [String]) -> GateResult? {
        let regressions: [GateCondition] = DiffResult.conditions(of: clusters, gone: gone)
        guard downtimeLimit != nil || clientLimit != nil else { return failsOnWorse ? .init(regressions) : nil }
        // A cluster that the change deletes ("gone") counts even without --fail-on worse.
        var conditions = regressions.filter { failsOnWorse || $0.id == "gone" }
        for cluster in clusters {
            if let downtimeLimit {
                let (verdict, found) = Self.judgeRollout(of: cluster, within: downtimeLimit)
                conditions.append(
                    GateCondition(
                        id: "rollout", cluster: cluster.name, verdict: verdict, found: found,
                        allowed: "\(Digits.shortest(downtimeLimit, 3)) s of downtime"))
            }
            if let clientLimit = clientLimit.map({ Double($0) / 1e9 }) {
                let (verdict, found) = Self.judgeClients(of: cluster, within: clientLimit)
                conditions.append(
                    GateCondition(
                        id: Gate.clientsID, cluster: cluster.name, verdict: verdict, found: found,
                        allowed: "\(Digits.shortest(clientLimit, 3)) s"))
                conditions += [cluster.clientsAfter].compactMap(\.self)
            }
        }
        return .init(conditions)
    }

    private static func judgeClients(of cluster: DiffResult.Cluster, within limit: Double) -> Judgement {
        // Without a downtime limit, this only checks that the rollout itself succeeds.
        let rolloutJudgement = judgeRollout(of: cluster, within: .infinity)
        guard let rollout = cluster.rollout, rolloutJudgement.verdict != .failed else { return rolloutJudgement }
        guard let waits = rollout.clients else { return (.undecided, "no clients were simulated in this rollout") }
        let slowClients = waits.filter { ($0.seconds ?? .infinity) > limit }.map {
            "\($0.client) \(ClientWaitText.time($0.seconds))"
        }
        // One slow library fails the gate, even if other libraries are unknown.
        guard let coversAllClients = rollout.coversAllClients, coversAllClients || !slowClients.isEmpty else {
            return (.undecided, "the input does not show all libraries in use, so name them with --client")
        }
        guard slowClients.isEmpty else {
            return (.failed, "clients wait longer: \(slowClients.joined(separator: ", "))")
        }
        return rolloutJudgement.verdict == .passed ? (.passed, "no client waits longer") : rolloutJudgement
    }

    /// Judges `rollout:LIMIT`, with the limit in seconds. A rollout that loses keys but stays within the limit passes
    /// this condition, and fails only `worse`.
    private static func judgeRollout(of cluster: DiffResult.Cluster, within limit: Double) -> Judgement {
        if let harm = cluster.fields.first(where: { $0.class == .harmful }) {
            return (.failed, "\(harm.object): \(harm.reason)")
        }
        guard let rollout = cluster.rollout else {
            if let doubt = cluster.fields.first(where: { $0.class == .notUnderstood && $0.vouched == nil }) {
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
        let isInDoubt = !cluster.unknown.isEmpty
        if downtime > limit || isBroken { return (.failed, rollout.summary) }
        return (isInDoubt ? .undecided : .passed, rollout.summary)
    }
}
