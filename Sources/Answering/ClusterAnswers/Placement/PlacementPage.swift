package import Documents
import Wording

/// The scheduler's placements of the pods (`rehearse.place/v1`) as a report.
struct PlacementPage {
    let result: PlaceResult

    func report(listing maxCount: Int) -> Report {
        var report = Report(
            title: "\(result.model): placement",
            question:
                "Does a master share a worker with its own replica now, and would it if the pods were recreated?",
            answer: [result.answer])
        let envelope = Envelope(result.header, result.provenance, seed: result.seed, settings: result.set)
        envelope.fill(&report)
        report.opening = [heading]
        let today = result.today.flatMap { PlacementMap(placement: $0).figure }
        report.sections = [
            Report.Section("Current placement", [today].compact, isInDrawing: true),
            Report.Section(
                "If the pods are recreated",
                [.table([], result.probabilities.entries.map(probabilityRow), left: [0, 3])], isPlain: true),
            Report.Section("Placements of \(podsDescription), most likely first", listing(maxCount)),
        ].filter { !$0.isEmpty }
        report.drawing = result.today.flatMap(picture).map { .pictures([$0]) }
        return report
    }

    private func picture(of today: ServerPlacement) -> ScenePicture? {
        let scene = ClusterScene(placement: today)
        guard !scene.servers.isEmpty else { return nil }
        return ScenePicture(
            title: "Current placement", text: PlacementMap(placement: today).remarks, scene: scene)
    }

    private var heading: Report.Section {
        let workloadName = "\(result.controller ?? "statefulset")/\(result.statefulSet)"
        let trials = result.trials.map { trials in
            "\(Phrase.count(trials, "trial")), seed \(result.seed.map(String.init) ?? "?")"
        }
        return Report.Section(
            "",
            [
                .line(
                    lead: "\(result.model), \(workloadName)",
                    ": \(Phrase.count(pods.count, "pod")), scheduler of Kubernetes \(result.kubernetes)"),
                .line(trials ?? "Exact: covers every random choice of the scheduler and the volume binder"),
                .paragraph(result.answer),
            ])
    }

    // MARK: Probabilities

    private func probabilityRow(_ name: String, _ probability: PlaceResult.Probability) -> [String] {
        let interval = probability.interval.map { "(95 %: \(Amounts.percents($0)))" }
        return [probability.words ?? Amounts.phrase(for: name)] + PlacementPage.cells(probability) + [interval ?? ""]
    }

    /// The probability as a percentage, and as an exact value if that is known.
    private static func cells(_ probability: PlaceResult.Probability) -> [String] {
        [Phrase.percent(probability.value), probability.fraction?.value ?? ""]
    }

    // MARK: Placements

    private var placements: [PlaceResult.Outcome] { result.placements }

    /// The pods' names. The result omits them if they are just the StatefulSet's name with the ordinals.
    private var pods: [String] {
        result.pods ?? (0..<(placements.map(\.nodes.count).max() ?? 0)).map { "\(result.statefulSet)-\($0)" }
    }

    private var podsDescription: String {
        result.pods == nil ? "\(pods.first ?? "-") to \(pods.last ?? "-")" : pods.joined(separator: ", ")
    }

    /// The number of placements that are listed before the rest is summarized.
    fileprivate static let maxListed = 20
    /// The fewest trials that must have produced a placement for it to be listed. Fewer give no useful estimate of its
    /// probability.
    private static let minTrials = 10

    private func listing(_ maxCount: Int) -> [Report.Block] {
        // The tolerance keeps rounding from excluding a placement with exactly `minTrials`.
        let minProbability = result.trials.map { Double(PlacementPage.minTrials) / Double($0) - 1e-9 } ?? 0
        let shown = placements.prefix(maxCount).prefix { $0.probability.value >= minProbability }
        let rows = shown.map { placement in
            let uncreatedPods = placement.notCreated
            let nodes = placement.nodes.enumerated().map { pod, node in
                node ?? (uncreatedPods.contains(pod) ? "-" : "Pending")
            }
            return PlacementPage.cells(placement.probability) + [nodes.joined(separator: " ")]
        }
        let rest = placements.dropFirst(shown.count)
        let restProbability = rest.reduce(0) { $0 + $1.probability.value }
        let others =
            "  and \(Phrase.count(rest.count, "other")) with \(Phrase.percent(restProbability)) together "
            + "(-o wide lists all)"
        var blocks: [Report.Block] = []
        if !rows.isEmpty { blocks.append(.table([], rows, left: [2])) }
        if !rest.isEmpty { blocks.append(.line(others)) }
        return blocks + result.pending.map { .line("  Pending: \($0)") }
    }
}

extension PlaceResult: Reportable {
    package var document: Document {
        let page = PlacementPage(result: self)
        let brief: Report = page.report(listing: PlacementPage.maxListed)
        return Document(
            screen: brief.text(around: brief.sections), report: page.report(listing: .max).headed(by: dashboard))
    }
}

extension PlaceResult {
    /// The keys of the probabilities that describe a risk.
    private static let risks = [
        "masterBesideOwnReplica", "majorityOnOneNode", "somePodPending", "shardInOneZone", "majorityInOneZone",
    ]

    package var dashboard: Dashboard {
        let tiles = Self.risks.compactMap { key in
            probabilities[key].map { risk in
                Tile(
                    Phrase.percent(risk.value), "of new placements: \(risk.words ?? Amounts.phrase(for: key))",
                    risk.value > 0 ? .warn : .neutral)
            }
        }
        let isUnsafeToday = today.map(PlacementMap.init(placement:))?.remarks.isEmpty == false
        let tone = isUnsafeToday ? .down : tiles.map(\.tone).max() ?? .unknown
        let rows = probabilities.entries.map { key, probability in
            BarChart.Row(
                label: (probability.words ?? Amounts.phrase(for: key)).capitalizedFirst,
                value: Phrase.percent(probability.value),
                tone: Self.risks.contains(key) && probability.value > 0 ? .warn : .neutral,
                marks: [.bar(probability.value)])
        }
        let card = Report.Section("Probabilities for a new placement", [.bars(BarChart(rows: rows, end: 1))])
        return Dashboard(statement: answer, tone: tone, tiles: tiles, cards: [card])
    }
}
