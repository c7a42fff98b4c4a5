import Wording

/// What is dangerous and what helps (`rehearse.advise/v1`) as a report.
struct AdvicePage {
    let root: ResultValue

    var report: Report {
        let map = root["placement"].flatMap { PlacementMap(servers: $0).figure }
        let pictures = pictures
        let helpful = proposals.filter(isAdvised)
        let others = proposals.filter { !isAdvised($0) }
        var report = StudyFrame(root: root).report(
            "advice", question: "Which single failure is fatal, and what should be changed?", subject: "Advice for",
            details: anyMachine,
            sections: [
                Report.Section("Where the servers are", [map].compact, isInDrawing: true), machines, zones, servers,
                faults, rescue,
            ] + helpful.enumerated().map { proposal($0.element, number: $0.offset + 1) } + [dismissed(others)])
        report.drawing = pictures.isEmpty ? nil : .pictures(pictures)
        return report
    }

    // MARK: Pictures

    /// The cluster as it is, after the worst loss, and after the same loss with the change that is advised first.
    private var pictures: [ScenePicture] {
        let zones = root.list("zones").filter { $0["machines"] != nil }
        guard let now = PlacedCluster(root["placement"], servers: root.list("placement.servers"), zones: zones),
            let (name, machines) = worstLoss
        else { return [] }
        let lost = now.losing(machines)
        let title = isPlaced ? "As it is" : shown.capitalizedFirst
        var pictures = [
            ScenePicture(title: title, text: now.verdict, scene: now.scene),
            ScenePicture(title: "\(name) is lost", text: lost.verdict, scene: lost.scene),
        ]
        let changed = PlacedCluster(root["placement"], servers: root.list("proposed.servers"), zones: zones)?
            .losing(machines)
        if let changed, changed.scene.unserved.count < lost.scene.unserved.count {
            let change = root[path: "proposed.title"]?.text ?? "a change"
            pictures.append(
                ScenePicture(
                    title: "\(name) is lost, but with a change", text: "\(change). \(changed.verdict)",
                    scene: changed.scene))
        }
        return pictures
    }

    /// What is fatal, or else what takes most masters.
    private var worstLoss: (name: String, machines: [String])? {
        if let machine = root["dangerous"]?.texts.first { return (machine, [machine]) }
        if let name = root["dangerousZones"]?.texts.first,
            let zone = root.list("zones").first(where: { $0["name"]?.text == name })
        {
            return (name, zone["machines"]?.texts ?? [])
        }
        let machines = root.list("machines").map { ($0["name"]?.text ?? "?", $0.list("mastersLost").count) }
        return machines.max { $0.1 < $1.1 }.map { ($0.0, [$0.0]) }
    }

    private var proposals: [ResultValue] { root.list("proposals") }

    /// "helps", "helps at a price", or "would help if ...".
    private func isAdvised(_ proposal: ResultValue) -> Bool {
        ["helps", "would help"].contains { proposal["verdict"]?.text?.hasPrefix($0) == true }
    }

    /// For a known placement, the answer already says this.
    private var anyMachine: [String] {
        guard !isPlaced, let share = root["survivesAnyMachine"]?.number else { return [] }
        return [
            "Over all placements of the scheduler the loss of any one machine is survived with a probability of "
                + "\(Phrase.percent(share))."
        ]
    }

    /// The files say where the pods are, so that nothing is drawn.
    private var isPlaced: Bool { root[path: "placement.known"]?.boolean == true }

    private var server: String { Envelope(root: root).isKubernetes ? "pod" : "process" }

    // MARK: By the rules

    private var machines: Report.Section {
        let servers = server == "pod" ? "pods" : "processes"
        let text =
            isPlaced
            ? "With the \(servers) where they are now, by the rules of the protocol:"
            : "The scheduler decides where the pods go. This is \(shown), "
                + "\(Phrase.percent(root[path: "placement.probability"]?.number ?? 0)) likely"
                + (root[path: "placement.trials"]?.scalar.map { " (of \($0) drawn)" } ?? "") + ":"
        return Report.Section(
            "A machine is lost permanently", [.paragraph(text), .table(places("machines", "machine lost"))])
    }

    /// One of many equally likely placements says little.
    private var shown: String {
        root[path: "placement.alike"]?.scalar.map { "one of \($0) placements that are about as likely" }
            ?? "the likeliest placement"
    }

