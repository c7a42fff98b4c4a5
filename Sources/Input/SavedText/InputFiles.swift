import Glibc
import Synchronization

/// The files that a reader sees: those on disk, pipes, and texts that exist only in memory.
package struct InputFiles: Sendable {
    /// Generated texts, such as a rendered chart, keyed by the word that represents each among a model's paths. If
    /// that is a folder, the text takes the place of its charts and kustomizations.
    package var generated: [String: GeneratedText] = [:]
    /// The output of the kustomizations at a path that are deployed in addition to its servers.
    package var additions: [String: [GeneratedText]] = [:]
    /// Texts that replace files, by path, while a change is evaluated.
    package var edited: [String: String]
    /// The namespace of the objects that state none, as with `kubectl apply -n`.
    package var namespace: String?
    /// A pipe can be read only once, so all copies of this value share its contents.
    private let pipes = PipeContents()

    package init(edited: [String: String] = [:]) { self.edited = edited }

    /// The generated text with the given path, as it appears in locations and results.
    package func generatedText(at path: String) -> GeneratedText? {
        generated.values.first { $0.file.path == path } ?? additions.values.joined().first { $0.file.path == path }
    }

    /// All texts that were generated for these words of the command line.
    package func generatedTexts(for words: [String]) -> [GeneratedText] {
        words.flatMap { [generated[$0]].compactMap(\.self) + additions[$0, default: []] }
    }

    /// The path that locations and results show for a word of the command line.
    package func path(of word: String) -> String {
        word == "-" ? SourceFile.standardInput : generated[word]?.file.path ?? word
    }

    /// Reads a regular file.
    package func read(_ path: String) throws(Diagnostic) -> SourceFile {
        if let file = editedFile(at: path) { return file }
        return try SourceFile.read(path)
    }

    /// Reads a file that the user names; `-` is standard input. If it is a pipe, such as a shell's `<(...)`, this waits
    /// for the writer.
    package func read(named name: String) throws(Diagnostic) -> SourceFile {
        if let file = generated[name]?.file { return editedFile(at: file.path) ?? file }
        let path = SourceFile.isStandardInput(name) ? SourceFile.standardInput : name
        if let file = editedFile(at: path) { return file }
        guard SourceFile.isPiped(path) else { return try SourceFile.read(path) }
        return try SourceFile.decoded(pipes.contents(of: path), path)
    }

    private func editedFile(at path: String) -> SourceFile? { edited[path].map { SourceFile(path: path, text: $0) } }
}

private final class PipeContents: Sendable {
    private let known = Mutex<[String: Result<[UInt8], Diagnostic>]>([:])

    func contents(of path: String) throws(Diagnostic) -> [UInt8] {
        let result = known.withLock { known in
            let result = known[path] ?? Self.drain(path)
            known[path] = result
            return result
        }
        return try result.get()
    }

    private static func drain(_ path: String) -> Result<[UInt8], Diagnostic> {
        let descriptor = path == SourceFile.standardInput ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return .failure(SourceFile.unreadable(path, errno)) }
        defer { close(descriptor) }
        do throws(Diagnostic) { return .success(try SourceFile.contents(of: descriptor, path)) } catch {
            return .failure(error)
        }
    }
}
