/// The script of a preStop hook. A container has only one such hook, so the script can run an existing one afterwards.
package struct HookScript: Sendable, Equatable {
    /// Shell lines that define `function`.
    package var definition: [String]
    package var function: String

    package init(definition: [String], function: String) {
        (self.definition, self.function) = (definition, function)
    }

    /// The hook's `exec.command`.
    ///
    /// - Parameter existing: a command that runs afterwards, even if the function fails.
    package func command(then existing: [Fragment] = []) -> Fragment {
        guard !existing.isEmpty else { return ["sh", "-c", .script(definition + [function])] }
        let end = ["\(function); status=$?", "\"$@\" && exit $status"]
        return .list(["sh", "-c", .script(definition + end), "sh"] + existing)
    }
}