    /// Zones and other fault domains, with all their machines.
    private var zones: Report.Section {
        let kind = root["zones"]?.elements.first?["kind"]?.text ?? "zone"
        let article = kind.first.map("aeiou".contains) == true ? "An" : "A"
        return Report.Section(
            "\(article) \(kind) is lost permanently, with all its machines", [.table(places("zones", "lost"))])
    }

    private func places(_ list: String, _ noun: String) -> Report.Table {
        let rows = root.list(list).map { row -> [String] in
            var cells = safety(row)
            // With a master down already, it may depend on which replica replaces it.
            if isPlaced, let share = row[path: "probabilities.recovers"]?.number, share > 0, share < 1 {
                cells[4] += " in \(Phrase.percent(1 - share))"
            }
            // Mention it if the simulation contradicts the rules.
            if let share = row["simulated"]?.number { cells[4] += ", but simulated in \(Phrase.percent(share))" }
            return cells + (isPlaced ? [] : [share(row, "recovers")]) + [afterFailover(row)]
        }
        let header =
            AdvicePage.safety(noun) + (isPlaced ? [] : ["over all placements"]) + ["after the next failover"]
        return Report.Table(header: header, rows: rows, left: Set(header.indices))
    }

    private var servers: Report.Section {
        let rows = root.list("servers").map(safety)
        return Report.Section(
            "A \(server) is lost permanently", [.table(AdvicePage.safety(server), rows, left: Set(0..<5))])
    }

    private static func safety(_ noun: String) -> [String] {
        [noun, "masters lost", "majority", "shards without a copy", "recovers"]
    }

    private func safety(_ row: ResultValue) -> [String] {
        let (left, quorum) = (row["votersLeft"]?.integer ?? 0, row["quorum"]?.integer ?? 0)
        return [
            row["name"]?.text ?? "?", names(row["mastersLost"]),
            "\(left) left, \(quorum) needed: \(left >= quorum ? "yes" : "no")", names(row["shardsWithoutCopy"]),
            row["recovers"]?.boolean == true ? "yes" : "only by hand",
        ]
    }

    private func names(_ list: ResultValue?) -> String {
        let names = list?.texts ?? []
        return names.isEmpty ? "-" : names.joined(separator: ", ")
    }

    private func share(_ row: ResultValue, _ name: String) -> String {
        row["probabilities"]?[name]?.number.map(Phrase.percent) ?? "-"
    }

    private func afterFailover(_ row: ResultValue) -> String {
        let share = "survived in \(share(row, "recoversAfterFailover"))"
        let fatal = row["fatalAfterPromotionOf"]?.texts ?? []
        let replicas = root.list("placement.servers").count { $0["master"]?.boolean == false }
        guard !fatal.isEmpty, fatal.count < replicas else { return share }
        return "\(share); fatal once \(fatal.joined(separator: ", ")) \(fatal.count == 1 ? "is" : "are") promoted"
    }

    // MARK: Simulated

    private var faults: Report.Section {
        let rows = root.list("faults").map { fault in
            [
                fault["fault"]?.text ?? "?", Amounts.share(fault["recovered"]),
                Amounts.estimate(fault["outage"], "p50"), Amounts.estimate(fault["outage"], "p99"),
                fault["why"]?.text ?? "", Amounts.stillMissing(fault),
            ]
        }
        let table = Report.Table(
            header: [
                "fault", "recovered", "write downtime, p50", "p99", "usual cause if not", "still missing",
            ], rows: rows, left: [0, 4, 5]
        ).withoutEmptyLastColumn
        return Report.Section("The same faults, simulated", [figure(table).map(Report.Block.figure) ?? .table(table)])
    }

