import Answers
import ArgumentParser
import Clients
import Results
import SavedText

/// Forecasts when the application recovers from a fault.
struct ClientsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clients",
        abstract: "Compare how fast client libraries recover from a fault.",
        discussion: """
            EXAMPLES
              rehearse clients models/two-nodes-six-pods
              rehearse clients models/two-nodes-six-pods --scenario lose-node1 --client jedis --client lettuce-both

            Clients differ in their topology refresh, retries and timeouts. All of them are simulated against the same
            runs. Each client writes a key in every slot range 10 times per second, and has recovered when writes to
            every range succeed again.

            With manifests, each client is simulated twice: once with the servers' addresses as seeds, and once with the
            Service, which routes to a random Ready pod. MOVED replies and the topology still contain pod addresses, so
            a client that can't reach them can use the slots of only one pod, even without a fault.
            """.reflowed + "\n\nPRESETS\n"
                + ClientBehaviour.presets.map { "  \($0.name): \($0.summary) (\($0.source))" }.joined(separator: "\n"))

    @OptionGroup var options: StudyArguments<DetailedFormats>

    @Option(
        help: """
            The scenario to run. (default: a master that hangs or dies, a lost worker, and a lost zone if \
            there are zones)
            """,
        completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(
        name: .customLong("client"),
        help: ArgumentHelp("A client preset. Repeatable. (default: all)", valueName: "preset"))
    var clients: [String] = []

    func validate() throws {
        for name in clients where ClientBehaviour.preset(named: name) == nil {
            let names = ClientBehaviour.presets.map(\.name)
            let hint = Suggestion.nearest(to: name, among: names).map { "did you mean \"\($0)\"? " } ?? ""
            throw ValidationError("unknown client \"\(name)\": \(hint)the presets are \(names.joined(separator: ", "))")
        }
    }

    func run() throws {
        let values = try options.values(for: options.system.inputBesideScenario(isQuiet: options.progress.isQuiet))
        try options.finish(ClientsResult.answer(values, scenario: options.system.named(scenario), clients: clients))
    }
}
