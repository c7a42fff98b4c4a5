import ArgumentParser
import FoundationEssentials

/// The declarations of a command, from ArgumentParser's dump (`--experimental-dump-help`).
struct CommandDump: Decodable {
    struct Command: Decodable {
        var commandName: String
        var abstract: String?
        var discussion: String?
        var shouldDisplay: Bool?
        var subcommands: [Command]?
        var arguments: [Argument]?

        /// The arguments except help and version, which every command has.
        var shown: [Argument] {
            (arguments ?? []).filter { argument in
                argument.shouldDisplay
                    && !(argument.names ?? []).contains { $0.name == "help" || $0.name == "version" }
            }
        }

        /// The paragraphs of the discussion. The first has the examples.
        var paragraphs: [String] { (discussion ?? "").split(separator: "\n\n").map(String.init) }

        var positionals: [Argument] { shown.filter(\.isPositional) }

        var shownSubcommands: [Command] {
            (subcommands ?? []).filter { $0.shouldDisplay != false && $0.commandName != "help" }
        }
    }

    struct Argument: Decodable {
        struct Name: Decodable {
            var kind: String
            var name: String
        }

        var kind: String
        var shouldDisplay: Bool
        var isOptional: Bool
        var isRepeating: Bool
        var names: [Name]?
        var valueName: String?
        var defaultValue: String?
        var allValues: [String]?
        var abstract: String?
        var sectionTitle: String?

        var isPositional: Bool { kind == "positional" }
        var takesValue: Bool { kind == "option" }
        /// The names with their dashes, short ones first.
        var spellings: [String] {
            let all: [Name] = names ?? []
            let short: [String] = all.filter { $0.kind != "long" }.map { "-\($0.name)" }
            return short + all.filter { $0.kind == "long" }.map { "--\($0.name)" }
        }
    }

    var command: Command

    init(of type: any ParsableArguments.Type) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(type._dumpHelp().utf8))
    }
}
