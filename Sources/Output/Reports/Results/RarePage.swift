import Wording

/// The probability of what hardly ever happens (`rehearse.rare/v1`) as a report.
struct RarePage {
    let root: ResultValue

    var report: Report {
        let event = root["event"]?.text ?? "the event"
        let subject = "\(root["model"]?.text ?? "A model"), \(root["scenario"]?.text ?? "a scenario")"
        var report = Report(
            title: "\(subject): \(event)", question: "How likely is it: \(event)?", answer: ["\(event): \(probability)"]
        )
        let settings = root["set"]?.texts ?? []
        let changes = settings.isEmpty ? "" : ", with \(settings.joined(separator: ", "))"
        report.caption = "\(subject)\(changes): \(effort)"
        Envelope(root: root).fill(&report)
        let rows = root.list("causes").map { cause in
            [cause["delay"]?.text ?? "?", cause["unusually"]?.text ?? "?", number(cause["draws"], 2)]
        }
        report.sections = [
            Report.Section(
                "Delays that are unusual when the event happens",
                [.table(["delay", "", "in an event"], rows, left: [0, 1])])
        ].filter { !$0.isEmpty }
        report.closing = [.line(ratios), .line(unseen)]
        return report
    }

    private var hits: Int { root["hits"]?.integer ?? 0 }

    private var probability: String {
        guard hits > 0, let value = root["probability"]?.number, value > 0 else {
            return "never happened, not even with extreme delays."
        }
        let ends = root["interval"]?.interval
        let interval = ends?.high.map { "\(RarePage.share(ends?.low ?? 0)) to \(RarePage.share($0))" } ?? "unknown"
        let cases = (1 / value).rounded()
        return "a probability of \(RarePage.share(value)) (95 %: \(interval))"
            + (cases > 1 ? ", once in \(Phrase.amount(cases)) cases." : ".")
    }

    private var effort: String {
        let isVague = root["trusted"]?.boolean == false && hits > 0
        return "\(Phrase.count(root["replications"]?.integer ?? 0, "replication")) with tilted delays, "
            + "\(Digits.grouped(hits)) of them with the event (worth "
            + "\(Amounts.grouped(root["effectiveHits"]?.number ?? 0)) of equal weight); "
            + "\(Digits.grouped(root["searched"]?.integer ?? 0)) in all, seed \(root["seed"]?.scalar ?? "?")."
            + (isVague
                ? " Too few cases for an interval that can be trusted: try --max-replications, or --round." : "")
    }

    private var ratios: String {
        let ends = root.list("likelihoodRatioInterval")
        let interval = ends.count == 2 ? " (95 %: \(number(ends[0], 3)) to \(number(ends[1], 3)))" : ""
        return "Likelihood ratios are \(number(root["meanLikelihoodRatio"], 3)) on average\(interval); they must be 1."
    }

    private var unseen: String {
        "Cases that need no unusual delay may have been missed. Their probability is at most "
            + "\(RarePage.share(root["unseenAtMost"]?.number ?? 1)) (95 %)."
    }

    private func number(_ value: ResultValue?, _ decimals: Int) -> String {
        value?.number.map { Digits.fixed($0, decimals) } ?? "unknown"
    }

    /// Two significant digits, as a power of ten where it is small.
    private static func share(_ value: Double) -> String {
        guard value > 0, value < 0.001 else { return Phrase.percent(value) }
        var (digits, power) = (value, 0)
        while digits < 0.995 { (digits, power) = (digits * 10, power - 1) }
        return "\(Digits.fixed(digits, 1))e\(power)"
    }
}
