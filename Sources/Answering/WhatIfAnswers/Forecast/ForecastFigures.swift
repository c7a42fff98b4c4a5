import ClusterAnswers
import Documents
import Experiments
import Kubernetes
import Quantities
import Requests
import Statistics
import SystemModel

/// The data of a forecast's charts: the distribution of downtime, example runs and a placement.
extension ForecastReport {
    // MARK: Distribution

    /// The probabilities at which the distribution is reported: dense in the tail, and only as far as the number of
    /// runs allows.
    private static let probabilities: [Double] = {
        var probabilities: [Double] = [0, 0.01, 0.02]
        for step in 1...18 { probabilities.append(Double(step) * 0.05) }
        for percent in 91...99 { probabilities.append(Double(percent) / 100) }
        for permille in 991...999 { probabilities.append(Double(permille) / 1000) }
        return probabilities + [0.9995, 0.9999, 0.99995, 0.99999, 0.999995, 0.999999]
    }()

    /// The cumulative distribution of a downtime.
    func distribution(_ length: (OutcomeTable.Row) -> Int64) -> [CumulativePoint] {
        let lengths = (0..<table.count).map { index -> Double in
            let row = table[index]
            return row.unservedAtHorizon ? .infinity : Double(length(row))
        }
        guard let summary = Summary(lengths) else { return [] }
        // A quantile is reported only if at least one run lies above it.
        let supported = ForecastReport.probabilities.filter { $0 == 0 || (1 - $0) * Double(table.count) >= 1 }
        return (supported + [1]).map {
            CumulativePoint(fraction: $0.rounded(decimals: 6), time: summary.quantile($0).inMilliseconds)
        }
    }

    // MARK: Example runs

    /// The run nearest to the median downtime that, like most runs, has a failover or has none.
    func typicalRun(median: Int) -> Int {
        let mostPromote = forecast.promoted.value >= 0.5
        guard table[median].promoted != mostPromote else { return median }
        func distance(_ run: Int) -> Int64 { abs(table[run].anySlotUnserved - table[median].anySlotUnserved) }
        let usual = (0..<table.count).filter { table[$0].promoted == mostPromote }
        return usual.min { distance($0) < distance($1) } ?? median
    }

    func example(_ name: String, run: Int, unserved: [Range<Int64>]) -> RunResult.Example {
        let row = table[run]
        let milestones = Milestone.allCases.compactMap { milestone in
            table.time(of: milestone, in: run).map { (milestone.name, $0.inMilliseconds) }
        }
        return RunResult.Example(
            case: name, replication: run, anySlotUnserved: row.anySlotUnserved.inMilliseconds,
            unended: row.unservedAtHorizon, recovered: row.recovered, milestones: OrderedMap(milestones),
            unserved: unserved.map {
                Bounds(low: $0.lowerBound.inMilliseconds, high: $0.upperBound.inMilliseconds)
            })
    }

    // MARK: Related questions

    /// Likely follow-up questions, with the commands that answer them.
    var related: [RunResult.RelatedQuestion] {
        let deletesPods = scenario.timeline.contains { if case .deletePod = $0.action { true } else { false } }
        guard deletesPods else { return [] }
        return [
            RunResult.RelatedQuestion(
                question: "What if only the server process crashes and its container restarts?",
                command: CommandText.followUp("what-if", modelPath + ["kill-master", "for=2s,6s"], modelOverrides))
        ]
    }

    /// The overrides that are not scenario parameters.
    var modelOverrides: [String] { overrides.filter { !$0.hasPrefix("scenario.") } }

    // MARK: Placement

    /// Each server's initial placement: as the model pins it, or the scheduler's most likely choice.
    var placement: ServerPlacement? {
        switch model.deployment {
        case .processes(let deployment):
            let workers = deployment.placement.map { Optional(deployment.hosts[$0]) }
            return ServerPlacement(model, on: deployment.hosts, workers, probability: 1)
        case .kubernetes(let deployment):
            let nodes = deployment.objects.nodes.map(\.name)
            if let pinned = deployment.placement {
                return ServerPlacement(model, on: nodes, pinned, probability: 1)
            }
            guard let likeliest = deployment.likelyPlacements.outcomes.first else { return nil }
            return ServerPlacement(
                model, on: nodes, likeliest.assignment.map(\.node), probability: likeliest.probability)
        }
    }
}
