/// Evaluates `test`, including its questions about files.
extension ShellRun {
    /// After this many commands, the search for one that creates a file would take too long.
    private static let maxSearchedCommands = 2000

    /// The exit status of `test`, `[`, `[[`, `true` or `false`.
    mutating func evaluateCondition(_ call: Call) -> ExitStatus {
        var status: ExitStatus
        switch Self.name(of: call.words.first ?? "") {
        case "true": status = .success
        case "false": status = .failure
        default:
            let test = ShellTest(isEmpty: { [self] in isEmpty($0) }, exists: { [self] in exists($0) })
            status = test.exitStatus(Array(call.words))
        }
        if call.isDoubtful { status = .undecided }
        if refusals.obstacle != nil { noteTest(call.words, status) }
        return status
    }

    /// Whether a file exists; nil if the manifests don't show.
    func exists(_ word: String) -> Bool? {
        guard ShellText.isKnown(word) else { return nil }
        let file = ShellText.plain(path(word))
        if script(file) != nil || sandbox?[file] != nil { return true }
        if environment.lacksCertificate(at: file) { return false }
        // Bitnami's charts test for this file in a directory that starts empty.
        if BitnamiLayout.allCases.contains(where: { $0.configuration == file }) { return false }
        guard process.pod == nil, let existsAtStart = environment.initialFiles?.has(file) else { return nil }
        if existsAtStart { return true }
        return commands.count < Self.maxSearchedCommands && !commands.contains { $0.mayCreate(file) } ? false : nil
    }
}

extension ShellRun.Command {
    /// The paths that it writes by a redirection, or as a common file utility; relative ones start at its `directory`.
    package var writtenPaths: [String] {
        var paths: [String] = FileWrite.all(by: name, Array(words.dropFirst()))
            .filter { $0.kind == .file || $0.kind == .directory }.map(\.path)
        for case .output(let file, _) in redirections { paths.append(file) }
        return paths.map(path)
    }

    /// Whether it writes no file apart from its `writtenPaths`.
    package var hasKnownWrites: Bool {
        ShellPrograms.hasKnownWrites(name, Array(words.dropFirst())) || clientCall != nil
    }

    fileprivate func mayCreate(_ file: String) -> Bool {
        !hasKnownWrites
            || writtenPaths.contains { path in
                if path.hasPrefix("$(mktemp") { return false }
                let knownStart = ShellText.plain(String(path.prefix { !"$`*?[".contains($0) }))
                return !path.hasPrefix("/") || file.hasPrefix(knownStart) || knownStart.hasPrefix(file + "/")
            }
    }
}
