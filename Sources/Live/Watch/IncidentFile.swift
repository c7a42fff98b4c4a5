import FoundationEssentials
import Glibc

/// A recording that grows while its incident lasts. It is valid at any moment: a write that a full disk cuts short is
/// rolled back.
struct IncidentFile: ~Copyable {
    struct Failure: Error, CustomStringConvertible {
        var path: String
        var reason: String
        var description: String { "\(path): \(reason)" }
    }

    let path: String
    private let descriptor: Int32
    /// The length up to which all lines are complete.
    private var length: Int64

    /// Throws Failure. An existing file is continued after its last complete line.
    init(path: String) throws(Failure) {
        self.path = path
        descriptor = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o640)
        guard descriptor >= 0 else { throw Failure(path: path, reason: IncidentFile.reason) }
        let isEmpty = lseek(descriptor, 0, SEEK_END) <= 0
        let contents = isEmpty ? nil : FileManager.default.contents(atPath: path)
        let lastNewline = contents?.lastIndex(of: UInt8(ascii: "\n"))
        length = lastNewline.map { Int64($0 + 1) } ?? 0
        ftruncate(descriptor, off_t(length))
    }

    deinit {
        fsync(descriptor)
        close(descriptor)
    }

    /// Appends the whole text or nothing. Throws Failure.
    mutating func append(_ text: String) throws(Failure) {
        let bytes = Array(text.utf8)
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { buffer in
                pwrite(
                    descriptor, buffer.baseAddress! + written, buffer.count - written, off_t(length) + off_t(written))
            }
            if count > 0 {
                written += count
            } else if count == 0 || errno != EINTR {
                let reason = IncidentFile.reason
                ftruncate(descriptor, off_t(length))
                throw Failure(path: path, reason: reason)
            }
        }
        length += Int64(written)
    }

    private static var reason: String { String(cString: strerror(errno)) }
}
