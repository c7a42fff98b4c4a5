package import SavedText
package import Settings
import Synchronization
package import SystemModel

/// The history that the user has chosen with `--history`.
package struct HistoryInput: Sendable {
    package enum Source: Sendable {
        /// history.csv in the model's folder, or a history among its files.
        case model
        case file(String)
        /// It has been read from a server.
        case read(LoadHistory)
        case leftOut
    }

    package var source: Source = .model
    /// The number of days of a file that are kept; nil keeps all.
    package var window: Int?
    /// The options that choose it in another command.
    package var arguments: [String] = []
    private let cache = Cache()

    /// Shared by all copies, because the planner reads the same files for every candidate fix.
    private final class Cache: Sendable {
        let files = Mutex<[String: Result<HistoryFile, Diagnostic>]>([:])
    }

    package init() {}

    package func parse(_ file: SourceFile, today: CivilDate?) throws(Diagnostic) -> HistoryFile {
        let key = "\(file.path) \(file.sha256) \(window ?? 0) \(today?.days ?? 0)"
        let result = cache.files.withLock { files in
            let result =
                files[key] ?? Result { () throws(Diagnostic) in try HistoryFile(file, window: window, today: today) }
            files[key] = result
            return result
        }
        return try result.get()
    }
}
