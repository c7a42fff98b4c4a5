import InputFields
import SavedText
import Settings

extension FoundFiles {
    /// Takes a named file if it is a history.
    mutating func takeHistory(_ file: SourceFile, _ log: DiagnosticLog) -> Bool {
        guard file.path.lowercased().hasSuffix(".csv"), HistoryFile.isOne(file) else { return false }
        if let history {
            log.error(
                at: .start(of: file.path), "a second history", "a model can have only one, and it has \(history.path)",
                instead: "pass only one of the two files")
        }
        history = file
        return true
    }

    /// `--history` wins over a named file, and that over the file in the model's directory.
    mutating func chooseHistory(_ input: HistoryInput, in directory: String?, _ log: DiagnosticLog) {
        let ownPath: String? = directory.map { _ in "\(path)/\(HistoryFile.name)" }
        switch input.source {
        case .model:
            guard history == nil, let ownPath, SourceFile.exists(ownPath) else { break }
            history = texts.source(at: ownPath, log)
        case .file(let name): history = texts.source(at: name, isNamed: true, log)
        case .read, .leftOut: history = nil
        }
        texts.unread.removeAll { $0.first.file == history?.path }
    }
}
