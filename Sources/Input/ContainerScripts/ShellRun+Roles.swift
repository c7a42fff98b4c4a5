/// Role checks in hooks: only a master has a role to hand over.
extension ShellRun {
    /// Whether grep searches the server's role output for a role other than master. Commands that depend on such a
    /// match never run on a master.
    func matchesNonMasterRole(_ name: String, _ call: Call) -> Bool {
        guard ["grep", "egrep", "fgrep"].contains(name), let input = context.input, input.text == nil else {
            return false
        }
        let words = call.words.dropFirst().map(ShellText.plain)
        let options = words.filter { $0.hasPrefix("-") && !$0.hasPrefix("--") }
        let isInverted = options.contains { $0.contains("v") || $0.contains("c") }
        guard !isInverted, let pattern = words.first(where: { !$0.hasPrefix("-") }) else { return false }
        let word = pattern.filter { !"^$\\\"' ".contains($0) }.lowercased()
        let asked = input.origin.lowercased().split(separator: " ")
        if asked.contains("role") { return ["slave", "replica"].contains(word) }
        return asked.contains("info") && ["role:slave", "role:replica"].contains(word)
    }
}
