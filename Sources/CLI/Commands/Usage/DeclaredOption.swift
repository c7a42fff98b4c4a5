import ArgumentParser

/// An option or a flag, as a command or an option group declares it.
struct DeclaredOption {
    /// The first long name, with its dashes.
    let name: String
    let spellings: [String]
    let takesValue: Bool
    let isRepeatable: Bool

    static func all(of type: any ParsableArguments.Type) -> [DeclaredOption] {
        let arguments = (try? CommandDump(of: type))?.command.shown ?? []
        return arguments.compactMap { argument in
            let spellings: [String] = argument.spellings
            guard let name = spellings.first(where: { $0.hasPrefix("--") }) else { return nil }
            return DeclaredOption(
                name: name, spellings: spellings, takesValue: argument.takesValue,
                isRepeatable: argument.isRepeating)
        }
    }
}
