import Glibc

/// The text of one input file, and the mapping from an offset to a line.
package struct SourceFile: Sendable {
    /// The largest file that is read, in bytes. It fits the `kubectl get` output for more than 10,000 pods.
    static let sizeLimit = 64 << 20

    package let path: String
    /// The text without a byte-order mark, and with line feeds as the only line endings.
    package let text: String
    /// The lines without their endings, cached because many values of one file need them.
    package let lines: [Substring]
    /// The digest of the bytes as they were read.
    package let sha256: String

    package init(path: String, text: String) { self.init(path: path, text: text, bytes: Array(text.utf8)) }

    private init(path: String, text: String, bytes: [UInt8]) {
        self.init(path: path, text: text, sha256: SHA256.digits(of: bytes))
    }

    package init(path: String, text: String, sha256: String) {
        self.path = path
        self.sha256 = sha256
        let hasByteOrderMark = text.unicodeScalars.first == "\u{FEFF}"
        self.text = DecodedText.withLineFeeds(hasByteOrderMark ? String(text.unicodeScalars.dropFirst()) : text)
        lines = Self.lines(of: self.text)
    }

    /// Split at line feeds, with or without a carriage return before them.
    package static func lines(of text: String) -> [Substring] { TextBytes.lines(of: text) }

    /// Reads a regular text file in any supported encoding (see `DecodedText`). Links are followed.
    package static func read(_ path: String) throws(Diagnostic) -> SourceFile {
        try decoded(contents(of: path), path)
    }

    /// Whether a name refers to standard input or a pipe.
    package static func isPiped(_ name: String) -> Bool {
        if name == standardInput || isStandardInput(name) { return true }
        var status = stat()
        return stat(name, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO
    }

    /// Whether a name is one of the names of standard input.
    static func isStandardInput(_ name: String) -> Bool {
        name == "-" || ["/dev/stdin", "/dev/fd/0", "/proc/self/fd/0"].contains(name)
    }

    /// The same file with other lines.
    package func replacing(_ lines: [String]) -> SourceFile {
        SourceFile(path: path, text: lines.joined(separator: "\n"), sha256: sha256)
    }

    /// Keeps the lines from `first` up to but not including `end`, both one-based; a nil `end` keeps the rest. The
    /// other lines are emptied, so line numbers don't change.
    package func part(from first: Int, to end: Int?) -> SourceFile {
        replacing(
            lines.enumerated().map { index, line in
                let number = index + 1
                let isKept = number >= first && number < (end ?? .max)
                return isKept ? String(line) : ""
            })
    }

    /// The size of a file in bytes, capped at `sizeLimit + 1`; 0 if it can't be read.
    package static func size(of path: String) -> Int {
        var status = stat()
        return stat(path, &status) == 0 ? min(max(0, Int(status.st_size)), sizeLimit + 1) : 0
    }

    /// The name of standard input in messages.
    package static let standardInput = "<stdin>"

    static func decoded(_ bytes: [UInt8], _ path: String) throws(Diagnostic) -> SourceFile {
        SourceFile(path: path, text: try DecodedText.of(bytes, path: path), bytes: bytes)
    }

    /// The bytes of a regular file. A directory, a device or a pipe is refused before it can block the reading.
    private static func contents(of path: String) throws(Diagnostic) -> [UInt8] {
        let descriptor = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        guard descriptor >= 0 else { throw unreadable(path, errno) }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw unreadable(path, errno) }
        guard status.st_mode & S_IFMT == S_IFREG else {
            throw Diagnostic(
                at: .start(of: path), "not a regular file", "only text files can be read",
                instead: "replace it with a file")
        }
        guard status.st_size <= sizeLimit else { throw tooLarge(path) }
        return try contents(of: descriptor, path)
    }

    static func contents(of descriptor: Int32, _ path: String) throws(Diagnostic) -> [UInt8] {
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = Glibc.read(descriptor, &chunk, chunk.count)
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw unreadable(path, errno) }
            if count == 0 { return bytes }
            bytes += chunk[..<count]
            guard bytes.count <= sizeLimit else { throw tooLarge(path) }
        }
    }

    private static func tooLarge(_ path: String) -> Diagnostic {
        Diagnostic(
            at: .start(of: path), "a file of more than \(sizeLimit >> 20) MiB",
            "that exceeds the size limit for model files",
            instead: "keep only the objects that Redis needs")
    }

    /// True if the directory has an entry of that name, even a dangling link: reading it then reports the error.
    package static func exists(_ path: String) -> Bool {
        var status = stat()
        return lstat(path, &status) == 0
    }

    static func unreadable(_ path: String, _ code: Int32) -> Diagnostic {
        let reason = String(cString: strerror(code))
        return Diagnostic(
            at: .start(of: path), "can't be read", reason.lowercased(),
            instead: "check the path and the file's permissions")
    }

    /// The line and column of a byte of UTF-8 text.
    static func location(ofByte offset: Int, in bytes: some Sequence<UInt8>, path: String) -> InputLocation {
        var line = 1
        var column = 1
        for byte in bytes.prefix(offset) {
            if byte == .lineFeed {
                line += 1
                column = 1
            } else if !UTF8.isContinuation(byte) {
                column += 1
            }
        }
        return .file(path, line: line, column: column)
    }
}
