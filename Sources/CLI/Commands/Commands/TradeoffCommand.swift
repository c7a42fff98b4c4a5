import Advice
import ArgumentParser
import ModelFile
import RedisCluster
import SavedText
import SystemModel

/// Helps to choose a node timeout.
struct TradeoffCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tradeoff",
        abstract: "Choose a value for cluster-node-timeout.",
        discussion: """
            EXAMPLES
              rehearse tradeoff models/two-nodes-six-pods --timeouts 1s,2s,5s,15s
              rehearse tradeoff models/six-on-nfs --set environment.load=60 -o json

            For each timeout, shows the downtime after a master is lost (its pod is deleted or its process is killed)
            and the number of false failovers per month. A false failover replaces a master that was only slow. Its
            causes are set under disturbances in environment.yaml: fork and copy-on-write pauses, storage stalls and
            packet loss.

            The knee of the curve is the point farthest below the straight line between its ends, with false failovers
            on a logarithmic scale.
            """.reflowed,
        aliases: ["node-timeout"])

    @OptionGroup var options: StudyOptions

    @Option(help: "Comma-separated timeouts. (default: 10 values from 1s to 30s, and the model's own)")
    var timeouts: DurationList?

    func validate() throws {
        try timeouts?.validate("--timeouts", 100_000_000...600_000_000_000, "100ms to 10min")
    }

    func run() throws {
        let loaded = try options.system.loadForSimulation()
        let milliseconds = timeouts?.values.map { $0 / 1_000_000 } ?? TimeoutTradeoff.timeouts(of: loaded.model)
        let total = TimeoutTradeoff.replications(loaded.model, timeouts: milliseconds, each: options.replications)
        let tradeoff = options.study(total: total) { TimeoutTradeoff(loaded.model, timeouts: milliseconds, $0) }
        let arguments = timeouts.map { ["--timeouts", $0.defaultValueDescription] } ?? []
        try options.finish(
            TradeoffReport(tradeoff: tradeoff, options: options, loaded: loaded, arguments: arguments).result,
            StudyEnd(isComplete: tradeoff.isComplete))
    }
}

/// A list of durations such as `1s,2s,5s`, sorted in ascending order and without duplicates.
struct DurationList: ExpressibleByArgument {
    private(set) var values: [Int64]
    private let text: String

    init(_ text: String) {
        self.text = text
        values = DurationList.read(text) ?? []
    }

    init?(argument: String) {
        guard let values = DurationList.read(argument) else { return nil }
        self.values = values
        text = argument
    }

    var defaultValueDescription: String { text }

    private static func read(_ text: String) -> [Int64]? {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false).map { part in
            DurationText.nanoseconds(String(part.drop { $0 == " " }).withoutTrailingBlanks)
        }
        guard !parts.contains(nil) else { return nil }
        var values: [Int64] = []
        for value in parts.compactMap(\.self).sorted() where values.last != value { values.append(value) }
        return values
    }

    func validate(_ option: String, _ range: ClosedRange<Int64>, _ words: String) throws {
        guard !values.isEmpty, values.allSatisfy(range.contains) else {
            throw ValidationError("\(option) \(text): use durations from \(words), such as 1s,2s,5s")
        }
    }
}
