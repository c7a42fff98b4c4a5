import Results
import Wording

// The dashboards (the top of an HTML page) of the results that judge a cluster's files and layout. A tone is a status
// colour. Tones are ordered from best to worst, so `max` picks the worst.

extension CheckResult {
    var dashboard: Dashboard {
        let problemCount = findings.count { $0.severity == .problem } + scenarioErrors.count
        let warningCount = findings.count { $0.severity == .warning }
        var counts: [String] = []
        if problemCount > 0 { counts.append(Phrase.count(problemCount, "problem")) }
        if warningCount > 0 { counts.append(Phrase.count(warningCount, "warning")) }
        var tone = Tone.ok
        // Findings about the placement can't be ruled out if the roles are assumed.
        if header.roles?.notice != nil { tone = .unknown }
        if warningCount > 0 { tone = .warn }
        if problemCount > 0 { tone = .down }
        let errors = scenarioErrors.map { Markup.element("li", [Tone.down.line("PROBLEM", $0)]) }
        let seriousItems = errors + findings.filter { $0.severity != .note }.map(\.markup)
        let notes = findings.filter { $0.severity == .note }.map(\.markup)
        let lists = [
            Markup.group("ul", class: "events", seriousItems),
            Markup.folded(Phrase.count(notes.count, "note"), [Markup.group("ul", class: "events", notes)]),
        ]
        return Dashboard(
            tone: tone, verdict: "The check found \(counts.isEmpty ? "no problems" : Phrase.list(counts))",
            tiles: [
                Tile(count: problemCount, "problems", .down), Tile(count: warningCount, "warnings", .warn),
                Tile(count: notes.count, "notes", .neutral), Tile(count: guessed.count, "estimated inputs", .neutral),
            ], cards: [Card("Findings", lists)]
        ).gated(by: gate?.conditions)
    }
}

extension CheckResult.Finding {
    var tone: Tone {
        switch severity {
        case .problem: .down
        case .warning: .warn
        case .note: .neutral
        }
    }

    fileprivate var markup: String {
        let title = [tone.badge(severity.rawValue.uppercased()), Markup.text("b", object)]
        return Markup.element(
            "li",
            [Markup.element("p", class: "status", title), Markup.text("p", finding), Markup.note("Fix: \(advice)")]
        )
    }
}

extension AdviseResult {
    var dashboard: Dashboard {
        let workerNoun = header.workerNoun
        let allGroups: [(losses: [PermanentLoss], noun: String)] = [
            (machines, workerNoun), ((zones ?? []).map(\.loss), zones?.first?.kind ?? "zone"), (servers, "server"),
        ]
        let groups = allGroups.filter { !$0.losses.isEmpty }
        var tiles = groups.map { losses, noun in
            let tones = losses.map(Self.tone)
            return Tile(
                "\(tones.count { $0 == .down }) of \(losses.count)", "\(noun)s are known single points of failure",
                tones.max() ?? .unknown)
        }
        // A server whose loss is survived has only a neutral tone, which would keep the page from being green.
        let decisiveLosses = machines + (zones ?? []).map(\.loss) + servers.filter { !$0.recovers }
        var tone = decisiveLosses.map(Self.tone).max() ?? .unknown
        var verdict = "The cluster survives the loss of any one \(workerNoun)"
        let advisedChanges = proposals.map(\.alone).filter(\.isAdvised)
        if let fatal = groups.first(where: { $0.losses.map(Self.tone).contains(.down) }) {
            verdict = "The loss of one \(fatal.noun) can stop writes until you act"
        } else if tone == .unknown {
            verdict = "The input does not show whether the cluster survives every single failure"
        } else if tone == .warn || faults.contains(where: { $0.aftermath.recovered.value != 1 }) {
            tone = .warn
            verdict = "The cluster does not always survive a single failure"
        } else if !advisedChanges.isEmpty || plan?.meetsGoal == false {
            tone = .warn
            verdict = "\(verdict), but other risks remain"
        }
        tiles.append(Tile(count: advisedChanges.count, "changes are advised", .neutral))
        let rows = faults.map { fault in
            BarChart.Row(
                fault.fault, downtime: fault.outage.p50, tone: fault.aftermath.recovered.value == 1 ? .neutral : .down)
        }
        let chart = BarChart(rows: rows, note: "After a red fault, some runs don't recover.")
        let list = Markup.group("ol", class: "fixes", advisedChanges.map { Markup.text("li", $0.title) })
        let cards = [
            Card("Median write downtime", width: .half, [chart.markup]), Card("Advised changes", width: .half, [list]),
        ]
        return Dashboard(tone: tone, verdict: verdict, explanation: [study.answer], tiles: tiles, cards: cards)
    }

