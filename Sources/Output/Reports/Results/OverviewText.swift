import Wording

/// `rehearse.overview/v1` on a terminal: the screen of one cluster, or a line for each of several.
package struct OverviewText {
    private let root: ResultValue
    private let runs: Int
    private let width: Int

    package init(_ root: ResultValue, replications runs: Int, width: Int) {
        self.root = root
        self.runs = runs
        self.width = width
    }

    package var lines: [String] {
        let clusters = root.list("clusters")
        let pages =
            clusters.count == 1
            ? OverviewScreen(clusters[0], replications: runs, width: width).lines : several(clusters)
        return pages + gate
    }

    private func several(_ clusters: [ResultValue]) -> [String] {
        func down(_ cluster: ResultValue) -> Int { cluster[path: "counts.down"]?.integer ?? 0 }
        func name(_ cluster: ResultValue) -> String { cluster["name"]?.text ?? "?" }
        let longest = clusters.map { name($0).count }.max() ?? 0
        let rows = clusters.sorted { down($0) > down($1) }.map { cluster in
            let word = down(cluster) > 0 ? "DOWN" : (cluster[path: "counts.warn"]?.integer ?? 0) > 0 ? "WARN" : "OK  "
            let padding = String(repeating: " ", count: longest - name(cluster).count)
            return "\(word)  \(name(cluster))\(padding)  \(down(cluster)) DOWN, "
                + "\(cluster[path: "counts.warn"]?.scalar ?? "0") WARN  \(cluster["headline"]?.text ?? "")"
        }
        let count = clusters.count { down($0) > 0 }
        return [
            "\(clusters.count) clusters: \(count) with DOWN. One of them: add --set environment.redis.statefulSet=NAME"
        ] + rows
    }

    /// What was asked, allowed and found: only here does the word FAILED appear.
    private var gate: [String] {
        guard let gate = root["gate"] else { return [] }
        let conditions = gate.list("conditions")
        let rows = conditions.map { condition in
            (["verdict"] + (root.list("clusters").count > 1 ? ["cluster"] : []) + ["id", "found"])
                .map { condition[$0]?.text ?? "?" }.joined(separator: "  ")
                + "   allowed: \(condition["allowed"]?.text ?? "-")"
        }
        let failed = conditions.count { $0["verdict"]?.text == "FAILED" }
        let undecided = conditions.count { $0["verdict"]?.text == "undecided" }
        return rows.isEmpty
            ? []
            : [""] + rows + [
                "\(failed) of \(Phrase.count(conditions.count, "condition")) failed"
                    + (undecided > 0 ? ", \(undecided) undecided" : "")
            ]
    }
}
