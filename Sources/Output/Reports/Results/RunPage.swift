import Wording

/// A forecast (`rehearse.run/v1`) as a report.
struct RunPage {
    let root: ResultValue
    let room: Report.Room

    /// In sentences, and as scenario files write it.
    private var horizon: String { Amounts.setting(root["horizon"]?.number ?? 0) }
    private var limit: String { Amounts.written(root["horizon"]?.number ?? 0) }
    private var replications: Int { root["replications"]?.integer ?? 0 }

    var report: Report {
        let model = root["model"]?.text ?? "A model"
        let scenario = root["scenario"]?.text ?? "a scenario"
        var report = Report(title: "\(model): \(scenario)", question: root["question"]?.text, answer: answer)
        Envelope(root: root).fill(&report)
        let settings = (root["parameters"]?.members ?? []).compactMap { parameter in
            parameter.value.scalar.map { "\(parameter.name) = \($0)" }
        }
        if !settings.isEmpty {
            report.reproduction.append(Report.Fact("The scenario's parameters", settings.joined(separator: ", ")))
        }
        let figures = RunFigures(root: root)
        let verdicts = VerdictTable.sections(root.list("expectations").map(VerdictTable.cells))
        report.opening = verdicts.opening + [heading("\(model), \(scenario)")] + remains
        report.sections =
            (verdicts.sections + [ends, InterventionSection(root["intervention"]).section("What to do then"), work]
            + outages(figures) + [
                ShardsSection(root: root, room: room).section, obstacles, EndSection(root: root, room: room).section,
                costs, stages(figures),
                ObservedSection(root: root, room: room).section,
                Report.Section("Where the servers are", [figures.placement].compact), sensitivity(figures),
            ]).filter { !$0.isEmpty }
        report.closing = closing.map { .line($0) }
        if room == .file {
            let pictures = RunPictures(root: root).all
            if !pictures.isEmpty { report.drawing = .pictures(pictures) }
        }
        return report
    }

    // MARK: The opening

    private func heading(_ title: String) -> Report.Section {
        let settings =
            (root["parameters"]?.members ?? []).map { "scenario.\($0.name)=\($0.value.scalar ?? "?")" }
            + (root["set"]?.texts ?? []).filter { !$0.hasPrefix("scenario.") }
        let count = Phrase.count(replications, "replication")
        return Report.Section(
            "",
            [
                .line(lead: title, ": \(count), seed \(root["seed"]?.scalar ?? "?"), \(root["engine"]?.text ?? "?")"),
                .paragraph(root["question"]?.text ?? ""),
            ] + (settings.isEmpty ? [] : [.line("With " + settings.joined(separator: ", "))]))
    }

    /// What is wrong at the end leads, whatever went well before.
    private var remains: [Report.Section] { remainsInWords.map { [Report.Section("", [.answer($0)])] } ?? [] }

    private var remainsInWords: String? {
        guard let remains = root["remains"], let sentence = remains["sentence"]?.text else { return nil }
        let wrong = remains["wrong"]?.integer ?? replications
        let often =
            wrong < replications ? "In \(Phrase.percent(Double(wrong) / Double(replications))) of the cases" : ""
        // Random victims differ between replications, but the outcome hardly does.
        let isExample = (remains["count"]?.integer ?? 0) < (remains["of"]?.integer ?? 0)
        let something = often.isEmpty ? "Something" : " something"
        let lead = often + (isExample ? "\(something) is wrong at the end, for instance" : "")
        return lead.isEmpty ? sentence : "\(lead): \(sentence)"
    }

    // MARK: The answer

    private var answer: [String] {
        let missing = ["withoutReplica", "withoutPod", "undrained", "withoutKeys"].contains { name in
            root[path: "probabilities.\(name).value"]?.number ?? 0 > 0
        }
        let recovery = missing ? "Every slot is served again within" : "The cluster has recovered within"
        var statements = [remainsInWords].compactMap(\.self) + [outageInWords]
        for (name, text) in [
            ("promoted", "A replica is promoted in"), ("recovered", "\(recovery) \(horizon) in"),
            ("withoutKeys", "\(AftermathWords.withoutKeys.capitalizedFirst) in"),
            ("withoutReplica", "But then \(AftermathWords.withoutReplica) in"),
            ("withoutPod", "But then \(AftermathWords.withoutPod) in"),
            ("undrained", "But the drain hangs, because a PodDisruptionBudget blocks an eviction, in"),
        ] {
            guard let share = root[path: "probabilities.\(name)"], let value = share["value"]?.number,
                value > 0 || ["promoted", "recovered"].contains(name)
            else { continue }
            let interval = share["interval"]?.interval.map { " (95 %: \(Amounts.percents($0)))" } ?? ""
            statements.append("\(text) \(Phrase.percent(value)) of the cases\(interval).")
        }
        if let most = root["obstacles"]?.elements.first, let why = most["why"]?.text {
            statements.append("Where the cluster does not recover, the most frequent reason is: \(why).")
        }
        return statements + related
    }