    /// How long each fault takes slots away, if not for ever.
    private func figure(_ numbers: Report.Table) -> Report.Picture? {
        let rows = root.list("faults").prefix(16).compactMap { fault -> (name: String, bar: Chart.Bar?)? in
            guard let name = fault["fault"]?.text, let outage = fault["outage"] else { return nil }
            return (name, Amounts.bar(outage, "p50"))
        }.reversed()
        guard !rows.isEmpty else { return nil }
        let longest = max(1, rows.compactMap { $0.bar?.high }.max() ?? 1) * 1.05
        var (boxes, endless): ([Chart.Box], [Chart.Box]) = ([], [])
        var bars: [Chart.Bar] = []
        for (index, row) in rows.enumerated() {
            let place = Double(index + 1)
            let box = Chart.Box(x: 0...max(0, row.bar?.value ?? longest), y: (place - 0.3)...(place + 0.3))
            if row.bar == nil { endless.append(box) } else { boxes.append(box) }
            bars += row.bar.map { [Chart.Bar(at: place, value: $0.value, low: $0.low, high: $0.high)] } ?? []
        }
        let marks: [Chart.Mark] =
            [.boxes(boxes, .first, faint: true, name: "median outage with its 95 % interval")]
            + (endless.isEmpty ? [] : [.boxes(endless, .alert, faint: true, name: "it does not end by itself")])
            + (bars.isEmpty ? [] : [.horizontalBars(bars, .first, name: nil)])
        return Report.Picture(
            title: "Write downtime after each fault",
            description: "Simulated. The table says how often the cluster recovers, and why it does not.",
            chart: .rows(
                rows.map(\.name), x: Chart.Axis("write downtime, s", low: 0, high: longest), marks: marks),
            numbers: numbers, standIn: [.table(numbers)])
    }

    private var rescue: Report.Section {
        let machine = root[path: "rescue.machine"]?.text ?? "a machine"
        return InterventionSection(root["rescue"]?["intervention"]).section("Once \(machine) is lost")
    }

    // MARK: Proposals

    private func proposal(_ alone: ResultValue, number: Int) -> Report.Section {
        // People follow the list from the top, so a later step shows the commands and figures that hold by then.
        let proposal = alone["afterEarlierSteps"] ?? alone
        // What stays as it was is in the result.
        let changed = measures(proposal).filter { $0["effect"]?.text != "none" }
        let rows = (changed.isEmpty ? measures(proposal) : changed).map { measure in
            [
                name(measure), figure(measure, "before"), figure(measure, "after"),
                measure["effect"]?.text.flatMap { $0 == "none" ? nil : $0 } ?? "",
            ]
        }
        let text = ["outlook", "reservation"].compactMap { proposal[$0]?.text }
        let apply = proposal["apply"]?.texts ?? []
        return Report.Section(
            heading(proposal, number),
            text.map { .paragraph($0) }
                + [
                    .table(
                        ["simulated", alone["afterEarlierSteps"] == nil ? "now" : "before this step", "after", ""],
                        rows, left: [0, 3])
                ]
                + (apply.isEmpty ? [] : [.code(apply)]))
    }

    /// Each step assumes the earlier ones. A proposal that is not a step is an alternative to one.
    private func heading(_ proposal: ResultValue, _ number: Int) -> String {
        let isAlternative = number > 1 && proposal["step"] == nil && proposals.contains { $0["step"] != nil }
        return "\(isAlternative ? "Or:" : "\(number).") \(title(proposal)): it \(verdict(proposal))"
    }

    private func dismissed(_ proposals: [ResultValue]) -> Report.Section {
        let rows = proposals.map { proposal in
            let worse = measures(proposal).filter { $0["effect"]?.text == "worse" }.map { measure in
                "\(name(measure)): \(figure(measure, "before")) before, "
                    + "\(figure(measure, "after")) after"
            }
            let problems = proposal["problems"]?.texts ?? []
            return [title(proposal), verdict(proposal), (problems + worse).joined(separator: "; ")]
        }
        return Report.Section(
            "Tried, but not advised",
            proposals.compactMap { $0["reservation"]?.text }.map { .paragraph($0) }
                + [.table(["change", "verdict", "what gets worse"], rows, left: [0, 1, 2])])
    }

    private func name(_ measure: ResultValue) -> String { MeasureWords.of(measure["name"]?.text ?? "?") }
    private func title(_ proposal: ResultValue) -> String { proposal["title"]?.text ?? "A proposal" }
    private func verdict(_ proposal: ResultValue) -> String {
        (proposal["verdict"]?.text ?? "is not judged").replacing("no difference shown", with: "no visible difference")
    }
    private func measures(_ proposal: ResultValue) -> [ResultValue] { proposal.list("measures") }

    private func figure(_ measure: ResultValue, _ side: String) -> String {
        let estimate = measure[side]
        switch measure["unit"]?.text {
        case "share":
            let ends = estimate?["interval"]?.interval
            return ends.map { $0.low == $0.high } ?? true
                ? estimate?["value"]?.number.map(Phrase.percent) ?? "-" : Amounts.share(estimate)
        case "ms": return Amounts.estimate(estimate)
        default: return Amounts.amount(estimate)
        }
    }
}
