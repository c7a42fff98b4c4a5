/// A titled part of a command's options, in its help and in its man page.
struct OptionSection {
    let title: String
    let options: [CommandDump.Argument]

    /// The options that most users of each command need. A command with few options is not listed, and has one section.
    static let common: [String: [String]] = [
        "overview": ["--report", "--patch", "--fail-on", "--slo", "--set", "--output"],
        "what-if": ["--report", "--patch", "--fail-on", "--set", "--output"],
        "check": ["--verbose", "--fail-on", "--set", "--output"],
        "availability": ["--slo", "--fail-on", "--set", "--report", "--output"],
        "diff": ["--on", "--fail-on", "--patch", "--output"],
        "apply": ["--dry-run", "--yes", "--undo", "--recover", "--accept"],
        "capacity": ["--in", "--from", "--history", "--set", "--report", "--output"],
        "clients": ["--client", "--scenario", "--report", "--output"],
        "import": ["--output", "--namespace", "--history", "--force"],
        "watch": ["--output", "--kubernetes", "--namespace", "--web.listen-address"],
        "scenarios": ["--set", "--output"],
        "run": ["--scenario", "--set", "--expect", "--runs", "--report", "--output"],
        "timeline": ["--scenario", "--run", "--set", "--verbose", "--report"],
        "place": ["--file", "--explain", "--set", "--output"],
        "sweep": ["--scenario", "--vary", "--statistic", "--report", "--output"],
        "record": ["--output", "--duration", "--note", "--watch", "--namespace"],
        "replay": ["--set", "--fail-on", "--report", "--output"],
        "compare": ["--scenario", "--set", "--report", "--output"],
        "lab": ["--scenario", "--runs", "--server", "--set", "--output"],
    ]

    /// The groups of the rarer options. A name that means something else in one command gets its group from
    /// `@OptionGroup(title:)` there.
    static let groups: [(title: String, names: [String])] = [
        ("Input", ["--set", "--demand", "--values", "--file"]),
        ("Gates and fixes", ["--fail-on", "--policy", "--strict", "--counts", "--expect"] + planNames),
        ("Measurement", ["--watch", "--sample", "--probes", "--interval"]),
        ("History", ["--history"] + historyNames.map { "--history-\($0)" }),
        (
            "Simulation",
            ["--runs", "--precision", "--min-runs", "--max-runs", "--years", "--seed", "--jobs"]
        ),
        ("Output", ["--output", "--report", "--no-figures", "--samples", "--quiet", "--verbose"]),
        ("Kubernetes", ["--kubernetes", "--namespace", "--port-forward"] + kubeconfigNames),
        ("Connection", ["--user", "--password-file", "--ask-password"] + tlsNames),
    ]
    private static let planNames: [String] = ["--goal", "--accept", "--with", "--skip", "--patch", "--no-advice"]
    private static let historyNames: [String] = [
        "window", "selector", "header", "token-file", "user", "password-file", "cacert",
    ]
    private static let kubeconfigNames: [String] = ["--context", "--kubeconfig", "--cluster", "--as", "--as-group"]
    private static let tlsNames: [String] = ["--tls", "--cacert", "--cert", "--key", "--sni", "--insecure"]

    /// The title for a command's own options, which belong to no group.
    private static let ungroupedTitle: String = "More options"

    /// Every option of the command, with the common ones first.
    static func all(of command: CommandDump.Command) -> [OptionSection] {
        var remaining: [CommandDump.Argument] = command.shown.filter { !$0.isPositional }
        guard let commonNames = common[command.commandName] else {
            return remaining.isEmpty ? [] : [OptionSection(title: "Options", options: remaining)]
        }
        let commonOptions: [CommandDump.Argument] = commonNames.compactMap { name in
            remaining.firstIndex { $0.spellings.contains(name) }.map { remaining.remove(at: $0) }
        }
        var sections: [OptionSection] = [OptionSection(title: "Common options", options: commonOptions)]
        var optionsByTitle: [String: [CommandDump.Argument]] = Dictionary(grouping: remaining, by: groupTitle)
        for title in [ungroupedTitle] + groups.map(\.title) + remaining.compactMap(\.sectionTitle) {
            guard let options = optionsByTitle.removeValue(forKey: title) else { continue }
            sections.append(OptionSection(title: title, options: options))
        }
        return sections
    }

    private static func groupTitle(of option: CommandDump.Argument) -> String {
        if let title = option.sectionTitle { return title }
        return groups.first { $0.names.contains(where: option.spellings.contains) }?.title ?? ungroupedTitle
    }
}
