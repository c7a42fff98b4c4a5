import ArgumentParser
import Wording

/// The `--help` of one command: examples, common options, the description, and groups of rarer options.
///
/// ArgumentParser's own help puts the whole discussion before the options, and can't reorder those of an option group.
struct CommandHelp {
    /// The column in which the descriptions of arguments and options begin.
    private static let margin: Int = 26

    private let command: CommandDump.Command
    private let customUsage: String?
    private let width: Int

    init(of type: any ParsableCommand.Type, width: Int) throws {
        command = try CommandDump(of: type).command
        customUsage = type.configuration.usage
        self.width = width
    }

    var text: String {
        let paragraphs: [String] = command.paragraphs
        var blocks: [[String]] = [Phrase.lines(of: command.abstract ?? "", width: width)]
        blocks.append(Array(paragraphs.prefix(1)))
        blocks.append(["USAGE", "  \(usage)"] + command.positionals.flatMap(entry))
        let sections: [[String]] = OptionSection.all(of: command).map { section in
            [section.title.uppercased()] + section.options.flatMap(entry)
        }
        blocks += sections.prefix(1)
        blocks += paragraphs.dropFirst().map { $0.split(separator: "\n").flatMap(wrapped) }
        blocks += sections.dropFirst()
        blocks.append(["Manual: rehearse man \(command.commandName)"])
        return blocks.map { $0.joined(separator: "\n") }.joined(separator: "\n\n")
    }

    private var usage: String {
        if let customUsage { return customUsage }
        let required: [CommandDump.Argument] = command.shown.filter { !$0.isPositional && !$0.isOptional }
        var words: [String] = ["rehearse", command.commandName]
        for argument in command.positionals + required {
            var word: String = Self.label(of: argument, spellings: argument.spellings.suffix(1))
            if argument.isRepeating { word += " ..." }
            words.append(argument.isOptional ? "[\(word)]" : word)
        }
        return (words + ["[<options>]"]).joined(separator: " ")
    }

    /// Keeps a line that fits, with its columns. The continuation of an indented line is indented further.
    private func wrapped(_ line: Substring) -> [String] {
        guard line.hasPrefix(" ") else { return Phrase.lines(of: String(line), width: width) }
        guard line.count > max(width, 80) else { return [String(line)] }
        return Phrase.wrapped(String(line), width: width - 4, indent: 2, hanging: 2)
    }

    private func entry(_ argument: CommandDump.Argument) -> [String] {
        let label: String = "  " + Self.label(of: argument, spellings: argument.spellings)
        let lines: [String] = Phrase.wrapped(
            Self.description(of: argument), width: width - Self.margin, indent: Self.margin, hanging: 0)
        guard label.count + 2 <= Self.margin, let first = lines.first else { return [label] + lines }
        return [label + String(first.dropFirst(label.count))] + lines.dropFirst()
    }

    private static func label(of argument: CommandDump.Argument, spellings: [String]) -> String {
        let value: String = "<\(argument.valueName ?? "value")>"
        if argument.isPositional { return value }
        let names: String = spellings.joined(separator: ", ")
        return argument.takesValue ? "\(names) \(value)" : names
    }

    private static func description(of argument: CommandDump.Argument) -> String {
        var notes: [String] = []
        if let values = argument.allValues, !values.isEmpty {
            notes.append("values: \(values.joined(separator: ", "))")
        }
        if let value = argument.defaultValue, !value.isEmpty { notes.append("default: \(value)") }
        let abstract: String = argument.abstract ?? ""
        return notes.isEmpty ? abstract : "\(abstract) (\(notes.joined(separator: "; ")))"
    }
}
