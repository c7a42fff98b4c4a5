import ArgumentParser
import ClusterAnswers
import Documents
import Requests

/// The options for a gate: conditions on the result that decide the exit status, for use in CI.
struct GateOptions: ParsableArguments {
    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with 2 if one of these events is not survived or exceeds its limit. Comma-separated, each with "
                + "an optional downtime limit, as in lose-worker:15s,drain. "
                + "availability:99.95% sets a goal for the year, and clients:5s a limit "
                + "for client libraries in planned events.",
            valueName: "events"))
    var failOn: String?

    @Option(help: ArgumentHelp("A file of such conditions, one per line, as in lose-worker: 15s", valueName: "file"))
    var policy: String?

    @Flag(help: "Assume nothing: if the input does not show the servers' health and settings, verdicts are undecided.")
    var strict = false

    @Option(
        help: ArgumentHelp(
            "Use the failure rates that `rehearse watch` has counted in this folder.", valueName: "folder"),
        completion: .file())
    var counts: String?

    func validate(_ format: OutputFormat) throws {
        guard format == .junit, failOn == nil, policy == nil else { return }
        throw ValidationError("-o junit lists the conditions of a gate: add --fail-on or --policy")
    }

    func read() throws -> Gate { try Gate(failOn, file: policy) }

    func eventCounts() throws -> EventCounts? { try counts.map(EventCounts.init(readingFrom:)) }
}
