import Glibc

/// Appends entries to a file as they arrive.
///
/// `append` passes all lines to the system in one write(2). Written entries survive if any signal kills the program,
/// but not if the machine crashes. Not thread-safe.
package final class RecordingWriter {
    package let path: String
    private let descriptor: Int32
    /// Bytes written since it was opened.
    package private(set) var byteCount: Int64 = 0

    package enum Mode: Sendable {
        /// The file must not exist.
        case create
        case replace
        /// An existing recording is continued under a new header. An incomplete last line is removed.
        case append
    }

    /// Opens the file and writes the header. Throws RecordingError, also if an existing file is not a recording.
    package init(path: String, mode: Mode, header: Recording.Header) throws(RecordingError) {
        var part = header
        var endOfCompleteLines: Int64?
        if mode == .append, access(path, F_OK) == 0 {
            endOfCompleteLines = try RecordingWriter.endOfLastLine(path, continuedBy: header)
            part.version = Recording.formatVersion
        }
        let flags = O_WRONLY | O_CLOEXEC | O_CREAT | O_APPEND
        let flagOfMode: [Mode: Int32] = [.create: O_EXCL, .replace: O_TRUNC]
        let modeFlag = flagOfMode[mode, default: 0]
        descriptor = open(path, flags | modeFlag, 0o644)
        self.path = path
        guard descriptor >= 0 else { throw RecordingError(file: path, line: nil, what: systemError()) }
        if let endOfCompleteLines, ftruncate(descriptor, off_t(endOfCompleteLines)) != 0 {
            throw RecordingError(file: path, line: nil, what: systemError())
        }
        try write(part.line)
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
    }

    /// Writes all entries at once. Throws RecordingError, for instance on a full disk.
    package func append(_ entries: [Recording.Entry]) throws(RecordingError) {
        guard !entries.isEmpty else { return }
        try write(entries.map(\.line).joined())
    }

    private func write(_ text: String) throws(RecordingError) {
        var rest = ArraySlice(Array(text.utf8))
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count >= 0 {
                rest = rest.dropFirst(count)
                byteCount += Int64(count)
            } else if errno != EINTR {
                throw RecordingError(file: path, line: nil, what: systemError())
            }
        }
    }

    /// The offset at which a recording's last complete line ends.
    private static func endOfLastLine(
        _ path: String, continuedBy header: Recording.Header
    ) throws(RecordingError) -> Int64 {
        let bytes = try RecordingReader.contents(of: path)
        let earlier = try RecordingReader.read(bytes, file: path).header
        guard earlier.isRedacted == header.isRedacted else {
            let what = earlier.isRedacted ? "it is redacted, but the new entries would not be" : "it is not redacted"
            throw RecordingError(file: path, line: 1, what: "can't be continued: \(what)")
        }
        guard let newline = bytes.lastIndex(of: UInt8(ascii: "\n")) else {
            throw RecordingError(file: path, line: 1, what: "can't be continued: its header is incomplete")
        }
        return Int64(newline + 1)
    }
}
