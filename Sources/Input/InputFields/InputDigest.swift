import SavedText

/// A file as it was when it was read.
package struct InputFile: Sendable, Equatable {
    /// The path that results show: relative to the model's directory, or as the user named it.
    package let path: String
    /// SHA-256 of the bytes that were read, as `sha256sum` prints it.
    package let sha256: String

    package init(path: String, bytes: [UInt8]) {
        self.init(path: path, sha256: SHA256.digits(of: bytes))
    }

    package init(path: String, sha256: String) {
        self.path = path
        self.sha256 = sha256
    }

    /// The same file with its directory prefixed to the path.
    package func below(_ directory: String) -> InputFile {
        InputFile(path: directory.hasSuffix("/") ? directory + path : "\(directory)/\(path)", sha256: sha256)
    }
}

/// A digest of all inputs of a result: the SHA-256 of lines that describe them.
package struct InputDigest: Sendable, Equatable, CustomStringConvertible {
    private var text = ""

    package init() {}

    /// The digest of the `sha256sum` output for the files, in order, followed by `set KEY=VALUE` for each `--set`.
    package init(_ files: [InputFile], settings: [String]) {
        for file in files { add(line: "\(file.sha256)  \(file.path)") }
        for setting in settings { add(line: "set \(setting)") }
    }

    package mutating func add(line: String) { text += line + "\n" }

    /// 64 hexadecimal digits.
    package var description: String { SHA256.digits(of: Array(text.utf8)) }
}