    private var related: [String] {
        root.list("related").compactMap { next in
            guard let question = next["question"]?.text, let command = next["command"]?.text else { return nil }
            return "\(question) Ask \(command)"
        }
    }

    private var outageInWords: String {
        guard let outage = root[path: "outage.anySlot"] else { return "The result names no outage." }
        let unended = outage["unended"]?.number ?? 0
        if unended == 0, outage["p99"]?.number == 0, outage["mean"]?.number == 0 {
            return "No write downtime: every slot always has a master that takes writes."
        }
        func quantile(_ name: String) -> String {
            let ends = outage["intervals"]?[name]?.interval
            let interval = ends?.low == nil ? "" : ends.map { " (95 %: \(Amounts.durations($0)))" } ?? ""
            return (outage[name]?.number.map(Amounts.duration) ?? "longer than \(horizon)") + interval
        }
        return "Some slot takes no writes for \(quantile("p50")) in the median case, and for \(quantile("p99")) at the "
            + "99th percentile."
    }

    // MARK: How it ends

    private func plain(_ heading: String, _ blocks: [Report.Block]) -> Report.Section {
        Report.Section(heading, blocks, isPlain: true)
    }

    private var ends: Report.Section {
        let reservations = [
            (AftermathWords.withoutKeys.capitalizedFirst, "withoutKeys"),
            ("  but then \(AftermathWords.withoutReplica)", "withoutReplica"),
            ("  but then \(AftermathWords.withoutPod)", "withoutPod"),
            ("  but the drain hangs: a PodDisruptionBudget blocks it", "undrained"),
        ].filter { root[path: "probabilities.\($0.1).value"]?.number ?? 0 > 0 }
        // Don't say "recovered" if something is still missing.
        let recovery = reservations.isEmpty ? "The cluster has recovered within" : "Every slot is served again within"
        let rows = ([("A replica is promoted", "promoted"), ("\(recovery) \(limit)", "recovered")] + reservations).map {
            label, name in
            let share = root[path: "probabilities.\(name)"]
            return [
                label, share?["value"]?.number.map(Phrase.percent) ?? "-",
                share?["interval"]?.interval.map { "(95 %: \(Amounts.percents($0)))" } ?? "",
            ]
        }
        return plain("How it ends", [.table([], rows, left: [0, 2])])
    }

    /// The section on a rolling restart or a drain.
    private var work: Report.Section {
        guard let work = root["work"], let takes = work["takes"] else { return Report.Section("", []) }
        let name = work["name"]?.text?.capitalizedFirst ?? "?"
        func time(_ quantile: String) -> String? { takes[quantile]?.number.map { Phrase.workingTime($0 * 1e6) } }
        let most = time("p90").map { "\($0) in 9 of 10 (p90)" } ?? "not within \(limit) in 1 of 10"
        let isNeverDone = takes["unended"]?.integer == takes["count"]?.integer
        let words =
            time("p50").map { "done after \($0) in half of the cases (p50), \(most)" }
            ?? "not done within \(limit)\(isNeverDone ? "" : " in half of the cases")"
        return plain("Duration", [.line("\(name): \(words)")])
    }

    private func outages(_ figures: RunFigures) -> [Report.Section] {
        guard let any = root[path: "outage.anySlot"] else { return [] }
        let quantiles = ["p50", "p90", "p95", "p99"]
        func value(_ outage: ResultValue?, _ name: String) -> Double { outage?[name]?.number ?? .infinity }
        guard any["unended"]?.number != 0 || quantiles.contains(where: { value(any, $0) > 0 }) else {
            let words = "No write downtime: every slot always has a master that takes writes."
            return [plain("Write downtime", [.line(words)])]
        }
        let worst = root[path: "outage.worstSlot"]
        let differs = quantiles.contains { abs(value(worst, $0) - value(any, $0)) > 0.05 * value(any, $0) }
        return [
            Report.Section(
                "Write downtime: at least one slot refuses writes for",
                [figures.distribution].compact + [table(any)] + [figures.tail].compact)
        ]
            + (worst != nil && differs
                ? [Report.Section("Write downtime of the worst shard", [table(worst)])] : [])
    }

