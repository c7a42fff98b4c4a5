import ModelSources
package import RedisCluster
import RedisText

/// CLUSTER NODES and the servers' own answers as they were given, whether or not they fit the pods.
package struct ListedState: Sendable {
    package struct Report: Sendable {
        /// The server's own line of CLUSTER NODES.
        package let line: ClusterView.Node
        /// Nil without its INFO.
        package let keys: Double?
    }

    package let nodes: [ClusterView.Node]
    /// By the name of the pod.
    package private(set) var reports: [String: Report] = [:]

    init(_ directory: ModelDirectory) {
        nodes = directory.listing.map { $0.members + $0.leftOut } ?? []
        for report in directory.reports {
            guard let pod = report.pod, let line = report.node else { continue }
            reports[pod] = Report(line: line, keys: report.info.isEmpty ? nil : report.keyCount("keys"))
        }
    }
}
