import InputFields
import ModelFile
import SavedText
import SystemModel

/// Classifies changed requests, limits and buffer sizes. The simulator schedules pods on known workers and enforces
/// the server's memory limit, so these rules only add the risks that it can't see.
extension VersionPair {
    private static let mebibyte: Double = 1_048_576
    /// Without Node objects, workers are assumed to have room for any request up to these.
    private static let usualRequests: [String: Double] = [
        "cpu": 16, "memory": 65_536 * mebibyte, "ephemeral-storage": 102_400 * mebibyte,
    ]

    func judgeResource(_ field: FieldDifference) -> FieldClass {
        guard let name = field.path.parts.last, let amount = field.new?.amount, amount > 0 else { return .simulated }
        let isLimit = field.path.parts.contains("limits")
        if isLimit, amount < field.old?.amount ?? .infinity, let result = judgeLowerLimit(of: name, amount) {
            return result
        }
        // Only requests are scheduled, but a limit is the request too if there is none.
        if isLimit, hasRequest(besides: field) { return .simulated }
        let usual = Self.usualRequests[name] ?? 0
        guard amount > max(usual, field.old?.amount ?? 0), !new.loaded.model.evidence.workers.isKnown else {
            return .simulated
        }
        return .notUnderstood("the input does not show that any worker has that much")
    }

    private func hasRequest(besides limit: FieldDifference) -> Bool {
        var node = limit.object.new
        for part in limit.path.parts {
            if part.hasPrefix("[") {
                node = node?.elements?.first { $0["name"]?.text == String(part.dropFirst().dropLast()) }
            } else {
                node = node?[part == "limits" ? "requests" : part]
            }
        }
        return node?.amount != nil
    }

    /// The harm that a changed directive could do under an unknown workload. Nil if the workload is known, because
    /// the capacity model then checks the limits.
    func riskUnderLoad(of directive: String) -> String? {
        guard new.loaded.model.workload?.isSizeKnown != true else { return nil }
        let before = old.loaded.acceptedSizingDirectives
        let after = new.loaded.acceptedSizingDirectives
        // A policy with a higher rank may evict more keys.
        func evictionRank(_ policy: String) -> Int {
            ["noeviction", "volatile", "allkeys"].firstIndex(where: policy.hasPrefix) ?? 0
        }
        let evictsLess = evictionRank(after.maxMemoryPolicy) < evictionRank(before.maxMemoryPolicy)
        // 0 means no limit.
        func isStricter(_ limit: Double, than earlier: Double) -> Bool {
            limit > 0 && (limit < earlier || earlier == 0)
        }
        switch directive {
        case "maxmemory-policy" where evictsLess && min(before.maxMemory, after.maxMemory) > 0:
            return "a full server refuses writes where it evicts keys today"
        case "maxmemory" where before.maxMemory > 0 && after.maxMemory == 0:
            return "without it, a server that is full today grows until it is OOM-killed"
        case "client-output-buffer-limit"
        where isStricter(after.replicaBufferHard, than: before.replicaBufferHard)
            || isStricter(after.replicaBufferSoft, than: before.replicaBufferSoft):
            return "a full resync never ends if the writes during it exceed the smaller buffer"
        default: return nil
        }
    }

    private func judgeLowerLimit(of name: String, _ bytes: Double) -> FieldClass? {
        guard name == "memory" || name == "ephemeral-storage" else { return nil }
        if bytes < Self.mebibyte {
            return .harmful(
                .failedStart, "a limit of \(name) is below 1Mi: no new pod keeps running",
                advice: "write the unit Mi or Gi; a plain number is bytes, and m is a thousandth of a byte")
        }
        if bytes < 10 * Self.mebibyte { return .notUnderstood("a container may need more, even to start") }
        let keepsDataInPod = new.deployment.files.contains { $0.dataset < .worker }
        guard name == "ephemeral-storage", keepsDataInPod else { return nil }
        return .notUnderstood("the kubelet evicts a pod whose files exceed it")
    }
}
