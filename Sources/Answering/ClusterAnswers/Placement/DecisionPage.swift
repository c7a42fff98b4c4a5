package import Documents

/// The scheduler's decision for one pod (`rehearse.place-one/v1`), with each worker's filters and scores.
struct DecisionPage {
    let result: PodPlacementResult

    private var nodes: [PodPlacementResult.Node] { result.nodes }

    var screen: [Report.Section] { [Report.Section("", [.line(answer(result.pod))])] }

    var report: Report {
        let pod = result.pod
        var report = Report(
            title: "\(pod): scheduling", question: "Where does the scheduler put \(pod)?", answer: [answer(pod)])
        report.opening = screen
        report.sections = nodes.map(section)
        if nodes.contains(where: { !$0.feasible && !$0.scores.entries.isEmpty }) {
            report.closing = [
                .line("Scores of filtered-out nodes are hypothetical: the scheduler never computes them.")
            ]
        }
        return report
    }

    private func answer(_ pod: String) -> String {
        let rules = "(scheduler of Kubernetes \(result.kubernetes), \(result.kubernetesReason))"
        guard let chosen = result.chosen else {
            return "\(pod) stays Pending \(rules): \(result.unschedulable ?? "")"
        }
        let tied = result.tied
        var why = "the only node that passes the filters"
        if nodes.count(where: \.feasible) > 1 { why = "the node with the highest score" }
        if tied.count > 1 { why = "chosen at random among \(tied.joined(separator: ", "))" }
        return "\(pod) goes to \(chosen), \(why) \(rules)"
    }

    private func section(_ node: PodPlacementResult.Node) -> Report.Section {
        let state = node.feasible ? "total \(node.total)" : "filtered out"
        let filters = node.filters.entries.map { [$0.key, $0.value] }
        let scores = node.scores.entries.map { name, score in [name, "\(score)", "x \(result.weights[name] ?? 1)"] }
        return Report.Section(
            "\(node.node): \(state)",
            [.table([], filters, left: [0, 1])] + (scores.isEmpty ? [] : [.table([], scores, left: [0, 2])]))
    }
}

extension PodPlacementResult: Reportable {
    package var document: Document {
        let page = DecisionPage(result: self)
        return Document(screen: page.screen, report: page.report.headed(by: dashboard))
    }
}

extension PodPlacementResult {
    package var dashboard: Dashboard {
        let tone: Tone = chosen == nil ? .down : .neutral
        let rows = nodes.map { node in
            BarChart.Row(
                label: node.node, value: node.feasible ? "\(node.total)" : "filtered out",
                tone: node.node == chosen ? .neutral : .unknown, marks: node.feasible ? [.bar(Double(node.total))] : [])
        }
        return Dashboard(
            tone: tone, verdict: chosen.map { "\(pod) goes to \($0)" } ?? "\(pod) stays Pending",
            explanation: [unschedulable].compactMap(\.self),
            tiles: [
                Tile("\(nodes.count(where: \.feasible)) of \(nodes.count)", "workers pass the filters", tone),
                Tile(kubernetes, "version of the scheduler"),
            ], cards: [Report.Section("Score of each worker", [.bars(BarChart(rows: rows))])])
    }
}
