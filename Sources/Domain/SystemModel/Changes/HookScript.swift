/// The script of a preStop hook or a probe. A container has only one of each, so the script can run the existing
/// command afterwards.
package struct HookScript: Sendable, Equatable {
    /// Shell lines that define `function`.
    package var definition: [String]
    package var function: String

    package init(definition: [String], function: String) {
        (self.definition, self.function) = (definition, function)
    }

    /// The handler's `exec.command`.
    ///
    /// - Parameter existing: a command that runs afterwards, even if the function fails.
    package func command(then existing: [Fragment] = []) -> Fragment {
        guard !existing.isEmpty else { return ["sh", "-c", .script(definition + [function])] }
        let end = ["\(function); status=$?", "\"$@\" && exit $status"]
        return .list(["sh", "-c", .script(definition + end), "sh"] + existing)
    }
}
