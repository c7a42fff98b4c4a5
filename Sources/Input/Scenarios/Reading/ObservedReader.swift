import InputFields
import Quantities
import SavedText
import SystemModel

/// Reads a scenario's `observed` section: the observations from a real incident.
///
/// An observation is either a measured value with its range of uncertainty, or the number of trials in which an event
/// occurred. `trials` is the number of times that the incident was observed, 1 by default.
struct ObservedReader {
    private static let observationLimit = 100
    private static let trialLimit = 1_000_000

    let log: DiagnosticLog

    /// Nil if there is none, or if it is invalid, in which case errors are logged.
    func read(_ node: YAMLNode?) -> IncidentObservation? {
        guard let node, let fields = Fields(node, "observed", log) else { return nil }
        let source = fields.require(
            "source", "readers must be able to verify the observations", instead: "add source: with a URL or a name"
        ).flatMap { Scalars.text($0, "source", log) }
        let values = fields.require(
            "values", "nothing would be compared", instead: "add values: with a list of observations")
        fields.finish()
        guard let values, let source else { return nil }
        guard let elements = values.elements, !elements.isEmpty, elements.count <= Self.observationLimit else {
            log.error(
                at: values.location, "\(values.displayName) as values",
                "a list of 1 to \(Self.observationLimit) observations is needed",
                instead: "write - {quantity: milestones.failed, seen: 7.1s, range: 7s..7.2s, note: ...} under it")
            return nil
        }
        let facts = elements.compactMap(fact)
        return IncidentObservation(source: Self.onOneLine(source), facts: facts)
    }

    private func fact(_ node: YAMLNode) -> ObservedFact? {
        guard let fields = Fields(node, "an observation", log) else { return nil }
        let subject = fields.require(
            "quantity", "it names the measured quantity", instead: "add quantity: outage.anySlot"
        )
        .flatMap(subject)
        let seen = fields.require(
            "seen", "it is the value to compare with the forecast", instead: "add seen: with the value, yes or no")
        let range = fields.take("range")
        let trials = fields.take("trials")
        let note = fields.require(
            "note", "a range needs an explanation", instead: "add note: with the reason for the uncertainty"
        ).flatMap { Scalars.text($0, "note", log) }
        fields.finish()
        guard let subject, let seen, let note else { return nil }
        let observedValue: ObservedFact.Value?
        switch subject {
        case .quantity(let quantity): observedValue = measured(quantity, seen, range, trials, in: node)
        case .event(let event): observedValue = counted(event, seen, range, trials)
        }
        return observedValue.map { ObservedFact($0, note: Self.onOneLine(note)) }
    }

    private func subject(_ node: YAMLNode) -> ObservedFact.Subject? {
        guard let text = Scalars.text(node, "quantity", log) else { return nil }
        var parser = ExpressionParser(text) { ExpressionList.location(of: $0, in: node) }
        do { return try parser.observable() } catch {
            log.add(error)
            return nil
        }
    }

    // MARK: Durations and amounts

    private func measured(
        _ quantity: Quantity, _ seen: YAMLNode, _ range: YAMLNode?, _ trials: YAMLNode?, in node: YAMLNode
    ) -> ObservedFact.Value? {
        guard let range else {
            log.error(
                at: node.location, "no \"range\" in an observation", "every measured value has some uncertainty",
                instead: "add range: \(quantity.kind == .duration ? "7s..7.2s" : "2..3"), and say why in note")
            return nil
        }
        let trialCount = trials.map { Scalars.count($0, "trials", in: 1...Self.trialLimit, log) } ?? 1
        guard let value = value(of: seen, quantity, "seen"), let bounds = bounds(of: range, quantity), let trialCount
        else {
            return nil
        }
        guard bounds.low <= value, value <= bounds.high else {
            log.error(
                at: range.location, "\(range.displayName) as range",
                "\(seen.text ?? "the observed value") is not in it",
                instead: "write a range that contains the observed value")
            return nil
        }
        return .measured(quantity, seen: value, low: bounds.low, high: bounds.high, trials: trialCount)
    }

    private func bounds(of node: YAMLNode, _ quantity: Quantity) -> (low: Double, high: Double)? {
        let parts = (node.text ?? "").split(separator: "..", omittingEmptySubsequences: false)
        guard parts.count == 2 else {
            log.error(
                at: node.location, "\(node.displayName) as range", "a low and a high end are needed",
                instead: quantity.kind == .duration ? "write 7s..7.2s" : "write 2..3")
            return nil
        }
        let boundNodes = parts.map {
            YAMLNode(content: .scalar(String($0).trimmed, .plain), location: node.location)
        }
        guard let low = value(of: boundNodes[0], quantity, "the range's low end"),
            let high = value(of: boundNodes[1], quantity, "the range's high end")
        else { return nil }
        return (low, high)
    }

    /// A duration in nanoseconds, or a plain number, depending on the kind of quantity.
    private func value(of node: YAMLNode, _ quantity: Quantity, _ noun: String) -> Double? {
        if quantity.kind == .duration { return Scalars.duration(node, noun, log).map(Double.init) }
        if let text = node.text, text.first?.isNumber == true, let value = try? NumberText.value(text) { return value }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)", "\(quantity.rawValue) is a count, without a unit",
            instead: "write a number such as 2")
        return nil
    }

    // MARK: Events

    private func counted(
        _ event: RunEvent, _ seen: YAMLNode, _ range: YAMLNode?, _ trials: YAMLNode?
    ) -> ObservedFact.Value? {
        if let range {
            log.error(
                at: range.location, "a range for a yes/no observation", "an event either happened or did not",
                instead: "leave it out; write seen: 2 of 9 if it happened in some trials")
            return nil
        }
        if let (times, trialCount) = Self.occurrences(seen.text ?? "") {
            guard trials == nil, trialCount > 0, times <= trialCount, trialCount <= Self.trialLimit else {
                log.error(
                    at: trials?.location ?? seen.location,
                    "\((trials ?? seen).displayName) together with \(seen.displayName)",
                    "give the number of trials once, and no more occurrences than trials",
                    instead: "write seen: 2 of 9, without trials")
                return nil
            }
            return .counted(event, times: times, trials: trialCount)
        }
        let trialCount = trials.map { Scalars.count($0, "trials", in: 1...Self.trialLimit, log) } ?? 1
        guard let trialCount else { return nil }
        guard let isSeen = Self.yesOrNo(seen.text) else {
            log.error(
                at: seen.location, "\(seen.displayName) as seen", "\(event) either happened or did not",
                instead: "write yes, no, or 2 of 9")
            return nil
        }
        return .counted(event, times: isSeen ? trialCount : 0, trials: trialCount)
    }

    private static func yesOrNo(_ text: String?) -> Bool? {
        switch text?.lowercased() {
        case "yes", "true": true
        case "no", "false": false
        default: nil
        }
    }

    /// Parses a text such as `2 of 9`.
    private static func occurrences(_ text: String) -> (times: Int, trials: Int)? {
        let words = text.split(separator: " ")
        guard words.count == 3, words[1] == "of", let times = Int(words[0]), let trials = Int(words[2]), times >= 0
        else { return nil }
        return (times, trials)
    }

    private static func onOneLine(_ text: String) -> String {
        text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
