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

    private static let whatIf = "what-if"
    /// Words that people type for `run`.
    private static let synonymsOfRun = ["simulate", "sim", "forecast", "inject", "test", "try"]

    /// A hint for a first word that is not a command, as in `rehearse simulate CLUSTER` or `rehearse drain CLUSTER`.
    static func replacing(_ word: String, before rest: [String]) -> CommandHint? {
        if ["what", "whatif"].contains(Spelling.plain(word)) {
            let arguments = Array(rest.drop { $0 == "if" })
            return CommandHint("write it with a hyphen", whatIf, arguments.isEmpty ? ["--help"] : arguments)
        }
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
        guard let name = commandLine.first, name != whatIf, let command = Rehearse.command(named: name) else {
            return nil
        }
        let rest = Array(commandLine.dropFirst())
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
            guard command == SweepCommand.self || command == CompareModelsCommand.self else { return nil }
            let arguments = question.files + ["--scenario", firstWord] + typed.options.flatMap(\.words)
            return CommandHint("the scenario needs --scenario", name, arguments)
        }
        let prefersWhatIfHint = command == RunCommand.self || command == DiffCommand.self
        if !prefersWhatIfHint, question.words.allSatisfy({ $0.contains("=") }) {
            let settings = question.words.flatMap { ["--set", $0] }
            return CommandHint(
                "a setting needs --set", name, question.files + settings + typed.options.flatMap(\.words))
        }
        return simulating(question.words, question)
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
