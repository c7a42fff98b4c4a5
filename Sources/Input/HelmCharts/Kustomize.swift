import FoundationEssentials
import Manifests
import ModelSources
import OperatingSystem
import SavedText

extension KustomizeBuild {
    /// The words of kustomize's errors, and the options with which the user can allow what it has refused.
    private static let permissions: [(words: String, option: String)] = [
        ("--enable-helm", "--enable-helm"), ("plugin", "--enable-alpha-plugins --enable-exec"),
        ("is not in or below", "--load-restrictor LoadRestrictionsNone"),
    ]

    var command: String { "kubectl kustomize \(ShellArgument.quoted(folder))" }

    /// Runs `kubectl kustomize`, or else `kustomize build`, without plugins or a network.
    func render() throws -> GeneratedText {
        // Kustomize would take a relative path such as github.com/shop/cache for a repository.
        let path: String = folder.hasPrefix("/") ? folder : "./" + folder
        let programs: [[String]] = [["kubectl", "kustomize", path], ["kustomize", "build", path]]
        guard let result = programs.lazy.compactMap({ try? Renderer.run($0) }).first(where: { _ in true }) else {
            throw MissingProgramError(
                description: "\(file) needs kubectl or kustomize in PATH; install one, or pass its output as a file")
        }
        if result.ending.isInterruption { throw CancellationError() }
        guard result.ending.isSuccess else { throw ModelError([refusal(Renderer.message(of: result))]) }
        return text(result.output)
    }

    func text(_ output: String) -> GeneratedText {
        var text = GeneratedText(
            SourceFile(path: "<kubectl kustomize \(PrintableText.line(of: folder))>", text: output),
            title: URL(filePath: folder).standardizedFileURL.lastPathComponent, editedFile: file)
        text.sources = Set(files)
        return text
    }

    private func refusal(_ message: String) -> Diagnostic {
        if remote != nil || Renderer.wantedNetwork(message) {
            return Diagnostic(
                at: remote?.location ?? .start(of: file), "a remote base or file", "Rehearse downloads nothing",
                instead: "run \(command) | rehearse -")
        }
        let inputs: [SourceFile] = files.compactMap { try? SourceFile.read($0) }
        // The name is not repeated, because it may be a password that was meant for `literals`.
        if message.contains("loading KV pairs"), let missing = message.firstMatch(of: /lstat (\S+): no such file/)?.1 {
            let name: String = URL(filePath: String(missing)).lastPathComponent
            let entry: InputLocation? = inputs.lazy.filter { $0.text.contains("Generator") }.compactMap { input in
                input.text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
                    .firstIndex { $0.contains(name) }.map { InputLocation.file(input.path, line: $0 + 1, column: 1) }
            }.first
            return Diagnostic(
                at: entry ?? .start(of: file), "a file on this line is missing", "a generator reads it",
                instead: "create it; any password in it will do")
        }
        let option: String? = Self.permissions.first { message.contains($0.words) }?.option
        return Diagnostic(
            at: .start(of: file), "kubectl kustomize failed", ProgramMessage.knownWords(of: message, files: inputs),
            instead: option.map { "if you trust these files, run \(command) \($0) | rehearse -" }
                ?? "run \(command) for the whole message, which may show secrets")
    }
}

extension GeneratedText {
    /// Nil if the text can't be parsed.
    var objects: [ListedObject]? { (try? YAMLReader.documents(of: file)).map(ListedObject.all(in:)) }

    var hasServers: Bool { objects?.contains { ObjectUse.mayRunServers($0.node) } ?? true }
}
