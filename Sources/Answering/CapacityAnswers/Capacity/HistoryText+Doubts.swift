import Capacity
import ClusterAnswers
import Documents
import SystemModel
import Wording

/// The sentences on futures that the history does not decide between.
extension HistoryText {
    /// Why the verdict for a planning period is unknown; nil if the history decides it.
    func missingGrowth(within months: Double) -> String? {
        guard let doubt = doubt(within: months) else { return missingGrowth }
        return "\(finding(doubt)) (\(decision(doubt)))"
    }

    /// A reading names its cause, so it comes first.
    private func doubt(within months: Double) -> HistoryOutlook.Doubt? {
        [outlook.doubt, outlook.highEndDoubt].compactMap(\.self).first { $0.months <= months }
    }

    /// The next step in place of an order; nil unless some reading reaches a limit within these months.
    func nextStep(within months: Double) -> String? {
        guard let doubt = doubt(within: months) else { return nil }
        if case .peak(let dates) = doubt.reading.basis {
            let options: [String] = outlook.peaks(during: dates).map { key, factor, amount in
                key == "keys"
                    ? "--set data=\(Digits.shortest(factor, 2))x"
                    : "--set demand.\(key)=\(Digits.fixed(amount.rounded(.up), 0))"
            }
            return "An order is needed if that peak recurs. To size it, add \(options.joined(separator: " "))."
        }
        return "An order may be needed, for a limit \(time(doubt)). To size it, add \(growthSettings(doubt))."
    }

    /// A clause on the first limit that is not expected within these months, but may be reached in them. A rough date
    /// within two months counts for any period.
    func earlyLimit(within months: Double) -> String? {
        let later: [LimitUse] = plan.limits.filter { $0.limit.kind != .eviction && !$0.isReached(within: months) }
            .map(\.limit)
        var starts: [(limit: LimitUse, months: Double)] = later.compactMap { limit in
            outlook.dates[limit.name].map { (limit, $0.earliest) }
        }
        if let doubt = outlook.doubt, later.contains(where: { $0.name == doubt.limit.name }) {
            if outlook.imminent != nil {
                let days: Int = max(1, Int((doubt.months * SeriesForecast.daysPerMonth).rounded()))
                let when: String = doubt.months > 0 ? "in about \(Phrase.count(days, "day"))" : "by now"
                return "\(clause(doubt.limit, verb: "is")) \(when) at the recent rate"
            }
            starts.append((doubt.limit, doubt.months))
        }
        guard months > 0, let first = starts.min(by: { $0.months < $1.months }), first.months <= months,
            let date = demand.asOf?.adding(months: first.months)
        else { return nil }
        return "\(clause(first.limit, verb: "may be")) as early as \(date.monthAndYear)"
    }

    /// Such as "the volume is full", without the server and the circumstances.
    private func clause(_ limit: LimitUse, verb: String) -> String {
        let article: String = [.maxMemory, .keysWithoutTTL, .clients].contains(limit.name) ? "" : "the "
        return "\(article)\(limit.subject.noun) \(verb) \(limit.unit == .bytes ? "full" : "at its limit")"
    }

    private func time(_ doubt: HistoryOutlook.Doubt) -> String {
        guard doubt.months > 0, let date = demand.asOf?.adding(months: doubt.months) else { return "at once" }
        return doubt.months < 2 ? "around \(date)" : "in \(date.monthAndYear)"
    }

    private func finding(_ doubt: HistoryOutlook.Doubt) -> String {
        let pace: String = "\(doubt.metric.noun) +\(Phrase.use(doubt.reading.amount.monthlyGrowth)) a month"
        let condition: String =
            switch doubt.reading.basis {
            case .pace(let days): "at the pace of the last \(days) days, \(pace)"
            case .hiddenByNoise: "if daily variation hides some growth, at \(pace)"
            case .highEnd: "at the high end of the forecast, \(pace)"
            case .compound: "if the growth compounds, at \(pace)"
            case .highestDays: "at the pace of each month's highest day, \(pace)"
            case .moreSteps: "if its steps continue, at \(pace)"
            case .resumes(let date): "if the growth that stopped around \(date) resumes, at \(pace)"
            case .noPurge(let date): "if the drop of \(date) was no regular purge, at \(pace)"
            case .peak(let dates): "if the peak of \(dates.lowerBound) recurs"
            }
        return "\(condition), \(doubt.limit.reached) \(time(doubt))"
    }

    private func decision(_ doubt: HistoryOutlook.Doubt) -> String {
        if case .peak(let dates) = doubt.reading.basis { return "if it won't, add \(ignoring([dates]))" }
        return "state your growth, as in \(growthSettings(doubt))"
    }

    private func growthSettings(_ doubt: HistoryOutlook.Doubt) -> String {
        doubt.growths.map { key, growth in
            let rate: String =
                switch growth {
                case .compound(let perMonth): "\(Digits.shortest(100 * perMonth, 1))%"
                case .linear(let perMonth): Digits.fixed(perMonth.rounded(.up), 0)
                case .none: "0"
                }
            return "--set demand.\(key).growth=\(rate)/month"
        }.joined(separator: " ")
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
