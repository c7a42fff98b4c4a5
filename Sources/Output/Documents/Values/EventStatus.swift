/// The first word of a line in the overview, from best to worst. `unknown` is shown as `?`.
package enum EventStatus: String, Codable, Sendable, CaseIterable { case ok, close, unknown, warn, down }

extension EventStatus {
    /// The word at the start of a line.
    package var label: String { rawValue.uppercased() }

    package var meaning: String {
        switch self {
        case .down: "writes stay stopped, or keys or replicas are lost"
        case .warn: "too slow, or damage remains"
        case .close: "near the limit"
        case .ok: "nothing to fix"
        case .unknown: "not known"
        }
    }

    package var style: StyledLine.Style {
        switch self {
        case .down: .bad
        case .warn, .close: .warning
        case .unknown: .unknown
        case .ok: .good
        }
    }
}

extension GateCondition.Outcome {
    package var status: EventStatus {
        switch self {
        case .passed: .ok
        case .failed: .down
        case .undecided: .unknown
        }
    }
}
