package import InputFields
package import Kubernetes

/// The names that people and kubectl use for the servers' workload, which may be a Deployment.
extension StatefulSet {
    /// `deployment/cache-0`
    package var reference: String { "\(controller.reference)/\(name)" }
}

extension StatefulSet.Controller {
    fileprivate var reference: String { rawValue.lowercased() }
}

extension [StatefulSet] {
    /// `StatefulSet redis`, `Deployments a, b`.
    package var displayName: String { "\(kind) \(names)" }

    /// `StatefulSet`, `Deployments`.
    package var kind: String { (first?.controller ?? .statefulSet).rawValue + (count == 1 ? "" : "s") }

    package var names: String { map(\.name).joined(separator: ", ") }

    /// `statefulset/redis-leader, redis-follower`
    package var reference: String { "\((first?.controller ?? .statefulSet).reference)/\(names)" }
}

extension [Finding] {
    /// Renames `statefulset/NAME` in findings about Deployments, and merges identical findings.
    package func naming(_ sets: [StatefulSet]) -> [Finding] {
        let deployments = Set(sets.filter { $0.controller == .deployment }.map(\.name))
        guard !deployments.isEmpty else { return self }
        var named: [Finding] = []
        for var finding in self {
            let parts = finding.object.split(separator: "/", maxSplits: 1).map(String.init)
            guard parts.count == 2, ["statefulset", "deployment"].contains(parts[0]),
                let first = parts[1].split(separator: ",").first, deployments.contains(String(first))
            else {
                named.append(finding)
                continue
            }
            finding.object = "deployment/" + parts[1]
            let same = named.firstIndex {
                $0.object.hasPrefix("deployment/") && $0.severity == finding.severity
                    && $0.sentence == finding.sentence && $0.advice == finding.advice
            }
            if let same {
                if !named[same].object.hasSuffix(parts[1]) { named[same].object += ", " + parts[1] }
            } else {
                named.append(finding)
            }
        }
        return named
    }
}
