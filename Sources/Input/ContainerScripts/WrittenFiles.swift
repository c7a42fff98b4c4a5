import Kubernetes
import SavedText

/// The files that a pod's scripts write with echo, printf, cat, tee, sed, cp and mv, as charts and tutorials do.
/// Changes by other programs are only noted.
///
/// Call `enter` for each container, and then `run` for each command that `ShellRun` has traced in it. Containers may
/// mount one volume at different paths, so files are stored by "identity": a key that is unique in the pod.
package struct WrittenFiles {
    /// Keyed by the file's identity in the pod.
    private var files: [String: WrittenFile] = [:]
    /// Patterns of the files that are deleted unconditionally, as file identities.
    package struct Deletions: Equatable {
        package var byEarlierContainers: [String] = []
        package var byCurrentContainer: [String] = []
    }

    /// One lookup for each copied folder, the latest first. It takes a file's identity, and returns the file if that
    /// copy created it.
    private var folderCopies: [(String) -> WrittenFile?] = []
    /// Files that were replaced by unknown text.
    private var overwritten: Set<String> = []

    package init() {}

    private(set) var deletions = Deletions()
    /// One of the scripts has a condition that only the pod can evaluate.
    var hasUndecidedBranch = false
    /// The output of the last command; nil if it is unknown.
    private var lastOutput: WrittenFile?
    /// Bytes that may still be written: scripts could double a file again and again.
    private var remainingBytes = 4 << 20
    /// The container whose scripts are running.
    private var container = Container()
    /// The text that a ConfigMap puts at a path of the container; nil if none does.
    private var mounted: (String) -> String? = { _ in nil }
    private var identity: (String) -> String = { $0 }
    /// Whether a path is in a volume that was empty when the container started.
    var startsEmpty: (String) -> Bool = { _ in false }

    /// Switches to the scripts of another container.
    ///
    /// - Parameter identity: maps a path to a key that is unique in the pod, since containers share volumes.
    mutating func enter(
        _ container: Container, mounted: @escaping (String) -> String?, identity: @escaping (String) -> String
    ) {
        self.container = container
        self.mounted = mounted
        self.identity = identity
        lastOutput = nil
        deletions = Deletions(byEarlierContainers: deletions.byEarlierContainers + deletions.byCurrentContainer)
    }

    private(set) subscript(path: String) -> WrittenFile? {
        get { files[identity(path)] ?? copiedFile(at: path) }
        set { files[identity(path)] = newValue }
    }

    mutating func run(_ command: ShellRun.Command, _ shell: Shell) {
        let call = Call(
            name: command.name, arguments: Array(command.words.dropFirst()), input: input(of: command), command: command
        )
        let output = output(of: call, shell)
        if case .output(let file, let appends) = command.output { write(output, to: file, appends: appends, by: call) }
        // The output of a command substitution is not input for the next command.
        if !command.isSubstituted { lastOutput = output }
    }

    /// A command with its operands.
    private struct Call {
        var name: String
        /// In the representation of `ShellText`.
        var arguments: [String]
        var input: WrittenFile?
        var command: ShellRun.Command

        /// The arguments that are not options.
        var files: [String] { arguments.filter { !$0.hasPrefix("-") }.map(ShellText.plain) }

        /// The start of the command, for messages.
        var text: String {
            var words = Array(command.words.prefix(20))
            if case .output(let file, let appends) = command.output { words += [appends ? ">>" : ">", file] }
            return YAMLNode.shortened(RedactedCommand.text(words.map(ShellText.plain)))
        }
    }

    private func input(of command: ShellRun.Command) -> WrittenFile? {
        for redirection in command.redirections.reversed() {
            switch redirection {
            case .text(let lines): return WrittenFile(lines: lines)
            case .input(let file): return content(of: ShellText.plain(file))
            case .output, .other: continue
            }
        }
        return command.readsPipe ? lastOutput : command.input.map(WrittenFile.init(text:))
    }

    private func content(of path: String) -> WrittenFile { self[path] ?? WrittenFile(original: path, in: container) }

    /// Applies the command's effects on files, and returns its standard output; nil if that is unknown.
    private mutating func output(of call: Call, _ shell: Shell) -> WrittenFile? {
        switch call.name {
        case "echo": return WrittenFile(text: PrintedText.echo(call.arguments, shell))
        case "printf": return PrintedText.printf(call.arguments).map(WrittenFile.init(text:))
        case "cat": return concatenation(call)
        case "sed": return runSed(call)
        case "tee":
            let appends = call.arguments.contains { $0 == "-a" || $0 == "--append" }
            for path in call.files { write(call.input, to: path, appends: appends, by: call) }
            return call.input
        case "cp", "mv", "ln": copy(call)
        case "touch":
            for path in call.files where self[path] == nil && startsEmpty(path) { self[path] = WrittenFile(lines: []) }
            return WrittenFile(lines: [])
        case "rm":
            if !call.command.mayNotRun { deletions.byCurrentContainer += call.files.map(identity) }
            for path in call.files { write(WrittenFile(lines: []), to: path, appends: false, by: call) }
        case let name where ShellPrograms.isSilent(name): return WrittenFile(lines: [])
        default: notePossibleEdits(call)
        }
        return nil
    }

    // MARK: Commands

    private func concatenation(_ call: Call) -> WrittenFile? {
        if call.arguments.isEmpty || call.arguments == ["-"] { return call.input }
        guard call.files.count == call.arguments.count else { return nil }
        let paths = call.files.filter { !call.command.absentFiles.contains($0) }
        var combined = paths.first.map(content(of:)) ?? WrittenFile(lines: [])
        for path in paths.dropFirst() {
            guard let text = inliningOriginal(content(of: path)) else { return nil }
            combined.append(text)
        }
        return combined
    }

    /// The file with its `original` replaced by that file's edited lines; nil if the manifests don't show them.
    private func inliningOriginal(_ file: WrittenFile) -> WrittenFile? {
        guard let original = file.original else { return file }
        guard original.container == container, let text = mounted(original.path) else { return nil }
        let lines = SourceFile.lines(of: text).map(String.init)
        var combined = WrittenFile(lines: original.edits.applied(to: lines).compactMap { $0 })
        combined.append(file)
        return combined
    }

    private mutating func runSed(_ call: Call) -> WrittenFile? {
        let sed = SedCall(call.arguments)
        if sed.isInPlace {
            for path in sed.files {
                change(path, by: call) { file in
                    if let edits = sed.edits, file.apply(edits) { return }
                    file.noteUnsupportedEdit(call.text)
                }
            }
            return nil
        }
        guard let edits = sed.edits, sed.files.count < 2, var text = sed.files.first.map(content(of:)) ?? call.input,
            text.apply(edits)
        else { return nil }
        return text
    }

    /// `cp FILE FILE`, or `cp FILE... DIRECTORY`
    private mutating func copy(_ call: Call) {
        guard call.files.count > 1, let target = call.files.last else { return }
        for path in call.files.dropLast() {
            let text = content(of: path)
            let directory = target.hasSuffix("/") ? target : target + "/"
            if let slash = path.lastIndex(of: "/"), path.hasSuffix("/.") || ShellPattern.isOne(String(path[slash...])) {
                let pattern = path.hasSuffix("/.") ? "*" : String(path[slash...].dropFirst())
                copyFolder(String(path[...slash]), matching: pattern, to: directory, by: call)
                continue
            }
            // The target may or may not be a directory, so both paths are written. The wrong one is never read.
            if call.files.count == 2, directory != target { write(text, to: target, appends: false, by: call) }
            write(text, to: directory + (path.split(separator: "/").last ?? ""), appends: false, by: call)
        }
    }

    /// `cp -r FOLDER/. TARGET`, or `cp FOLDER/PATTERN TARGET`. The names are resolved when a file is asked for.
    private mutating func copyFolder(_ folder: String, matching pattern: String, to target: String, by call: Call) {
        // The lookup outlives this call, so it captures copies.
        let container = self.container
        let mounted = self.mounted
        let isConditional = call.command.isConditional
        // The identity of a dummy file, without its name, is the prefix of all files in the target.
        let prefix = identity(target + "x").dropLast()
        func copied(_ key: String) -> WrittenFile? {
            let name = String(key.dropFirst(prefix.count))
            guard key.hasPrefix(prefix), ShellPattern.matches(name, pattern) == true, mounted(folder + name) != nil
            else { return nil }
            var file = WrittenFile(original: folder + name, in: container)
            file.hasConditionalEdits = isConditional
            return file
        }
        files = files.filter { copied($0.key) == nil }
        let maxEarlierCopies = 100
        folderCopies = [copied] + folderCopies.prefix(maxEarlierCopies)
    }

    private func copiedFile(at path: String) -> WrittenFile? {
        let key = identity(path)
        return overwritten.contains(key) ? nil : folderCopies.lazy.compactMap { $0(key) }.first
    }

    /// Drops the tracked text. Later lookups treat the path as one that no script has written.
    private mutating func forget(_ path: String) {
        self[path] = nil
        overwritten.insert(identity(path))
    }

    /// An unknown program may change the files that it is given.
    private mutating func notePossibleEdits(_ call: Call) {
        guard !ShellPrograms.reads(call.name), !call.files.contains(where: ServerStart.isServer) else { return }
        for path in call.files where mounted(path) == nil {
            change(path, by: call) { $0.noteUnsupportedEdit(call.text) }
        }
    }

    // MARK: Files

    /// Replaces the file that `word` names, or appends to it. A nil `text` is unknown content.
    private mutating func write(_ text: WrittenFile?, to word: String, appends: Bool, by call: Call) {
        let path = ShellText.plain(word)
        remainingBytes -= text?.size ?? 0
        guard let text, remainingBytes > 0 else {
            if appends { change(path, by: call) { $0.noteUnsupportedEdit(call.text) } } else { forget(path) }
            return
        }
        // A loop that fills a file with unknown lines is a filter, like envsubst.
        if call.command.loops > 0, text.beginsWithUnknownLine, self[path]?.isEmpty == true { return forget(path) }
        let added = appends ? inliningOriginal(text) : text
        change(path, by: call, appending: appends ? added : nil) { file in
            guard let added else { return file.noteUnsupportedEdit(call.text) }
            if appends { file.append(added) } else { file = added }
        }
    }

    /// Applies `change` unless the file is read-only, and records whether the command is conditional.
    ///
    /// - Parameter added: the text that `change` appends; nil for any other kind of change.
    private mutating func change(
        _ path: String, by call: Call, appending added: WrittenFile? = nil, _ change: (inout WrittenFile) -> Void
    ) {
        var file = content(of: path)
        // Avoids copying all lines for each appended line.
        self[path] = nil
        // The kubelet mounts ConfigMaps read-only.
        if mounted(path) != nil { file.refuse(call.text) } else { change(&file) }
        if call.command.isConditional {
            if let added { file.conditionalLines += added.lines.map(\.text) } else { file.hasConditionalEdits = true }
        }
        self[path] = file
    }
}

/// sed's command line.
struct SedCall {
    /// Nil if the script uses unsupported commands.
    private(set) var edits: [LineEdit]?
    private(set) var files: [String] = []
    private(set) var isInPlace = false

    init(_ arguments: [String]) {
        var scripts: [String] = []
        var isExtended = false
        var isSupported = true
        var rest = arguments[...]
        while let argument = rest.popFirst() {
            guard argument.hasPrefix("-"), argument.count > 1 else {
                files.append(argument)
                continue
            }
            var options = argument.dropFirst()
            while let option = options.popFirst() {
                switch option {
                case "E", "r": isExtended = true
                // The rest is the suffix of the backup file.
                case "i":
                    isInPlace = true
                    options = ""
                case "e":
                    scripts.append(options.isEmpty ? rest.popFirst() ?? "" : String(options))
                    options = ""
                default: isSupported = false
                }
            }
        }
        if scripts.isEmpty, !files.isEmpty { scripts = [files.removeFirst()] }
        files = files.map(ShellText.plain)
        if isSupported { edits = LineEditReader.edits(in: scripts.joined(separator: "\n"), isExtended: isExtended) }
    }
}
