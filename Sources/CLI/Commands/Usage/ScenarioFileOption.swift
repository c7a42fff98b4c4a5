import ArgumentParser
import FoundationEssentials
import InputFields

/// Lets `--scenario` name a file, in the commands that take a scenario file after the model.
enum ScenarioFileOption {
    /// Replaces `--scenario tests/crash.yaml` with `--scenario crash`, and adds the file to the input.
    static func expanded(in commandLine: [String]) -> [String] {
        let commands: [any ParsableCommand.Type] = [
            RunCommand.self, TimelineCommand.self, ClientsCommand.self, CompareCommand.self,
            LabCommand.self,
        ]
        guard let index = commandLine.lastIndex(where: { $0 == "--scenario" || $0.hasPrefix("--scenario=") }),
            let command = commands.first(where: { $0._commandName == commandLine[0] })
        else { return commandLine }
        let typed = TypedArguments(Array(commandLine.dropFirst()), of: command)
        guard let path = typed["--scenario"]?.value, PathText.isYAML(path), FileManager.default.fileExists(atPath: path)
        else { return commandLine }
        let wordCount: Int = commandLine[index] == "--scenario" ? 2 : 1
        var words: [String] = Array(commandLine.prefix(index))
        words += ["--scenario", PathText.stem(of: path)]
        words += commandLine.dropFirst(index + wordCount)
        return typed.positionals.contains(path) ? words : words + [path]
    }
}
