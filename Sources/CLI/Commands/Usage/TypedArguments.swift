import ArgumentParser

/// A command's arguments as they were typed. The parser's result can't tell a typed option from its default, and does
/// not exist for a wrong command line.
struct TypedArguments {
    struct TypedOption {
        let declaration: DeclaredOption
        let value: String?

        var name: String { declaration.name }
        var words: [String] { [name] + [value].compactMap(\.self) }
    }

    private(set) var positionals: [String] = []
    /// The typed options that the command declares.
    private(set) var options: [TypedOption] = []

    /// - Parameter words: the arguments after the command's name.
    init(_ words: [String], of command: any ParsableCommand.Type) {
        let declared = words.contains(where: Self.isOption) ? DeclaredOption.all(of: command) : []
        var rest = words.prefix { $0 != "--" }
        while let word = rest.popFirst() {
            guard Self.isOption(word) else {
                positionals.append(word)
                continue
            }
            let name = String(word.prefix { $0 != "=" })
            let attached: String? = name == word ? nil : String(word.dropFirst(name.count + 1))
            // Short options can be combined, as in -qo json.
            let spellings: [String] = name.hasPrefix("--") ? [name] : name.dropFirst().map { "-\($0)" }
            for spelling in spellings {
                guard let option = declared.first(where: { $0.spellings.contains(spelling) }) else { continue }
                let value: String? = option.takesValue ? attached ?? rest.popFirst() : nil
                options.append(TypedOption(declaration: option, value: value))
            }
        }
    }

    private static func isOption(_ word: String) -> Bool { word.hasPrefix("-") && word != "-" }

    /// The last use of an option.
    subscript(name: String) -> TypedOption? { options.last { $0.name == name } }
}
