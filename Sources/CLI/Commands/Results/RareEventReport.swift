import Experiments
import Statistics
import SystemModel

/// A rare event's probability with everything that repeats it.
struct RareEventReport {
    let model: SystemModel
    let scenario: Scenario
    let overrides: [String]
    let seed: Int
    let event: ReplicationEvent
    let estimate: RareEventEstimate
    let envelope: ResultEnvelope

    /// Described in docs/results.md. Names and units here are a promise.
    var document: Document {
        let causes = estimate.causes.map { cause in
            Document.object([
                ("delay", .text(cause.delay)), ("unusually", .text(cause.isLong ? "long" : "short")),
                ("draws", .number(cause.draws, decimals: 3)),
            ])
        }
        // Fixed decimals would leave nothing of 1e-12.
        let interval = estimate.estimate.interval
        return envelope.document([
            ("model", .text(model.name)),
            ("scenario", .text(scenario.name)), ("set", .texts(overrides)), ("seed", .integer(seed)),
            ("event", .text("\(event)")), ("replications", .integer(estimate.replications)),
            ("hits", .integer(estimate.hits)), ("effectiveHits", .number(estimate.effectiveHits, decimals: 1)),
            ("searched", .integer(estimate.searched)), ("probability", .scientific(estimate.estimate.value)),
            ("interval", .list([interval.low, interval.high].map(Document.scientific))),
            ("trusted", .boolean(!estimate.isVague)),
            ("meanLikelihoodRatio", .number(estimate.meanWeight.value, decimals: 6)),
            ("likelihoodRatioInterval", .interval(estimate.meanWeight.interval, scale: 1, decimals: 6)),
            ("unseenAtMost", .scientific(estimate.unseen)), ("causes", .list(causes)),
        ])
    }
}
