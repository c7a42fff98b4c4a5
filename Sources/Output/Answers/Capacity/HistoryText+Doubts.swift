import Capacity
import Results
import SystemModel
import Wording

/// The sentences on futures that the history does not decide between.
extension HistoryText {
    /// Why the verdict for a planning period is unknown; nil if the history decides it.
    func missingGrowth(within months: Double) -> String? {
        guard let doubt = outlook.doubt, doubt.months <= months else { return missingGrowth }
        let cause: String =
            isRough(doubt) ? "the history is too short for more than a rough date" : "the history has two readings"
        return "\(cause): \(finding(doubt)) (\(decision(doubt)))"
    }

    /// The next step in place of an order; nil unless some reading reaches a limit within these months.
    func nextStep(within months: Double) -> String? {
        guard let doubt = outlook.doubt, doubt.months <= months else { return nil }
        if case .peak(let dates) = doubt.reading.basis {
            let options: [String] = outlook.peaks(during: dates).map { key, factor, amount in
                key == "keys"
                    ? "--set data=\(Digits.shortest(factor, 2))x"
                    : "--set demand.\(key)=\(Digits.fixed(amount.rounded(.up), 0))"
            }
            return "An order is needed if that peak recurs. To size it, add \(options.joined(separator: " "))."
        }
        return "An order may be needed, for a limit \(time(doubt)). To size it, add \(growthSetting(doubt))."
    }

    /// Names a limit that a short history reaches within weeks, but after the planning period.
    func emergency(after months: Double) -> String? {
        guard let doubt = outlook.doubt, isRough(doubt), doubt.months > months, doubt.months < 2 else { return nil }
        return "A rough date from a short history: \(finding(doubt))."
    }

    private func isRough(_ doubt: HistoryOutlook.Doubt) -> Bool { forecast[doubt.metric]?.monthlyGrowth == nil }

    private func time(_ doubt: HistoryOutlook.Doubt) -> String {
        guard doubt.months > 0, let date = demand.asOf?.adding(months: doubt.months) else { return "at once" }
        return doubt.months < 2 ? "around \(date)" : "in \(date.monthAndYear)"
    }

    private func finding(_ doubt: HistoryOutlook.Doubt) -> String {
        let pace: String = "\(doubt.metric.noun) +\(Phrase.use(doubt.reading.amount.monthlyGrowth)) a month"
        let condition: String =
            switch doubt.reading.basis {
            case .pace(let days): "at the pace of the last \(days) days, \(pace)"
            case .hiddenByNoise: "at a pace that its noise may hide, \(pace)"
            case .compound: "if the growth compounds, at \(pace)"
            case .highestDays: "at the pace of each month's highest day, \(pace)"
            case .moreSteps: "if its steps continue, at \(pace)"
            case .noPurge(let date): "if the drop of \(date) was no regular purge, at \(pace)"
            case .peak(let dates): "if the peak of \(dates.lowerBound) recurs"
            }
        return "\(condition), \(doubt.limit.reached) \(time(doubt))"
    }

    private func decision(_ doubt: HistoryOutlook.Doubt) -> String {
        if case .peak(let dates) = doubt.reading.basis { return "if it won't, add \(ignoring([dates]))" }
        return "state the growth that you expect, as in \(growthSetting(doubt))"
    }

    private func growthSetting(_ doubt: HistoryOutlook.Doubt) -> String {
        let rate: String =
            if case .compound(let perMonth) = doubt.reading.amount.growth {
                "\(Digits.shortest(100 * perMonth, 1))%"
            } else {
                Digits.fixed(doubt.monthlyIncrease.rounded(.up), 0)
            }
        return "--set demand.\(doubt.key).growth=\(rate)/month"
    }

    /// The option that leaves out these days too.
    func ignoring(_ dates: [ClosedRange<CivilDate>]) -> String {
        "--set demand.ignoreDays=\(ignoredPeriods(adding: dates).joined(separator: ","))"
    }

    func ignoredPeriods(adding dates: [ClosedRange<CivilDate>] = []) -> [String] {
        let days = Set(demand.ignoredDays.map(\.days) + dates.flatMap { $0.lowerBound.days...$0.upperBound.days })
        let firsts: [Int] = days.filter { !days.contains($0 - 1) }.sorted()
        let lasts: [Int] = days.filter { !days.contains($0 + 1) }.sorted()
        return zip(firsts, lasts).map { first, last in
            first == last ? "\(CivilDate(days: first))" : "\(CivilDate(days: first))..\(CivilDate(days: last))"
        }
    }
}
