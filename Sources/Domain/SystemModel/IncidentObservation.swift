package import Quantities

/// Observations of a real incident that matches a scenario, and their source.
package struct IncidentObservation: Sendable, Equatable {
    /// A URL or a name, for display.
    package var source: String
    package var facts: [ObservedFact]

    package init(source: String, facts: [ObservedFact]) {
        self.source = source
        self.facts = facts
    }
}

/// One fact about a real incident, in the terms of a forecast.
package struct ObservedFact: Sendable, Equatable, CustomStringConvertible {
    /// The subject of an observation.
    package enum Subject: Sendable, Equatable {
        /// A duration or an amount.
        case quantity(Quantity)
        /// Something that happened or did not.
        case event(RunEvent)
    }

    package enum Value: Sendable, Equatable {
        /// The median of `trials` trials (for one trial, the value itself) and its uncertainty range; ns or an amount.
        case measured(Quantity, seen: Double, low: Double, high: Double, trials: Int)
        /// The event occurred in `times` of `trials` trials.
        case counted(RunEvent, times: Int, trials: Int)
    }

    package let finding: Value
    /// The reason for the range, or a quotation from the incident report.
    package let note: String

    package init(_ finding: Value, note: String) {
        self.finding = finding
        self.note = note
    }

    package var quantity: Quantity {
        switch finding {
        case .measured(let quantity, _, _, _, _): quantity
        case .counted(let event, _, _): event.quantity
        }
    }

    /// The quantity or the event as it is written in a scenario.
    package var description: String {
        switch finding {
        case .measured(let quantity, _, _, _, _): quantity.rawValue
        case .counted(let event, _, _): "\(event)"
        }
    }
}
