import Foundation
import Synchronization

/// Pipes that the user names: `<(kubectl get ... -o yaml)` of a shell, or one made by mkfifo.
enum Pipes {
    /// Pipes are cached: each can be read only once, and a command may read its model again.
    private static let read = Mutex<[String: Result<[UInt8], Diagnostic>]>([:])

    static func isOne(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO
    }

    static func contents(of path: String) throws(Diagnostic) -> [UInt8] {
        let result = read.withLock { known in
            let result = known[path] ?? open(path)
            known[path] = result
            return result
        }
        return try result.get()
    }

    private static func open(_ path: String) -> Result<[UInt8], Diagnostic> {
        let descriptor = Foundation.open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return .failure(SourceFile.unreadable(path, errno)) }
        defer { close(descriptor) }
        do throws(Diagnostic) { return .success(try SourceFile.contents(of: descriptor, path)) } catch {
            return .failure(error)
        }
    }
}
