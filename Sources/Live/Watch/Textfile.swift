import FoundationEssentials
import Glibc

/// Writes metrics to a file for node_exporter's textfile collector, which must never see a partial file.
package struct Textfile: Sendable {
    private let path: String
    private let report: @Sendable (String) -> Void

    package init(path: String, report: @escaping @Sendable (String) -> Void) {
        self.path = path
        self.report = report
    }

    /// Returns false, and reports why, if the file can't be written.
    package func write(_ text: String) -> Bool {
        let new = path + ".new"
        do {
            try Data(text.utf8).write(to: URL(filePath: new))
            chmod(new, 0o644)
            guard rename(new, path) == 0 else { throw POSIXError(.EIO) }
            return true
        } catch {
            unlink(new)
            report("\(path): can't be written; the collector's folder must exist and be writable")
            return false
        }
    }
}
