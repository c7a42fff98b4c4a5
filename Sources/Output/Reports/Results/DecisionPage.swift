import Wording

/// Where the scheduler puts one pod (`rehearse.place-one/v1`) as a report, with each node's filters and scores where
/// there is room.
struct DecisionPage {
    let root: ResultValue
    let room: Report.Room

    private var nodes: [ResultValue] { root.list("nodes") }

    private func isFeasible(_ node: ResultValue) -> Bool { node["feasible"]?.boolean == true }

    var report: Report {
        let pod = root["pod"]?.text ?? "The pod"
        var report = Report(
            title: "\(pod): its node", question: "Where does the scheduler put \(pod)?", answer: [answer(pod)])
        Envelope(root: root).fill(&report)
        report.validation = []
        report.opening = [Report.Section("", [.line(answer(pod))])]
        guard room != .narrow else { return report }
        report.sections = nodes.map(section)
        if nodes.contains(where: { !isFeasible($0) && $0["scores"]?.members.isEmpty == false }) {
            report.closing = [
                .line("Scores of a node that is out show what it would have had; the scheduler never computes them.")
            ]
        }
        return report
    }

    private func answer(_ pod: String) -> String {
        let rules =
            "(scheduler of Kubernetes \(root["kubernetes"]?.text ?? "?"), \(root["kubernetesReason"]?.text ?? "?"))"
        guard let chosen = root["chosen"]?.text else {
            return "\(pod) stays Pending \(rules): \(root["unschedulable"]?.text ?? "")"
        }
        let tied = root["tied"]?.texts ?? []
        let why =
            tied.count > 1
            ? "by a coin flip among \(tied.joined(separator: ", "))"
            : nodes.count(where: isFeasible) > 1 ? "by its score" : "the only node that passes the filters"
        return "\(pod) goes to \(chosen), \(why) \(rules)"
    }

    private func section(_ node: ResultValue) -> Report.Section {
        let state = isFeasible(node) ? "total \(node["total"]?.scalar ?? "?")" : "out"
        let filters = (node["filters"]?.members ?? []).map { [$0.name, $0.value.scalar ?? ""] }
        let scores = (node["scores"]?.members ?? []).map { name, score in
            [name, score.scalar ?? "?", "x \(root["weights"]?[name]?.scalar ?? "1")"]
        }
        return Report.Section(
            "\(node["node"]?.text ?? "?"): \(state)",
            [.table([], filters, left: [0, 1])] + (scores.isEmpty ? [] : [.table([], scores, left: [0, 2])]))
    }
}
