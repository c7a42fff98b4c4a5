package import Documents
import Wording

/// The texts for one event of an overview, shared by the screen, the page and `diff`.
///
/// `ends == .alone` means that the downtime ends without an operator. Otherwise `then` is the action that ends it.
/// An event's subjects are the workers, zones or servers that it strikes.
extension ClusterOverview.Event {
    /// The label at the start of its line.
    package var label: String {
        guard accepted == nil else { return ClusterOverview.acceptedLabel }
        return hasStar ? "\(status.label)*" : status.label
    }

    /// Its status is known, but could be worse with the missing input.
    var hasStar: Bool { accepted == nil && isUndecided && status != .unknown }

    package var style: StyledLine.Style { accepted == nil ? status.style : .muted }

    /// The user has nothing to do about it.
    var isHarmless: Bool { status != .down && status != .warn }

    package var downtimeText: String { downtimeColumns.p50 }

    /// The median downtime, and the worst thing that it hides.
    var outcomeText: String {
        let keys: String = (withoutKeys?.value ?? 0) > 0 ? ", keys lost" : ""
        guard ends == .alone else { return downtimeText + keys }
        if downtime.unended > 0 {
            return "until you act in \(Phrase.use(Double(downtime.unended) / Double(downtime.count))) of runs\(keys)"
        }
        guard status != .down else { return downtimeText + (keys.isEmpty ? ", but may not recover" : keys) }
        let median: Double = downtime.p50 ?? 0
        let tailMatters: Bool = limitClause != nil && (median <= limit || (downtime.p99 ?? 0) > 2 * median)
        return downtimeText + (tailMatters ? ", up to \(tailText)" : "") + keys
    }

    package var limitText: String { EventTime.rounded(limit) }

    /// The p99 of the downtime; empty if the downtime does not end by itself.
    var tailText: String {
        guard ends == .alone else { return "" }
        let rounded = EventTime.rounded(downtime.p99)
        // Rounding must not hide that the limit is exceeded.
        guard let tail = downtime.p99, rounded == limitText else { return rounded }
        return "\(Digits.fixed(tail / 1000, 1)) s"
    }

    /// Compares the p99 with the limit; nil if it is well below the limit, or unbounded.
    var limitClause: String? {
        guard ends == .alone, status != .ok, let tail = downtime.p99, tail > 0.9 * limit else { return nil }
        return "\(tailText) (\(downtime.tailName)) is \(tail > limit ? "over" : "near") the limit of \(limitText)"
    }

    /// The cause, and the action that ends the downtime or the state that the event leaves; nil if it has none.
    package var explanation: String? { explanation(leaving: thenColumn) }

    private func explanation(leaving state: String) -> String? {
        let clauses: [String] = [cause, aftermath(state)].compactMap(\.self)
        return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
    }

    /// The diagnosis of an event that needs attention. A failure without a manual recovery has it in its `consequence`.
    private var cause: String? {
        guard let diagnosis, !isHarmless, !isExplainedByConsequence, diagnosis.kind != .harmless else { return nil }
        guard diagnosis.kind == .downtime else { return diagnosis.text }
        return diagnosis.noFailover.map { "\(diagnosis.brief); \($0)" } ?? diagnosis.brief
    }

    private func aftermath(_ state: String) -> String? {
        let text = isHarmless ? consequence ?? "" : state
        guard !text.isEmpty else { return nil }
        guard then != nil, ends == .afterAction else { return text }
        let delay = delayAfterAction.map { " (writes resume \(EventTime.rounded($0)) later)" } ?? ""
        return "to recover, \(text)\(delay)"
    }

    /// `explanation` without the warning about the resulting layout. The screen shows that once for all events.
    var mainExplanation: String? { explanation(leaving: consequence ?? consequenceInOldResult) }

    /// The zones, or the workers whose loss is fatal; nil if the event's name has them, or if it applies to all.
    func subjectClause(beside name: String) -> String? {
        let matters = ends != .alone || id == "lose-zone"
        let appliesToAll = subjects.count >= self.of
        guard matters, !appliesToAll, !subjects.allSatisfy(name.contains) else { return nil }
        return "applies to \(subjects.joined(separator: ", "))"
    }

    /// The commands that end the downtime. Each worker or zone has its own block, so that nobody copies them all.
    var recoverySteps: [(lead: String, commands: [String])] {
        guard let then else { return [] }
        let verb: String = id == "drain" ? "was drained" : "is down"
        if let bySubject = then.bySubject {
            return bySubject.map { ("Only if \($0.subject) \(verb): \($0.title.lowercasedFirst).", $0.commands) }
        }
        // Results of earlier releases have only the commands for the worst subject.
        let condition: String = subject.map { "Only if \($0) \(verb)" } ?? "If \(words)"
        return [("\(condition): \(then.title.lowercasedFirst).", then.commands)]
    }

    /// The number of the plan's step that helps, and the downtime after the whole plan: "[2] 9 s".
    var fixColumn: String? {
        guard let fix, let remaining = fix.downtime.p50 else { return nil }
        return "[\(fix.step)] \(EventTime.rounded(remaining))"
    }
}
