package import InputFields
package import SavedText
package import SystemModel

/// `--set cluster.workers=N`: the same cluster on more or fewer workers.
package struct WorkerCount {
    static let key: String = "cluster.workers"
    private static let range: ClosedRange<Int> = 1...600

    private let count: Int
    private let option: Override

    /// Nil if the option is not given, or with an error logged if its value is wrong.
    package init?(_ overrides: [Override], _ log: DiagnosticLog) {
        guard let option = overrides.last(where: { $0.reach == .workers }) else { return nil }
        guard let count = Int(option.value), Self.range.contains(count) else {
            log.error(
                at: option.location, "not a number of workers",
                "expected a whole number from \(Self.range.lowerBound) to \(Self.range.upperBound)",
                instead: "write --set \(Self.key)=3")
            return nil
        }
        self.count = count
        self.option = option
    }

    package func apply(to model: inout SystemModel) -> Notes {
        var notes = Notes()
        guard var deployment = model.kubernetes else { return notes }
        let present = deployment.usableWorkers.count
        let before = deployment.placement ?? []
        for number in 0..<max(0, count - present) { deployment.addWorker(named: "added-worker-\(number + 1)") }
        let removed = deployment.spareWorkers(count: max(0, present - count))
        deployment.remove(workers: removed)
        model.deployment = .kubernetes(deployment)
        guard !removed.isEmpty else { return notes }
        let names =
            PrintableText.line(of: removed.prefix(6).joined(separator: ", ")) + (removed.count > 6 ? ", ..." : "")
        notes.assume(
            Self.key, "without \(names): their servers move and keep their roles; their other pods are left out")
        let pending = before.indices.filter { before[$0] != nil && deployment.placement?[$0] == nil }
        guard let first = pending.first else { return notes }
        for pod in pending { model.servers[pod].health = Fact(.down, .option) }
        let pods = model.name(ofProcess: first) + (pending.count > 1 ? " and \(pending.count - 1) more" : "")
        notes.warn(
            at: option.location, "without \(names), \(pods) would stay Pending",
            "the requests, the scheduling rules or the volumes allow no other worker",
            instead: "keep more workers, or change the manifests")
        return notes
    }
}
