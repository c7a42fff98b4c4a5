/// The script of a preStop hook or a probe. A container has only one of each, so the script can run the existing
/// command afterwards.
package struct HookScript: Sendable, Equatable {
    /// Shell lines that define `function`.
    package var definition: [String]
    package var function: String

    /// The start of the comment that names a script and its version, such as `# rehearse-handover v1`.
    package static let markerPrefix: String = "# rehearse-"

    /// - Parameter marker: the script's name and version. Raise the version if its behaviour changes.
    package init(marker: String, definition: [String], function: String) {
        self.definition = [Self.markerPrefix + marker] + definition
        self.function = function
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
