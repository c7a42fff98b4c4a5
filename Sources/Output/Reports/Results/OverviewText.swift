package import Results
import Wording

/// `rehearse.overview/v1` on a terminal: the screen of one cluster, or a line for each of several.
package struct OverviewText {
    private let result: OverviewResult
    private let width: Int

    package init(_ result: OverviewResult, width: Int) {
        self.result = result
        self.width = width
    }

    package var lines: [String] {
        guard result.clusters.count == 1 else { return several + gate }
        return OverviewScreen(result.clusters[0], width: width, patch: result.patch).lines + gate
    }

    private var several: [String] {
        let clusters = result.clusters
        let longest = clusters.map(\.name.count).max() ?? 0
        let rows = clusters.sorted { $0.counts.down > $1.counts.down }.map { cluster in
            let padding = String(repeating: " ", count: longest - cluster.name.count)
            return "\(label(of: cluster))  \(cluster.name)\(padding)  \(cluster.counts.down) DOWN, "
                + "\(cluster.counts.warn) WARN  \(cluster.headline)"
        }
        let count = clusters.count { $0.counts.down > 0 }
        return [
            "\(clusters.count) clusters: \(count) with DOWN. One of them: add --set environment.redis.statefulSet=NAME"
        ] + rows
    }

    private func label(of cluster: ClusterOverview) -> String {
        if cluster.counts.down > 0 { return "DOWN" }
        if cluster.counts.warn > 0 { return "WARN" }
        return cluster.events.contains { $0.status == .unknown } ? "?   " : "OK  "
    }

    /// The conditions, their limits and their results. The word FAILED appears only here.
    private var gate: [String] {
        guard let conditions = result.gate?.conditions, !conditions.isEmpty else { return [] }
        let rows = conditions.flatMap { condition in
            let cluster = result.clusters.count > 1 ? [condition.cluster] : []
            let columns = [condition.verdict.rawValue] + cluster + [condition.id, condition.found]
            var commands: [String] = []
            for case let command? in (condition.needs ?? []).map(\.command) where !commands.contains(command) {
                commands.append(command)
            }
            return [columns.joined(separator: "  ") + "   allowed: \(condition.allowed)"]
                + commands.map { "  to decide: \($0)" }
        }
        let (failed, undecided) = (
            conditions.count { $0.verdict == .failed }, conditions.count { $0.verdict == .undecided }
        )
        return [""] + rows + [
            "\(failed) of \(Phrase.count(conditions.count, "condition")) failed"
                + (undecided > 0 ? ", \(undecided) undecided" : "")
        ]
    }
}
