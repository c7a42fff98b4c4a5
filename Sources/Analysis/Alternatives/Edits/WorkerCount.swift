import InputFields
import SavedText
import Settings
import SystemModel

/// The option `--set cluster.workers=N`, which `PodMover.setWorkersOnly` carries out.
struct WorkerCount: Sendable {
    private static let range: ClosedRange<Int> = 1...600

    private let count: Int
    private let location: InputLocation

    /// Nil if the option is not given.
    init?(_ overrides: [String]) throws(ModelError) {
        let options = overrides.compactMap { Override($0, log: DiagnosticLog()) }
        guard let option = options.last(where: { $0.reach == .workers }) else { return nil }
        guard let count = Int(option.value), Self.range.contains(count) else {
            throw ModelError([
                Diagnostic(
                    at: option.location, "not a number of workers",
                    "expected a whole number from \(Self.range.lowerBound) to \(Self.range.upperBound)",
                    instead: "write --set \(Override.workersKey)=3")
            ])
        }
        self.count = count
        location = option.location
    }

    func apply(to model: inout SystemModel) -> Notes {
        var notes = Notes()
        guard var deployment = model.kubernetes else { return notes }
        let before = deployment.placement ?? []
        if count > deployment.usableWorkers.count {
            notes.warn(
                at: location, "the new workers stay empty", "\(Override.workersKey) adds workers, and moves no pod",
                instead: "write --set workers=\(count) to spread the pods and roles over them too")
        }
        let removed = PodMover.setWorkersOnly(count, in: &deployment)
        model.deployment = .kubernetes(deployment)
        guard !removed.isEmpty else { return notes }
        let names =
            PrintableText.line(of: removed.prefix(6).joined(separator: ", ")) + (removed.count > 6 ? ", ..." : "")
        notes.assume(
            Override.workersKey,
            "without \(names): their servers move and keep their roles; their other pods are left out")
        let pending = before.indices.filter { before[$0] != nil && deployment.placement?[$0] == nil }
        guard let first = pending.first else { return notes }
        for pod in pending { model.servers[pod].health = Fact(.down, .option) }
        let pods = model.name(ofProcess: first) + (pending.count > 1 ? " and \(pending.count - 1) more" : "")
        notes.warn(
            at: location, "without \(names), \(pods) would stay Pending",
            "the requests, the scheduling rules or the volumes allow no other worker",
            instead: "keep more workers, or change the manifests")
        return notes
    }
}