    private func table(_ outage: ResultValue?) -> Report.Block {
        let rows = [
            ("half of the cases (p50)", "p50"), ("9 cases of 10 (p90)", "p90"), ("99 of 100 (p99)", "p99"),
        ].map { label, name in
            let value = outage?[name]?.number.map { "at most \(Amounts.duration($0))" }
            return [label, value ?? "not back within \(limit)", interval(outage, name)]
        }
        return .table([], rows, left: [0, 2])
    }

    /// An end that the sample doesn't bound is open because replications are few, unless some outages have no end.
    private func interval(_ outage: ResultValue?, _ name: String) -> String {
        guard let ends = outage?[path: "intervals.\(name)"]?.interval else { return "" }
        guard ends.low != nil || outage?[name] != nil else { return "" }
        let isOpen = ends.low == nil || ends.high == nil && outage?["unended"]?.number == 0
        return isOpen ? "(an interval needs more replications)" : "(95 %: \(Amounts.durations(ends)))"
    }

    private var obstacles: Report.Section {
        let rows = root.list("obstacles").map { obstacle in
            [
                Digits.grouped(obstacle["count"]?.integer ?? 0), obstacle["value"]?.number.map(Phrase.percent) ?? "-",
                obstacle["why"]?.text ?? "?",
            ]
        }
        guard !rows.isEmpty else { return Report.Section("", []) }
        let lost = replications - (root[path: "probabilities.recovered.count"]?.integer ?? 0)
        return plain(
            "Why it does not always recover",
            [
                .line(
                    lead: "Not recovered within \(limit)",
                    ": \(Digits.grouped(lost)) of \(Digits.grouped(replications)), because of"),
                .table([], rows, left: [2]),
            ])
    }

    // MARK: What else it costs

    private func assumed(_ subject: String) -> String? {
        root.list("assumptions").first { $0["subject"]?.text == subject }?["value"]?.text
    }

    /// - Parameter lost: shards that lose all their keys, on average.
    private func keysLost(_ lost: Double) -> String {
        let shards = root["keys"]?["shards"]?.number ?? 0
        guard let keys = root["keys"]?["count"]?.number, shards > 0 else {
            return "Keys lost: all of \(Phrase.amount(lost)) shards on average"
        }
        return "Keys lost: \(Phrase.amount(keys * lost / shards)) of \(Phrase.amount(keys)) on average"
    }

    /// What the demand says of a master's writes.
    private var load: String {
        guard let writes = root[path: "keys.writesPerSecond"]?.number, let shards = root[path: "keys.shards"]?.number,
            writes > 0, shards > 0
        else { return "WRITES-PER-SECOND-AND-MASTER" }
        return "\(Digits.fixed((writes / shards).rounded(.up), 0)) is the load in demand.yaml"
    }

    private var costs: Report.Section {
        func amount(_ path: String) -> String { root[path: path]?.number.map(Phrase.amount) ?? "-" }
        func duration(_ path: String) -> String { root[path: path]?.number.map(Amounts.duration) ?? "-" }
        func isAny(_ name: String) -> Bool { root[path: "\(name).mean"]?.number ?? 0 > 0 }
        var lines: [String] = []
        if let lost = root[path: "shardsEmptied.mean"]?.number, lost > 0 {
            lines.append(keysLost(lost))
        } else if assumed("environment.load").flatMap(Double.init) ?? 0 > 0 || isAny("writesLost") {
            lines.append(
                "Data loss: \(amount("writesLost.mean")) acknowledged writes on average, "
                    + "\(amount("writesLost.p99")) at most in 99 cases of 100")
        } else {
            lines.append(
                "Data loss: not counted, because no write load is stated (--set environment.load=\(load))")
        }
        if assumed("environment.process.loading") == "0s" {
            lines.append(
                "Dataset: assumed empty, so a server needs no time to load it "
                    + "(--set environment.process.loading=20s, or demand.yaml)")
        }
        if let wanted = root["minReplicas"]?.integer, root[path: "outage.anySlot.p99"]?.number != 0 {
            let lacking = wanted == 1 ? "without a replica" : "with fewer than \(wanted) replicas"
            lines.append(
                "A master \(lacking) in sync refuses writes too: --set min-replicas-to-write=0 shows what that costs")
        }
        if isAny("stalledServers") {
            lines.append(
                "Servers frozen by storage: \(amount("stalledServers.mean")) on average, the longest for "
                    + "\(duration("longestStall.p50")) in half of the cases (p50), \(duration("longestStall.p90")) in "
                    + "9 of 10 (p90)")
        }
        if root[path: "readOutage.p50"]?.number ?? 0 > 0 {
            let replicas = duration("readOutageWithReplicas.p50")
            let others =
                isAny("readOutageWithReplicas")
                ? "for \(replicas) from its replicas either" : "but from its replicas all the time"
            lines.append(
                "Reads: for \(duration("readOutage.p50")) some slot can't be read from its master, \(others) (p50)")
        }
        lines.append(
            "Elections: \(amount("elections.mean")) on average, "
                + "\(Phrase.amount((root[path: "elections.p99"]?.number ?? 0).rounded(.up))) at most in 99 cases of 100"
        )
        if isAny("falseFailovers") {
            lines.append(
                "Healthy servers marked as failed: \(amount("falseFailovers.mean")) on average"
            )
        }
        return plain("What else it costs", lines.map { .line($0) })
    }

