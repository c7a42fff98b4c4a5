/// A few files and DNS names with made-up contents, on which `ShellRun` carries a script out instead of only tracing
/// it. This shows what the script does to nodes.conf. A file that is changed in any unsupported way becomes unknown.
package struct ScriptSandbox {
    package enum Answer {
        case address(String)
        case missing
    }

    /// Maps a path to a key that is unique in the pod.
    package var identity: (String) -> String = { $0 }
    /// The seconds that the scripts have slept before their first lookup.
    package var pause: Double = 0
    package private(set) var hasLookedUp = false
    /// The script has asked for a missing name so often that it will probably never give up.
    package var isWaiting: Bool { failedLookups > Self.maxFailedLookups }
    /// The trace is over, because the script waits or has started its server.
    var isFinished: Bool { isWaiting || hasStartedServer }

    private var files: [String: String] = [:]
    /// Nil for a name that is not one of the cluster's.
    private let resolve: (String) -> Answer?
    private var failedLookups = 0
    private var hasStartedServer = false

    private static let maxFailedLookups = 150
    private static let maxFileBytes = 100_000

    package init(resolve: @escaping (String) -> Answer?) { self.resolve = resolve }

    /// The text of a file; nil if it is unknown.
    package subscript(path: String) -> String? {
        get { files[identity(path)] }
        set { files[identity(path)] = newValue.flatMap { $0.utf8.count <= Self.maxFileBytes ? $0 : nil } }
    }

    private func lookup(_ words: [String]) -> Answer? {
        let options: [String] = words.dropLast().map(ShellRun.name)
        let isLookup = [["getent", "hosts"], ["getent", "ahostsv4"], ["dig", "+short"]].contains(options)
        return isLookup ? words.last.flatMap(resolve) : nil
    }

    /// The output of a program; nil if it is unknown.
    func output(of command: ShellRun.Command) -> String? {
        var words: [String] = command.words
        switch (lookup(words), command.name) {
        case (.missing, _): return ""
        case (.address(let address), "dig"): return address + "\n"
        case (.address(let address), _): return "\(address)       \(words[words.count - 1])\n"
        case (nil, "mktemp") where words.count <= 2: return (words.dropFirst().first ?? "/tmp/tmp.XXXXXX") + "\n"
        default: break
        }
        var input: String? = command.input
        if ["sed", "awk", "cut", "grep"].contains(command.name), let last = words.last,
            let text = self[command.path(last)]
        {
            input = text
            words.removeLast()
        }
        if command.name == "grep" { return input.flatMap { ShellPrograms.grepOutput($0, Array(words.dropFirst())) } }
        return ShellPrograms.output(
            of: words[...], input: input, hostname: nil, file: { self[command.path($0)] }, .bash)
    }

    /// The exit status of a lookup; nil for another command.
    func status(of command: ShellRun.Command) -> ShellRun.ExitStatus? {
        switch lookup(command.words) {
        case .missing where command.name == "getent": .failure
        case .missing, .address: .success
        case nil: nil
        }
    }

    /// Applies a command's effects.
    mutating func run(_ command: ShellRun.Command) {
        guard !isFinished, command.pod == nil else { return }
        hasStartedServer = !command.isSubstituted && ServerStartReader.server(in: command) != nil
        if let answer = lookup(command.words) {
            hasLookedUp = true
            if case .missing = answer { failedLookups += 1 }
        }
        if command.name == "sleep", !hasLookedUp, !command.isConditional, !command.isInBackground, command.loops == 0 {
            pause += command.words.dropFirst().compactMap(Self.seconds).reduce(0, +)
        }
        guard !hasStartedServer else { return }
        let changes: [(path: String, text: String?)] = changes(by: command)
        for path in command.writtenPaths where !["chmod", "chgrp", "touch"].contains(command.name) { self[path] = nil }
        if command.name == "rm" || command.name == "mv" || !command.hasKnownWrites {
            for word in command.words.dropFirst() { self[command.path(word)] = nil }
        }
        guard !command.mayNotRun, !command.isInBackground else { return }
        for (path, text) in changes { self[path] = text }
    }

    private func changes(by command: ShellRun.Command) -> [(path: String, text: String?)] {
        if case .output(let file, let appends) = command.output {
            let path: String = command.path(file)
            // The shell empties the file before the program could read it.
            guard !command.words.contains(file), let earlier = appends ? self[path] : "" else { return [] }
            return [(path, output(of: command).map { earlier + $0 })]
        }
        let operands: [String] = command.words.dropFirst().filter { !$0.hasPrefix("-") }.map(command.path)
        if ["cp", "mv"].contains(command.name), operands.count == 2 { return [(operands[1], self[operands[0]])] }
        guard command.name == "sed", SedCall(Array(command.words.dropFirst())).isInPlace else { return [] }
        return operands.suffix(1).map { ($0, output(of: command)) }
    }

    /// `35`, `0.5`, `10s` or `2m`; at most an hour.
    private static func seconds(_ word: String) -> Double? {
        let unit: Double? = ["s": 1, "m": 60][word.suffix(1)]
        return Double(unit == nil ? word[...] : word.dropLast()).map { $0 * (unit ?? 1) }
            .flatMap { (0...3600).contains($0) ? $0 : nil }
    }
}

extension ShellRun.Command {
    /// Resolves a relative path against the directory in which the command starts.
    func path(_ word: String) -> String { word.hasPrefix("/") || directory.isEmpty ? word : "\(directory)/\(word)" }
}

extension ShellRun {
    /// Carries a container's command out, and returns the sandbox afterwards.
    package mutating func run(container words: [String], in directory: String, on start: ScriptSandbox) -> ScriptSandbox
    {
        sandbox = start
        process.directory = directory
        run(container: words)
        return sandbox ?? start
    }

    /// The text of a file that a ConfigMap or the sandbox has; nil for any other.
    func text(ofFile word: String) -> String? {
        guard ShellText.isKnown(word) else { return nil }
        let file = ShellText.plain(path(word))
        return sandbox?[file] ?? script(file).map { ShellText.literal($0.text) }
    }
}
