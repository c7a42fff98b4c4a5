import FoundationEssentials

/// The kind of thing at a path, after symbolic links are followed.
package enum FileKind: Sendable {
    case missing
    case folder
    /// Pipes and devices count as files.
    case file

    package init(at path: String) {
        var isFolder: Bool = false
        if FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) {
            self = isFolder ? .folder : .file
        } else {
            self = .missing
        }
    }
}