    // MARK: Stages

    private func stages(_ figures: RunFigures) -> Report.Section {
        let isWide = room == .wide
        let names = isWide ? ["mean", "p50", "p90", "p95", "p99"] : ["p50", "p90", "p99"]
        func interval(_ stage: ResultValue, _ name: String) -> String {
            stage[path: "intervals.\(name)"]?.interval.map(Amounts.durations) ?? "-"
        }
        let rows = (root["milestones"]?.members ?? []).map { name, stage -> [String] in
            var cells = [ResultValue.words(for: name), stage["count"]?.integer.map(Digits.grouped) ?? "-"]
            for name in names {
                cells.append(stage[name]?.number.map(Amounts.duration) ?? "-")
                if isWide { cells.append(interval(stage, name)) }
            }
            return isWide ? cells : cells + [interval(stage, "p50")]
        }
        let header =
            ["After the fault", "cases"] + (isWide ? names.flatMap { [$0, "95 %"] } : names + ["95 % of the p50"])
        return plain(
            "What happens when",
            [figures.cases].compact + [.table(header, rows)]
                + remarks.map { .paragraph($0) })
    }

    /// What the stages mean if the fault hits no server, or if its victims keep running without the others.
    private var remarks: [String] {
        let byTheHit =
            (root[path: "probabilities.promoted.count"]?.integer ?? 0)
            - (root[path: "milestones.promoted.count"]?.integer ?? 0)
        let others =
            "The stages are those of the nodes that the fault did not hit. In \(Digits.grouped(byTheHit)) of "
            + "\(Digits.grouped(replications)) only nodes that it hit promoted somebody, such as those of a host that "
            + "is cut off with the majority."
        // A scenario's own explanation of its stages takes precedence.
        if let meaning = root["stagesMean"]?.text, !meaning.isEmpty { return [meaning] }
        return byTheHit > 0 ? [others] : []
    }

    // MARK: What it rests on

    private func sensitivity(_ figures: RunFigures) -> Report.Section {
        var blocks: [Report.Block] = []
        if let figure = figures.sensitivity {
            let how =
                "Each guess alone is halved and doubled (a switch is turned), in "
                + "\(root[path: "sensitivity.replications"]?.scalar ?? "some") cases with the same random "
                + "numbers; an outage "
                + "that does not end counts up to \(horizon)."
            blocks = [.figure(figure)] + (room == .file ? [.paragraph(how)] : [])
        } else if room == .file {
            let words =
                root["sensitivity"] != nil
                ? "No number behind this is a guess that could be varied."
                : "Not examined. Add --sensitivity to the command, and each guess is halved and doubled."
            blocks = [.paragraph(words)]
        }
        return plain("What the answer depends on", blocks)
    }

    private var closing: [String] {
        let envelope = Envelope(root: root)
        let path = envelope.path ?? "MODEL"
        let settings = (root["set"]?.texts ?? []).map { " --set \(Phrase.shellQuoted($0))" }.joined()
        let placed =
            "The scheduler places the pods in each case (rehearse place \(path)). To use your real "
            + "placement, add the Pod objects"
        return [
            root["precision"].map { StatisticValue.precision($0, replications: replications) }, envelope.guesses,
            root["drawn"]?.boolean == true ? placed : nil,
            "One case, step by step: rehearse timeline \(path) --scenario \(root["scenario"]?.text ?? "?") "
                + "--seed \(root["seed"]?.scalar ?? "?")\(settings)",
        ].compactMap(\.self)
    }
}

extension [Report.Picture?] {
    /// Blocks for the pictures that exist.
    var compact: [Report.Block] { compactMap { $0.map(Report.Block.figure) } }
}
