/// Recognises role checks such as `redis-cli role | grep slave`, which decide whether a preStop hook acts on a master.
extension ShellRun {
    /// Whether grep searches the server's role output for a role other than master. Commands that depend on such a
    /// match never run on a master.
    func matchesNonMasterRole(_ name: String, _ call: Call) -> Bool {
        guard ["grep", "egrep", "fgrep"].contains(name), let input = context.input, input.text == nil else {
            return false
        }
        let words = call.words.dropFirst().map(ShellText.plain)
        let options = words.filter { $0.hasPrefix("-") && !$0.hasPrefix("--") }
        // With -v (invert) or -c (count), the script may be testing for the opposite.
        let isInverted = options.contains { $0.contains("v") || $0.contains("c") }
        guard !isInverted, let pattern = words.first(where: { !$0.hasPrefix("-") }) else { return false }
        let searchedText = pattern.filter { !"^$\\\"' ".contains($0) }.lowercased()
        let sourceWords = input.origin.lowercased().split(separator: " ")
        if sourceWords.contains("role") { return ["slave", "replica"].contains(searchedText) }
        return sourceWords.contains("info") && ["role:slave", "role:replica"].contains(searchedText)
    }
}
