import Advice
import Reports

/// `rehearse.overview/v1`: one cluster, or all of a dump.
struct OverviewDocument {
    let reports: [OverviewReport]
    let options: StudyOptions
    let gate: Gate

    /// Large clusters may have fewer than others of the same files.
    var replications: Int { reports.map(\.replications).min() ?? options.replications }

    var document: Document {
        .object([
            ("format", .text("rehearse.overview/v1")), ("version", .text(Rehearse.version)),
            ("command", .text(ResultEnvelope.command("overview", options.system.paths, options.system.overrides))),
            ("seed", .integer(options.random.seed)), ("replications", .integer(replications)),
            ("complete", .boolean(reports.allSatisfy(\.study.isComplete))),
            ("answer", .text(reports.map { "\($0.cluster): \($0.headline)." }.joined(separator: " "))),
            ("clusters", .list(reports.map(\.document))), ("gate", gate.document(reports)),
        ])
    }
}
