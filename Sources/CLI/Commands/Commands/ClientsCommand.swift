import Advice
import ArgumentParser
import Clients
import ModelFile
import SavedText

/// Forecasts when the application recovers from a fault.
struct ClientsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clients",
        abstract: "Say when applications write to every slot again after a fault, by client library.",
        discussion: """
            Clients of different behaviour (when they refresh the topology, how they retry, what they wait for) run
            against the same replications. Each writes a key in every slot range ten times a second; it has recovered
            when writes to every range succeed again. With manifests each is simulated twice: with the servers'
            addresses as seeds, and with the Service's port, behind which a Ready pod answers at random. MOVED replies
            and the topology still name pod addresses. A client that can't reach pod addresses at all works for the
            slots of one pod only, with or without a fault.

              rehearse clients models/two-nodes-six-pods
              rehearse clients models/two-nodes-six-pods --scenario lose-node1 --client jedis --client lettuce-both
            """.flowing + "\n\nPRESETS\n"
                + ClientBehaviour.presets.map { "  \($0.name): \($0.summary) (\($0.source))" }.joined(separator: "\n"))

    @OptionGroup var options: StudyOptions

    @Option(
        help: """
            Which of the scenarios; by default a master that hangs or dies, a dead machine, and a dead zone where \
            there are any.
            """,
        completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(
        name: .customLong("client"),
        help: ArgumentHelp("A preset; repeatable. All by default.", valueName: "preset"))
    var clients: [String] = []

    func validate() throws {
        for name in clients where ClientBehaviour.preset(named: name) == nil {
            let names = ClientBehaviour.presets.map(\.name)
            let hint = Suggestion.nearest(to: name, among: names).map { "did you mean \"\($0)\"? " } ?? ""
            throw ValidationError("no client \"\(name)\": \(hint)there are \(names.joined(separator: ", "))")
        }
    }

    func run() throws {
        let loaded = try options.system.loadToAsk(scenario)
        let scenario = try options.system.named(scenario)
        let faults =
            try scenario.map { [try loaded.scenario(named: $0, overrides: options.system.overrides)] }
            ?? ClientFaults(loaded.model).all
        let chosen = clients.isEmpty ? ClientBehaviour.presets : clients.compactMap(ClientBehaviour.preset(named:))
        let answers = options.study(total: faults.count * options.replications) { effort in
            faults.map { fault in
                ClientsReport.Answer(
                    scenario: fault, study: ClientStudy(loaded.model, fault, clients: chosen, effort))
            }
        }
        let arguments = (scenario.map { ["--scenario", $0] } ?? []) + clients.flatMap { ["--client", $0] }
        try options.finish(
            ClientsReport(
                answers: answers, fileName: scenario, options: options, loaded: loaded, arguments: arguments
            ).result, StudyEnd(isComplete: answers.allSatisfy(\.study.isComplete)))
    }
}
