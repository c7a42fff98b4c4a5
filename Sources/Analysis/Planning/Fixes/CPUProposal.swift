import Kubernetes
import Runbook
package import SystemModel

/// Requests and limits that let servers load their dataset faster. The gain depends on the workload, so the caller
/// supplies the changed model.
package struct CPUProposal: Sendable {
    /// The CPU of the servers' containers before and after the change, in millicores; 0 if it is not set.
    package typealias Change = (now: Int, then: Int)

    let model: SystemModel
    let limit: Change?
    let request: Change?

    package init(model: SystemModel, limit: Change?, request: Change?) {
        self.model = model
        self.limit = limit
        self.request = request
    }

    var proposal: Proposal {
        func clause(_ field: String, _ change: Change) -> String {
            let today = change.now > 0 ? Self.text(change.now) : "none"
            return "\(field) \(Self.text(change.then)) instead of \(today)"
        }
        var changes: [String] = []
        if let limit { changes.append(clause("limits.cpu", limit)) }
        if let request { changes.append(clause("requests.cpu", request)) }
        return Proposal(
            kind: .moreProcessor, title: changes.joined(separator: ", and "), files: files, steps: notes)
    }

    private static func text(_ milli: Int) -> String { milli % 1000 == 0 ? "\(milli / 1000)" : "\(milli)m" }

    /// Writes the changed model's requests and limits: in one edit if all workloads have the same, else in one each.
    private var files: FileChange {
        guard case .kubernetes(let deployment) = model.deployment else { return FileChange() }
        let edits = deployment.containers.map { container -> FileChange.Edit in
            let amounts = [("requests", container.requests.cpuMilli), ("limits", container.limits.cpuMilli)]
            let resources = amounts.compactMap { name, milli in
                milli.map { Fragment.Entry(name, ["cpu": .string(Self.text($0))]) }
            }
            return .container([.init("resources", .map(resources))])
        }
        guard edits.contains(where: { $0 != edits[0] }) else { return FileChange([edits[0]]) }
        return FileChange(zip(deployment.roster.sets, edits).map { workload, edit in .only(workload.name, edit) })
    }

    /// The files often show only one namespace's pods, so the free CPU of the workers is not known.
    private var notes: [Step] {
        guard request != nil else { return [] }
        return [.note("a pod stays Pending if no worker has that much CPU free: see kubectl describe nodes")]
    }
}
