import ArgumentParser
import Requests
import SavedText

/// A "did you mean" suggestion: the command line that the user probably meant by an invalid one.
///
/// `TypedQuestion` splits the user's arguments into the cluster's `files`, the `options`, and the remaining `words`,
/// such as scenario names and settings. Each function tries the likely mistakes in order, and returns nil if none
/// applies.
struct CommandHint: CustomStringConvertible {
    private let purpose: String
    private let command: String

    var description: String { "\(purpose): \(command)" }

    private init(_ purpose: String, _ name: String, _ arguments: [String]) {
        self.purpose = purpose
        command = CommandText.of(name, arguments, [])
    }

    /// A hint for a server's address in the place of the cluster's files.
    private init?(importingFor command: any ParsableCommand.Type, _ arguments: [String]) {
        let positionals: [String] = TypedArguments(arguments, of: command).positionals
        let addresses: [String] = Array(positionals.prefix(while: Self.isAddress))
        let isLive: Bool = command == CompareCommand.self || command == WatchCommand.self
        guard !addresses.isEmpty, !isLive, Self.takes("--set", command) else { return nil }
        let folder: String = UnusedPath.like("my-cluster")
        var rest: [String] = arguments
        for address in addresses { if let index = rest.firstIndex(of: address) { rest.remove(at: index) } }
        let servers: [String] = addresses.map { String($0.trimmingPrefix("redis://")) }
        purpose = "import a live cluster first"
        self.command =
            CommandText.of("import", servers + ["-o", folder], []) + " && "
            + CommandText.of(command._commandName, [folder] + rest, [])
    }

    private static func isAddress(_ word: String) -> Bool {
        word.wholeMatch(of: /(redis:\/\/)?([\w.-]+|\[[\da-fA-F:.]+\]):\d{2,5}/) != nil && !TypedQuestion.isInput(word)
    }

    private static let whatIf = "what-if"
    /// Words that people type for `run`.
    private static let synonymsOfRun = ["simulate", "sim", "forecast", "inject", "test", "try"]

    /// A hint for a first word that is not a command, as in `rehearse simulate CLUSTER` or `rehearse drain CLUSTER`.
    static func replacing(_ word: String, before rest: [String]) -> CommandHint? {
        if ["what", "whatif"].contains(Spelling.plain(word)) {
            let arguments = Array(rest.drop { $0 == "if" })
            return CommandHint("write it with a hyphen", whatIf, arguments.isEmpty ? ["--help"] : arguments)
        }
        if let hint = CommandHint(importingFor: OverviewCommand.self, [word] + rest) { return hint }
        guard let question = TypedQuestion(TypedArguments(rest, of: OverviewCommand.self)) else { return nil }
        if synonymsOfRun.contains(word) {
            return simulating(question.words, question) ?? simulating([], question)
        }
        // The scenario of this name is a planned handover, which few people mean.
        if word == "failover", question.words.isEmpty {
            let scenario = [question.defaultScenario].compactMap(\.self)
            return CommandHint(
                "for the failover after a master is lost", "run", question.files + scenario + question.options)
        }
        if let hint = simulating([word] + question.words, question) { return hint }
        if let name = Suggestion.nearest(to: word, among: Rehearse.commandNames),
            let command = Rehearse.command(named: name), takes("--set", command)
        {
            return CommandHint("the nearest command is \(name)", name, rest)
        }
        if let scenario = Suggestion.nearest(to: word, among: question.scenarios) {
            return simulating([scenario] + question.words, question)
        }
        return nil
    }

    /// A hint for a valid command that has refused its positional arguments, as in `rehearse CLUSTER check` or
    /// `rehearse capacity CLUSTER demand.keys=2M`.
    static func correcting(_ commandLine: [String]) -> CommandHint? {
        guard let name = commandLine.first, let command = Rehearse.command(named: name) else { return nil }
        let rest = Array(commandLine.dropFirst())
        if let hint = CommandHint(importingFor: command, rest) { return hint }
        guard name != whatIf else { return nil }
        let typed = TypedArguments(rest, of: command)
        guard !typed.positionals.allSatisfy(TypedQuestion.isInput), takes("--set", command),
            let question = TypedQuestion(typed), let firstWord = question.words.first
        else { return nil }
        // `overview` is inserted if the line starts with a file, so the word may be a misplaced command.
        if command == OverviewCommand.self {
            var remainingArguments = rest
            if let index = remainingArguments.firstIndex(of: firstWord) { remainingArguments.remove(at: index) }
            guard Rehearse.command(named: firstWord) != nil else {
                return replacing(firstWord, before: remainingArguments)
            }
            return CommandHint("the command comes first", firstWord, remainingArguments)
        }
        if question.words == [firstWord], question.scenarios.contains(firstWord), takes("--scenario", command) {
            guard command == SweepCommand.self else { return nil }
            let arguments = question.files + ["--scenario", firstWord] + typed.options.flatMap(\.words)
            return CommandHint("the scenario needs --scenario", name, arguments)
        }
        // The other commands take one cluster.
        if command == DiffCommand.self, question.files.count > 1 { return nil }
        if command == RunCommand.self, question.words.count > 1, question.isOneScenario { return nil }
        let prefersWhatIfHint = command == RunCommand.self || command == DiffCommand.self
        if !prefersWhatIfHint, question.words.allSatisfy({ $0.contains("=") }) {
            let settings = question.words.flatMap { ["--set", $0] }
            return CommandHint(
                "a setting needs --set", name, question.files + settings + typed.options.flatMap(\.words))
        }
        if let hint = simulating(question.words, question) { return hint }
        guard let event = question.eventOfWhatIf else { return nil }
        return CommandHint("to simulate that event", whatIf, question.files + event + question.options)
    }

    /// Whether the command declares the option. A command reads a cluster if it takes `--set`.
    private static func takes(_ option: String, _ command: any ParsableCommand.Type) -> Bool {
        DeclaredOption.all(of: command).contains { $0.name == option }
    }

    /// Suggests `what-if` for changes or several events, and `run` for one scenario. Nil if a word is not understood.
    private static func simulating(_ words: [String], _ question: TypedQuestion) -> CommandHint? {
        if let words = question.whatIfWords(words) {
            return CommandHint("to try changes, or events in a row", whatIf, question.files + words + question.options)
        }
        var arguments = question.files
        if let scenario = words.first {
            guard question.scenarios.contains(scenario) else { return nil }
            arguments.append(scenario)
            for value in words.dropFirst() {
                guard let setting = question.setting(of: scenario, to: value) else { return nil }
                arguments += ["--set", setting]
            }
        }
        return CommandHint("to simulate one event", "run", arguments + question.options)
    }
}
