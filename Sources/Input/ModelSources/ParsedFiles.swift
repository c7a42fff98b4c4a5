import Parallelism
import SavedText

/// Keeps the first two stages of reading. A search reads one cluster again for each candidate, mostly with the same
/// files. Files that change on disk in between are not noticed.
package final class ParsedFiles: Sendable {
    struct Stages: Sendable {
        let found: FoundFiles
        let chosen: ChosenFiles
    }

    /// The parts of a `ModelInput` that those stages read.
    private struct Key: Equatable {
        let paths: [String]
        let edited: [String: String]
        let generated: [String: String]
        let additions: [String: [String]]
        let namespace: String?
        let demand: String?
        let history: [String]

        init(_ input: ModelInput) {
            let files: InputFiles = input.patchedFiles
            paths = input.paths
            edited = files.edited
            generated = files.generated.mapValues(\.file.text)
            additions = files.additions.mapValues { $0.map(\.file.text) }
            namespace = files.namespace
            demand = input.demand
            history =
                switch input.history.source {
                case .model: []
                case .file(let path): ["file", path]
                case .read: ["read"]
                case .leftOut: ["none"]
                }
        }
    }

    private let recent = Memo<Key, Stages>(capacity: 4)

    package init() {}

    /// Files with errors are read anew each time, so that each log gets them.
    func stages(of input: ModelInput, besides patchFolders: [String], _ log: DiagnosticLog) throws(ModelError) -> Stages
    {
        func read(_ log: DiagnosticLog) throws(ModelError) -> Stages {
            let found = try FoundFiles(input, besides: patchFolders, log)
            return Stages(found: found, chosen: ChosenFiles(found, log))
        }
        guard log.errors.isEmpty else { return try read(log) }
        var faulty: Stages?
        do {
            return try recent.value(for: Key(input)) { () throws(ModelError) in
                let stages: Stages = try read(log)
                if !log.errors.isEmpty { faulty = stages }
                try log.throwIfFailed()
                return stages
            }
        } catch {
            guard let faulty else { throw error }
            return faulty
        }
    }
}
