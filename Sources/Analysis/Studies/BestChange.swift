import Statistics
package import SystemModel

/// The change that most improves a command's main figure, with the simulated figure before and after.
package struct BestChange: Sendable {
    /// The recommendation, as a headline.
    package let title: String
    /// The figure that the question is about.
    package let measure: Measure
    /// Commands or YAML, as they are typed.
    package let apply: [String]
    /// The command that gives details, such as trade-offs; nil if the output already has them.
    package let command: String?
    /// Set if the change was simulated on the question's own scenario.
    package var example: Example?

    /// The scenario with the change applied: a run that shows the cause of the remaining downtime.
    package struct Example: Sendable {
        package let model: SystemModel
        package let scenario: Scenario
        /// The servers' names, if the change renumbers them.
        package let names: [String]?
        package let runNumber: Int
        /// The median downtime, ns; infinite if it does not end.
        package let outage: Double

        package init(model: SystemModel, scenario: Scenario, names: [String]?, runNumber: Int, outage: Double) {
            self.model = model
            self.scenario = scenario
            self.names = names
            self.runNumber = runNumber
            self.outage = outage
        }
    }

    package init(title: String, measure: Measure, apply: [String] = [], command: String?) {
        self.title = title
        self.measure = measure
        self.apply = apply
        self.command = command
    }

    /// The change with the best figure among the significant improvements; the first one on a tie. Durations that
    /// differ by less than 100 ms are a tie, so that a larger change does not win by chance.
    package static func best(of changes: [BestChange]) -> BestChange? {
        let helpful = changes.filter { $0.measure.effect == .better }
        return helpful.dropFirst().reduce(helpful.first) { best, change in
            guard let best else { return change }
            let decrease = best.measure.after.value - change.measure.after.value
            let margin = change.measure.unit == .duration ? 100e6 : 0
            let gain = change.measure.isBetterWhenSmaller ? decrease : -decrease
            return gain > margin ? change : best
        }
    }
}
