import Answers
import Wording

/// The sentences about a plan, shared by the screen and the pages.
extension PlanSummary {
    /// The result of the whole plan, and the year before and after.
    func outcome(yearBefore: YearSummary?, hasSteps: Bool) -> String? {
        guard hasSteps else { return nil }
        let aim = goal.isEmpty ? "no event is DOWN or WARN" : "the goal is met (\(goal.joined(separator: ", ")))"
        let result = meetsGoal ? aim : "\(Phrase.count(left.count, "point")) \(left.count == 1 ? "is" : "are") left"
        guard let before = yearBefore, let year else { return "After this plan, \(result)." }
        return "After this plan, \(result). Downtime a year: \(YearFormat.time(minutes: before.downtimeMinutes)) "
            + "before, \(YearFormat.time(minutes: year.downtimeMinutes)) after "
            + "(\(YearFormat.availability(year.availability)) available)."
    }

    /// The lines after the steps and the outcome.
    var remarks: [String] {
        let leftovers = left.enumerated().map { index, point in
            let isRepeated = index > 0 && left[index - 1].reason == point.reason
            let acceptance =
                ["availability", "capacity"].contains(point.id) ? "" : " To accept the risk: --accept \(point.id)"
            let reason = isRepeated ? ", for the same reason." : ". \(point.reason)"
            return "Left (\(point.status.label)): \(point.finding)\(reason)\(acceptance)"
        }
        let further = safer.map { "Safer (--with \($0.key)): \($0.title). \($0.effect)" }
        let choices = offers.map { "Optional (--with \($0.key)): \($0.effect)" }
        return leftovers + [withoutNewWorkers, rollout, further].compactMap(\.self) + choices + notes
    }
}

extension ClusterOverview {
    /// The sentences that follow the steps.
    var planNotes: [String] {
        guard let plan else { return [unfixedNote].compactMap(\.self) }
        let cautions = (plan.cautions ?? []).filter { text in !fixes.contains { $0.condition?.contains(text) == true } }
        return [plan.outcome(yearBefore: year, hasSteps: !fixes.isEmpty)].compactMap(\.self) + cautions + plan.remarks
    }

    /// The median downtime after the whole plan, for the events with which a step helps most; nil if there is none.
    func downtimes(after fix: Fix) -> String? {
        var groups: [(time: String, ids: [String])] = []
        for event in events where event.fix?.step == fix.id && !groups.contains(where: { $0.ids.contains(event.id) }) {
            guard let time = event.fix?.downtime.p50.map({ Event.time($0) }) else { continue }
            if !groups.contains(where: { $0.time == time }) { groups.append((time, [])) }
            for index in groups.indices where groups[index].time == time { groups[index].ids.append(event.id) }
        }
        let figures = groups.map { "\($0.time) for \(Phrase.list($0.ids))" }
        return figures.isEmpty ? nil : "Afterwards: \(figures.joined(separator: "; "))."
    }

    /// For results of earlier releases, which have no plan: the events that stop writes and that no fix helps with.
    private var unfixedNote: String? {
        let unfixed = events.filter { $0.status == .down && $0.fix == nil }.map(\.words)
        return fixes.isEmpty || unfixed.isEmpty ? nil : "No fix was found for: \(unfixed.joined(separator: "; "))."
    }
}

extension ClusterOverview.Fix {
    /// The change, its benefit, its trade-off and its condition.
    var sentences: String { sentences(downtimes: nil) }

    /// - Parameter downtimes: a sentence on the events that it cures, which follows its benefit.
    func sentences(downtimes: String?) -> String {
        var all = notes
        if let downtimes { all.insert(downtimes, at: benefit == nil ? 0 : 1) }
        return (["\(heading)."] + all).joined(separator: " ")
    }

    var heading: String { key.map { "\($0): \(title)" } ?? title }

    var notes: [String] { [benefit, saving, price.map { "Trade-off: \($0)." }, condition].compactMap(\.self) }

    /// A saving of less than a second is not worth a sentence.
    private var saving: String? {
        guard let saves, saves.minutesPerYear >= 1.0 / 60 else { return nil }
        let others = saves.steps.filter { $0 != id }.map { "[\($0)]" }
        let lead = others.isEmpty ? "Saves" : "With \(Phrase.list(others)), this saves"
        return "\(lead) \(YearFormat.time(minutes: saves.minutesPerYear)) of downtime a year."
    }
}
