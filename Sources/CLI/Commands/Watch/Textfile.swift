import Foundation

/// Writes metrics to a file for node_exporter's textfile collector, which must never see a partial file.
struct Textfile {
    let path: String

    /// Returns false, and reports why, if the file can't be written.
    func write(_ text: String) -> Bool {
        let new = path + ".new"
        do {
            try Data(text.utf8).write(to: URL(filePath: new))
            chmod(new, 0o644)
            guard rename(new, path) == 0 else { throw POSIXError(.EIO) }
            return true
        } catch {
            unlink(new)
            Console.error("\(path): can't be written; the collector's folder must exist and be writable")
            return false
        }
    }
}
