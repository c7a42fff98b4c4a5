import ArgumentParser

/// Options that a command accepts, but that have no effect with its other arguments.
///
/// They get a warning rather than an error, because scripts may depend on the exit status.
struct IgnoredOptions {
    private let names: [String]
    private let valuePrefix: String?
    private let applies: Bool
    private let reason: String

    /// - Parameters:
    ///   - names: the first long name of each option.
    ///   - valuePrefix: limits the rule to such values.
    init(_ names: [String], valuePrefix: String? = nil, if applies: Bool = true, because reason: String) {
        self.names = names
        self.valuePrefix = valuePrefix
        self.applies = applies
        self.reason = reason
    }

    /// Warns on standard error about each typed option that the command won't use.
    static func warn(about words: [String], of command: any ParsableCommand) {
        let typed = TypedArguments(words, of: type(of: command))
        guard !typed.options.isEmpty else { return }
        let rules = ((command as? any OptionIgnoring)?.ignoredOptions ?? []) + sharedRules(typed)
        for option in typed.options {
            let text = option.words.joined(separator: " ")
            if let rule = rules.first(where: { $0.matches(option) }) {
                warn(about: rule.valuePrefix == nil ? option.name : text, because: rule.reason)
            } else if !option.declaration.isRepeatable, typed[option.name]?.value != option.value {
                warn(about: text, because: "only the last \(option.name) counts")
            }
        }
    }

    /// Warns about one option. A command calls this itself if only its input shows that the option has no effect.
    static func warn(about option: String, because reason: String) {
        Console.error("warning: \(option) has no effect: \(reason)")
    }

    private func matches(_ option: TypedArguments.TypedOption) -> Bool {
        applies && names.contains(option.name) && (option.value ?? "").hasPrefix(valuePrefix ?? "")
    }

    /// The rules of option groups, which hold for every command.
    private static func sharedRules(_ typed: TypedArguments) -> [IgnoredOptions] {
        [
            .figures(if: typed["--report"]?.value.flatMap { try? ReportWriter.Form(of: $0) } == .markdown),
            IgnoredOptions(["--cacert"], if: typed["--insecure"] != nil, because: "--insecure verifies no certificate"),
        ]
    }
}

/// A command that does not always use all of its options.
protocol OptionIgnoring {
    var ignoredOptions: [IgnoredOptions] { get }
}

/// Rules that several commands have.
extension IgnoredOptions {
    static let outputNames = ["--output", "--report", "--no-figures"]

    static func figures(if isMarkdown: Bool) -> IgnoredOptions {
        IgnoredOptions(["--no-figures"], if: isMarkdown, because: "only an HTML report has charts")
    }

    static func scenarioSettings(if applies: Bool = true) -> IgnoredOptions {
        IgnoredOptions(
            ["--set"], valuePrefix: "scenario.", if: applies,
            because: "no scenario is run here; use it with the command run")
    }

    static func detail(_ name: String, in format: OutputFormat) -> IgnoredOptions {
        IgnoredOptions([name], if: !format.isText, because: "it adds detail to text, not to -o \(format.rawValue)")
    }

    static func output(of parts: PartOptions) -> IgnoredOptions {
        IgnoredOptions(outputNames, if: parts.isDistributed, because: "parts have no result yet; give it to merge")
    }
}
