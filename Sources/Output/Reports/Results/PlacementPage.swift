import Wording

/// Where the scheduler puts the pods (`rehearse.place/v1`) as a report.
struct PlacementPage {
    let root: ResultValue
    let room: Report.Room

    var report: Report {
        var report = Report(
            title: "\(root["model"]?.text ?? "A model"): placement",
            question:
                "Does a master share a worker with its own replica now, and would it if the pods were recreated?",
            answer: [root["answer"]?.text ?? "The result names no answer."])
        Envelope(root: root).fill(&report)
        report.opening = [heading]
        let today = root["today"].flatMap { PlacementMap(placement: $0).figure }
        report.sections = [
            Report.Section("Where the pods are now", [today].compact, isInDrawing: true),
            Report.Section(
                "If the pods are recreated",
                [.table([], (root["probabilities"]?.members ?? []).map(claim), left: [0, 3])], isPlain: true),
            Report.Section("Placements of \(span), the likeliest first", listing),
        ].filter { !$0.isEmpty }
        report.drawing = root["today"].flatMap(picture).map { .pictures([$0]) }
        return report
    }

    private func picture(of today: ResultValue) -> ScenePicture? {
        let scene = ClusterScene(placement: today)
        guard !scene.servers.isEmpty else { return nil }
        return ScenePicture(
            title: "Where the pods are now", text: PlacementMap(placement: today).remarks, scene: scene)
    }

    private var heading: Report.Section {
        let sets = "\(root["controller"]?.text ?? "statefulset")/\(root["statefulSet"]?.text ?? "?")"
        let trials = root["trials"]?.integer.map {
            "\(Phrase.count($0, "trial")), seed \(root["seed"]?.scalar ?? "?")"
        }
        return Report.Section(
            "",
            [
                .line(
                    lead: "\(root["model"]?.text ?? "A model"), \(sets)",
                    ": \(Phrase.count(pods.count, "pod")), scheduler of Kubernetes \(root["kubernetes"]?.text ?? "?")"),
                .line(trials ?? "Exact: every random choice of the scheduler and the volume binder was followed"),
                .paragraph(root["answer"]?.text ?? ""),
            ])
    }

    // MARK: Probabilities

    private func claim(_ name: String, _ share: ResultValue) -> [String] {
        let interval = share["interval"]?.interval.map { "(95 %: \(Amounts.percents($0)))" }
        return [share["words"]?.text ?? ResultValue.words(for: name)] + PlacementPage.cells(share) + [interval ?? ""]
    }

    /// In percent, and exactly where that is known.
    private static func cells(_ probability: ResultValue?) -> [String] {
        [probability?["value"]?.number.map(Phrase.percent) ?? "-", probability?["fraction"]?.text ?? ""]
    }

    // MARK: Placements

    private var placements: [ResultValue] { root.list("placements") }

    /// The pods of one set are called after it.
    private var pods: [String] {
        if let names = root["pods"]?.texts { return names }
        let set = root["statefulSet"]?.text ?? "pod"
        return (0..<(placements.map { $0["nodes"]?.elements.count ?? 0 }.max() ?? 0)).map { "\(set)-\($0)" }
    }

    private var span: String {
        root["pods"] == nil ? "\(pods.first ?? "-") to \(pods.last ?? "-")" : pods.joined(separator: ", ")
    }

    /// Placements listed before the rest is summed up.
    private static let listed = 20
    /// Trials that must have met a placement before it is worth a line: fewer say next to nothing about its share.
    private static let fewestTrials = 10

    private var listing: [Report.Block] {
        func probability(_ placement: ResultValue) -> Double { placement[path: "probability.value"]?.number ?? 0 }
        let least = root["trials"]?.number.map { Double(PlacementPage.fewestTrials) / $0 - 1e-9 } ?? 0
        let shown = placements.prefix(room == .narrow ? PlacementPage.listed : placements.count).prefix {
            probability($0) >= least
        }
        let rows = shown.map { placement in
            let absent = placement.list("notCreated").map(\.integer)
            let nodes = placement.list("nodes").enumerated().map { pod, node in
                node.text ?? (absent.contains(pod) ? "-" : "Pending")
            }
            return PlacementPage.cells(placement["probability"]) + [nodes.joined(separator: " ")]
        }
        let rest = placements.dropFirst(shown.count)
        let share = rest.reduce(0) { $0 + probability($1) }
        let others =
            "  and \(Phrase.count(rest.count, "other")) with \(Phrase.percent(share)) together (-o wide lists all)"
        return (rows.isEmpty ? [] : [.table([], rows, left: [2])])
            + (rest.isEmpty ? [] : [.line(others)])
            + (root["pending"]?.texts ?? []).map { .line("  Pending: \($0)") }
    }
}
