import FoundationEssentials
import Glibc
import OperatingSystem

/// An append-only file of JSON lines, from which an interrupted process can resume.
///
/// Lines are appended whole. Lines that reached the kernel survive a kill -9, and a partly written line is removed
/// before the next one is written. One process writes the file at a time.
final class LineFile {
    static let newline = UInt8(ascii: "\n")

    let path: String
    private let descriptor: Int32
    private let encoder = JSONEncoder()

    /// Opens the file, creating it if necessary.
    init(path: String) throws(JournalError) {
        self.path = path
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        descriptor = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK, 0o644)
        guard descriptor >= 0 else { throw JournalError(path, why: LineFile.reason(errno), isOutput: true) }
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw JournalError(path, why: "it is not a regular file", isOutput: false)
        }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            throw JournalError(path, why: "another process is writing it", isOutput: false)
        }
    }

    deinit {
        guard descriptor >= 0 else { return }
        // Unlock explicitly: a child process between fork and exec shares the descriptor, and would keep the lock.
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }

    /// Passes the existing lines with their numbers to `readLine`, and writes the header if the file has none.
    ///
    /// - Parameter readLine: throws for a line that does not belong there; the first one is the header.
    func begin(header: some Encodable, _ readLine: (Data, Int) throws(JournalError) -> Void) throws(JournalError) {
        let data: Data
        do {
            data = Data(try OpenFile(duplicating: descriptor).read())
        } catch {
            throw JournalError(path, why: "it can't be read")
        }
        var lineStart = data.startIndex
        var lineCount = 0
        // Any text after the last line feed was cut off when its writer was killed.
        while let lineEnd = data[lineStart...].firstIndex(of: Self.newline) {
            lineCount += 1
            try readLine(data[lineStart..<lineEnd], lineCount)
            lineStart = lineEnd + 1
        }
        // A file without a complete line must be empty or hold a truncated header. Anything else is not ours to erase.
        if lineCount == 0, let encodedHeader = try? encoder.encode(header), !encodedHeader.starts(with: data) {
            throw JournalError(path, line: 1, why: "it is not a Rehearse journal", isOutput: false)
        }
        guard ftruncate(descriptor, off_t(lineStart - data.startIndex)) == 0 else {
            throw JournalError(path, why: LineFile.reason(errno), isOutput: true)
        }
        if lineCount == 0 { try append([header]) }
    }

    func append(_ lines: [some Encodable]) throws(JournalError) {
        var bytes = Data()
        for line in lines {
            guard let encoded = try? encoder.encode(line) else {
                throw JournalError(path, why: "a result can't be written as JSON", isOutput: true)
            }
            bytes.append(encoded)
            bytes.append(Self.newline)
        }
        try append(bytes)
    }

    /// Appends bytes that consist of whole lines.
    func append(_ bytes: Data) throws(JournalError) {
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { buffer in
                write(descriptor, buffer.baseAddress.map { $0 + written }, buffer.count - written)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw JournalError(path, why: LineFile.reason(errno), isOutput: true) }
            written += count
        }
    }

    /// Flushes everything to disk.
    func sync() throws(JournalError) {
        guard fsync(descriptor) == 0 else { throw JournalError(path, why: LineFile.reason(errno), isOutput: true) }
    }

    private static func reason(_ code: Int32) -> String { String(cString: strerror(code)).lowercased() }
}

/// Why a journal can't be used.
package struct JournalError: Error, Sendable, Equatable, CustomStringConvertible {
    package let path: String
    package let line: Int
    package let why: String
    /// The system refused to write, rather than the file being the wrong one.
    package let isOutput: Bool
    /// The advice for an error while joining files; nil when resuming one.
    private let joinAdvice: String?

    init(_ path: String, line: Int = 1, why: String, isOutput: Bool = false, joinAdvice: String? = nil) {
        self.path = path
        self.line = line
        self.why = why
        self.isOutput = isOutput
        self.joinAdvice = joinAdvice
    }

    package var description: String {
        if let joinAdvice { return "\(path):\(line):1: can't be joined: \(why); \(joinAdvice)" }
        let advice = isOutput ? "specify a writable file" : "specify another file, or delete this one"
        return "\(path):\(line):1: can't be continued: \(why); \(advice)"
    }
}
