import CLaunch
import Glibc

/// A file descriptor that is closed with its last reference. Children don't inherit it.
package final class OpenFile: Sendable {
    package let descriptor: Int32

    /// Takes over the result of a call that opens a file.
    private init(owning descriptor: Int32) throws(SystemCallError) {
        guard descriptor >= 0 else { throw .last }
        self.descriptor = descriptor
    }

    deinit { close(descriptor) }

    /// The arguments are those of open(2).
    package convenience init(_ path: String, flags: Int32 = O_RDONLY, mode: UInt32 = 0o600) throws(SystemCallError) {
        try self.init(owning: open(path, flags | O_CLOEXEC, mode))
    }

    package convenience init(duplicating descriptor: Int32) throws(SystemCallError) {
        try self.init(owning: fcntl(descriptor, F_DUPFD_CLOEXEC, 0))
    }

    /// A file that has no name and is on no disk. Unlike a pipe, it never blocks its writer.
    package static func inMemory(_ text: String = "") throws(SystemCallError) -> OpenFile {
        let file = try OpenFile(owning: rehearse_memory_file())
        // Several processes may write to it at once.
        guard fcntl(file.descriptor, F_SETFL, O_APPEND) == 0 else { throw .last }
        try file.write(text)
        lseek(file.descriptor, 0, SEEK_SET)
        return file
    }

    package static func pipe() throws(SystemCallError) -> (reader: OpenFile, writer: OpenFile) {
        var ends: [Int32] = [-1, -1]
        let failure = rehearse_pipe(&ends)
        guard failure == 0 else { throw SystemCallError(code: failure) }
        return (try OpenFile(owning: ends[0]), try OpenFile(owning: ends[1]))
    }

    /// The path at which a child can open it, for as long as this object exists.
    package var pathForChildren: String { "/proc/\(getpid())/fd/\(descriptor)" }

    /// In bytes; 0 for a pipe.
    package var size: Int {
        var status = stat()
        fstat(descriptor, &status)
        return status.st_size
    }

    /// Reads until the end of the file, or until it has `limit` bytes.
    package func read(upTo limit: Int = .max) throws(SystemCallError) -> [UInt8] {
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: min(limit, 1 << 16))
        while bytes.count < limit {
            let count = Glibc.read(descriptor, &chunk, min(chunk.count, limit - bytes.count))
            if count == 0 { break }
            if count > 0 {
                bytes += chunk[..<count]
            } else if errno != EINTR {
                throw .last
            }
        }
        return bytes
    }

    /// The contents of a file in memory. It leaves the position alone, which a child may share.
    package func text(from offset: Int = 0) -> String {
        let length = max(0, size - offset)
        return String(unsafeUninitializedCapacity: length) { max(0, pread(descriptor, $0.baseAddress, length, offset)) }
    }

    package func write(_ text: String) throws(SystemCallError) {
        var rest = Array(text.utf8)[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if errno != EINTR {
                throw .last
            }
        }
    }
}
