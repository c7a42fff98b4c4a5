import ClusterModel
import DiscreteEvent
import Kubernetes
import Quantities
package import SystemModel

/// Requests and limits that let servers load their dataset faster. The gain depends on the demand, so the caller
/// supplies the changed model.
package struct MoreProcessor: Sendable {
    /// cpu of the servers' containers, in thousandths of a core.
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
        let changes = [("limits", limit), ("requests", request)].compactMap { name, change in
            change.map { "\(name).cpu \(Self.text($0.then)) instead of \($0.now > 0 ? Self.text($0.now) : "none")" }
        }
        return Proposal(
            kind: .moreProcessor, title: changes.joined(separator: ", and "), model: model, commands: apply)
    }

    private static func text(_ milli: Int) -> String { milli % 1000 == 0 ? "\(milli / 1000)" : "\(milli)m" }

    /// As the simulated model has them.
    private var apply: [String] {
        guard case .kubernetes(let deployment) = model.deployment else { return [] }
        var lines: [String] = []
        for container in deployment.containers {
            let amounts = [("requests", container.requests.cpuMilli), ("limits", container.limits.cpuMilli)]
            let resources = amounts.compactMap { name, milli in
                milli.map { "      \(name): {cpu: \(Self.quoted($0))}" }
            }
            let entry = ["  - name: \(container.name)", "    resources:"] + resources
            if !lines.joined(separator: "\n").contains(entry.joined(separator: "\n")) { lines += entry }
        }
        return [
            "# in \(model.podTemplate).spec, beside what is there; this restarts every pod (rehearse maintenance has "
                + "the cost)"
        ] + room + ["containers:"] + lines
    }

    /// Files often show one namespace's pods alone.
    private var room: [String] {
        request == nil
            ? [] : ["# a pod waits where no worker has so much left: kubectl describe nodes tells what is requested"]
    }

    /// YAML would read a whole number as an integer; Kubernetes accepts either form.
    private static func quoted(_ milli: Int) -> String { milli % 1000 == 0 ? "\"\(milli / 1000)\"" : "\(milli)m" }
}