    private static func tone(_ loss: PermanentLoss) -> Tone {
        switch loss.verdict.verdict {
        case .survives: .ok
        case .undecided: .unknown
        case .fails: loss.recovers ? .warn : .down
        // Servers have no verdict, and neither have the workers of older results.
        case nil: loss.recovers ? .neutral : .down
        }
    }
}

extension PlaceResult {
    /// The keys of the probabilities that describe a risk.
    private static let risks = [
        "masterBesideOwnReplica", "majorityOnOneNode", "somePodPending", "shardInOneZone", "majorityInOneZone",
    ]

    var dashboard: Dashboard {
        let tiles = Self.risks.compactMap { key in
            probabilities[key].map { risk in
                Tile(
                    Phrase.percent(risk.value), "of new placements: \(risk.words ?? Amounts.phrase(for: key))",
                    risk.value > 0 ? .warn : .neutral)
            }
        }
        var tone = tiles.map(\.tone).max() ?? .unknown
        var verdict = "The scheduler spreads the masters and their replicas across workers"
        let isUnsafeToday = today.map(PlacementMap.init(placement:))?.remarks.isEmpty == false
        if isUnsafeToday {
            tone = .down
            verdict = "The current placement puts a quorum, or a master and its replica, on one worker"
        } else if tone == .warn {
            verdict = "If the pods are recreated, the scheduler may place them unsafely"
        }
        let rows = probabilities.entries.map { key, probability in
            BarChart.Row(
                label: (probability.words ?? Amounts.phrase(for: key)).capitalizedFirst,
                value: Phrase.percent(probability.value),
                tone: Self.risks.contains(key) && probability.value > 0 ? .warn : .neutral,
                marks: [.bar(probability.value)])
        }
        let card = Card("Probabilities for a new placement", [BarChart(rows: rows, end: 1).markup])
        return Dashboard(tone: tone, verdict: verdict, explanation: [answer], tiles: tiles, cards: [card])
    }
}

extension PodPlacementResult {
    var dashboard: Dashboard {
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
            ], cards: [Card("Score of each worker", [BarChart(rows: rows).markup])])
    }
}

extension DesignResult {
    var dashboard: Dashboard {
        let newCluster = designs.first.map { "A cluster on \(Phrase.count($0.workers, "worker"))" }
        let existingCluster =
            changes.isEmpty ? "The cluster" : "With \(Phrase.count(changes.count, "change")), the cluster"
        let (tone, verdict): (Tone, String) =
            switch outcome {
            case .met: (.ok, "\(newCluster ?? existingCluster) meets the goal")
            case .unmet: (.down, "No design that was tested meets the goal")
            case .undecided: (.unknown, "It is undecided whether the goal can be met")
            }
        let tiles = designs.prefix(1).flatMap { design in
            [
                Tile(Phrase.count(design.workers, "worker"), "in \(Phrase.count(design.zones, "zone"))"),
                Tile("\(design.workerGiB) GiB", "and \(Phrase.count(design.workerCores, "core")) on each worker"),
                Tile(
                    Phrase.count(design.shards, "shard"),
                    "with \(Phrase.count(design.replicasPerMaster, "replica")) each"
                ),
                Tile(design.memoryLimit, "memory limit of each pod"),
            ]
        }
        return Dashboard(tone: tone, verdict: verdict, explanation: [answer], tiles: tiles).gated(by: gate?.conditions)
    }
}
