import Documents
import Wording

/// The sentences about a plan, shared by the screen and the pages.
extension PlanSummary {
    /// The goal as a clause.
    var aim: String { goal.isEmpty ? "no event is DOWN or WARN" : "the goal is met (\(goal.joined(separator: ", ")))" }

    /// The result of the whole plan, and the year before and after.
    func outcome(yearBefore: YearSummary?, hasSteps: Bool) -> String? {
        guard hasSteps else { return nil }
        let verb = left.count == 1 ? "is" : "are"
        let result = meetsGoal ? aim : "\(Phrase.count(left.count, "risk")) \(verb) left"
        guard let before = yearBefore, let year else { return "After this plan, \(result)." }
        return "After this plan, \(result). Downtime a year: \(YearFormat.time(minutes: before.downtimeMinutes)) "
            + "before, \(YearFormat.time(minutes: year.downtimeMinutes)) after."
    }

    /// The risks that remain after the plan, DOWN first. Risks with the same reason share a paragraph.
    var leftovers: [String] {
        let left: [Leftover] = leftByStatus
        return left.indices.compactMap { index in
            let risk = left[index]
            func sharesParagraph(_ other: Leftover) -> Bool {
                other.reason == risk.reason && other.status == risk.status
            }
            guard !left[..<index].contains(where: sharesParagraph) else { return nil }
            let ids = left.filter(sharesParagraph).map(\.id)
            let subject = ids.count > 1 ? "\(ids.joined(separator: ", ")); for example, " : ""
            return "Left (\(risk.status.label)): \(subject)\(risk.finding). \(risk.reason)"
        }
    }

    /// The risks that remain after the plan, DOWN first.
    var leftByStatus: [Leftover] { left.filter { $0.status == .down } + left.filter { $0.status != .down } }

    /// Nil if nothing that is left can be accepted.
    var acceptanceHint: String? {
        let ids: [String] = left.map(\.id).filter { !["availability", "capacity"].contains($0) }
        guard let first = ids.first else { return nil }
        return ids.count > 1 ? "To accept a risk: --accept ID" : "To accept the risk: --accept \(first)"
    }

    /// The lines after the steps and the outcome.
    var remarks: [String] {
        let saferStep = safer.map { "Safer (--with \($0.key)): \($0.title). \($0.effect)" }
        let optionalSteps = offers.map { "Optional (--with \($0.key)): \($0.effect)" }
        return leftovers + [acceptanceHint, withoutNewWorkers, rollout, saferStep].compactMap(\.self) + optionalSteps
            + notes
    }
}

extension ClusterOverview {
    /// The sentences that follow the steps.
    var planNotes: [String] {
        guard let plan else { return [unfixedNote].compactMap(\.self) }
        // Skip the cautions that a step's own condition already states.
        let cautions = plan.cautions.filter { text in !fixes.contains { $0.condition?.contains(text) == true } }
        return cautions + plan.remarks
    }

    func statusAfterPlan(of event: Event) -> EventStatus {
        guard let fix = event.fix else { return event.status }
        if let status = fix.status { return status }
        // Results of earlier releases have no such status, and the oldest have no plan.
        if let plan { return plan.left.contains { $0.id == event.id } ? .warn : .ok }
        return (fix.downtime.p99 ?? .infinity) > event.limit ? .warn : .ok
    }

    /// For results of earlier releases, which have no plan: the events that stop writes and that no fix helps with.
    private var unfixedNote: String? {
        let unfixed = events.filter { $0.status == .down && $0.fix == nil }.map(\.words)
        return fixes.isEmpty || unfixed.isEmpty ? nil : "No fix was found for: \(unfixed.joined(separator: "; "))."
    }
}

extension ClusterOverview.Fix {
    /// The change, its benefit, its trade-off and its condition.
    var sentences: String { (["\(heading)."] + notes).joined(separator: " ") }

    var heading: String { key.map { "\($0): \(title)" } ?? title }

    var notes: [String] { [benefit, saving, price.map { "Trade-off: \($0)." }, condition].compactMap(\.self) }

    /// `savingClause` as a sentence.
    var saving: String? { savingClause.map { "\($0.capitalizedFirst)." } }

    /// "steps 1-5 save 7.6 h a year". It is nil for a saving below a second, or a rise below a minute.
    var savingClause: String? {
        guard let saves, saves.minutesPerYear >= 1.0 / 60 || saves.minutesPerYear <= -1 else { return nil }
        let isSaving: Bool = saves.minutesPerYear > 0
        let verb: String = isSaving ? "save" : "add"
        let time: String = YearFormat.time(minutes: abs(saves.minutesPerYear))
        let amount: String = isSaving ? "\(time) a year" : "\(time) of downtime a year"
        guard let first = saves.steps.first, first < id else { return "\(verb)s \(amount)" }
        // In results of earlier releases, the steps may not be consecutive.
        let isRange: Bool = saves.steps.elementsEqual(first...id)
        let steps: String = isRange ? "\(first)-\(id)" : Phrase.list(saves.steps.map { "\($0)" })
        return "steps \(steps) \(verb) \(amount)"
    }
}
