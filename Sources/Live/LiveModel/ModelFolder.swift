import FoundationEssentials
import Glibc
import OperatingSystem
import SavedText

/// The directory that an imported model is written to.
///
/// The files are first written to a staging directory. That is renamed as a whole if the target is missing or empty.
/// Otherwise `Refresh` adds the user's edits, the files are moved one by one, and leftovers of the earlier import are
/// removed.
package struct ModelFolder: Sendable {
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
        /// The path is occupied, as opposed to not writable.
        package var isOccupied = false
    }

    /// The outcome for each of the user's edits.
    package struct Edits: Sendable {
        /// For each file, the settings that it keeps.
        package var kept: [(file: String, settings: [String])] = []
        /// The paths of the earlier files whose edits the new ones may lack.
        package var copies: [String] = []
    }

    /// The file for CLUSTER NODES in a model without Kubernetes.
    static let listing = "nodes.txt"
    static let reports = "servers.yaml"

    private static let writtenNames = [
        "environment.yaml", "redis.conf", "demand.yaml", listing, reports, KubernetesObjects.fileName,
        KubernetesObjects.listingName,
    ]

    /// The files that an import may replace or remove. Earlier releases also wrote unsynced-N.txt files.
    private static let replaceableNames = writtenNames + (1...50).map { "unsynced-\($0).txt" }

    private let path: String
    private let replaces: Bool

    /// - Parameter replaces: whether the files of an earlier import may be replaced.
    /// - Throws: Failure if there is something that must not be overwritten.
    package init(_ path: String, replaces: Bool) throws(Failure) {
        self.path = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
        self.replaces = replaces
        try checkOverwrite()
    }

    /// The model's name.
    package var name: String { URL(filePath: path).standardizedFileURL.lastPathComponent }

    private var existingEntries: [String] { (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] }

    private func checkOverwrite() throws(Failure) {
        let kind = FileKind(at: path)
        guard kind != .missing else { return }
        guard kind == .folder else {
            throw Failure(description: "\(path): is a file; specify a directory for the model", isOccupied: true)
        }
        let manifestFolder = KubernetesObjects.folder
        func isForeign(_ name: String) -> Bool { !Self.replaceableNames.contains("\(manifestFolder)/\(name)") }
        // An import leaves no empty manifests folder and no other files in it, so such a folder is the user's, unless
        // it has the import's objects too.
        if let manifestNames = try? FileManager.default.contentsOfDirectory(atPath: "\(path)/\(manifestFolder)"),
            manifestNames.isEmpty || manifestNames.contains(where: isForeign),
            !SourceFile.exists("\(path)/\(KubernetesObjects.fileName)") || earlierRecord == nil
        {
            throw Failure(
                description: "\(path): contains a model with manifests; choose another directory", isOccupied: true)
        }
        guard existingEntries.isEmpty || replaces else {
            throw Failure(
                description: "\(path): not empty; --force refreshes the import in it, and keeps your own settings",
                isOccupied: true)
        }
    }

    private var earlierRecord: ImportRecord? {
        (try? SourceFile.read("\(path)/\(ImportRecord.fileName)")).flatMap { ImportRecord(text: $0.text) }
    }

    @discardableResult
    package func write(_ imported: [LiveModel.File]) throws(Failure) -> Edits {
        try checkOverwrite()
        let refresh: Refresh
        do throws(Diagnostic) {
            var existing: [(name: String, file: SourceFile)] = []
            for name in Self.writtenNames where SourceFile.exists("\(path)/\(name)") {
                existing.append((name, try SourceFile.read("\(path)/\(name)")))
            }
            refresh = try Refresh(imported, over: existing, earlier: earlierRecord)
        } catch {
            throw Failure(description: "\(error)\n\(path): nothing was changed", isOccupied: true)
        }
        var edits = Edits(kept: refresh.kept)
        for name in refresh.displaced { edits.copies.append(try saveCopy(of: name)) }
        try replace(with: refresh.files + [LiveModel.File(name: ImportRecord.fileName, text: refresh.record.text)])
        return edits
    }

    /// Copies a file into a hidden folder, which models don't read, and returns the copy's path.
    private func saveCopy(of name: String) throws(Failure) -> String {
        let folder: String = "\(path)/.replaced"
        let stem: String = "\(folder)/\(name.split(separator: "/").last ?? "")"
        var copy: String = stem
        for number in 2... {
            guard FileKind(at: copy) != .missing else { break }
            copy = "\(stem).\(number)"
        }
        do {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try Self.create(URL(filePath: copy), try SourceFile.read("\(path)/\(name)").text, mode: 0o600)
        } catch {
            throw Failure(description: "\(copy): can't be written: \(error.systemMessage)")
        }
        return copy
    }

    private func replace(with files: [LiveModel.File]) throws(Failure) {
        let manager = FileManager.default
        let stagingPath = "\(path).import-\(getpid())"
        defer { try? manager.removeItem(atPath: stagingPath) }
        do {
            try manager.createDirectory(atPath: stagingPath, withIntermediateDirectories: true)
            // Scripts and variables may hold a secret that was not recognized.
            let isPrivate = files.contains { $0.name == KubernetesObjects.fileName }
            for file in files {
                let url = URL(filePath: "\(stagingPath)/\(file.name)")
                try manager.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
                // The user's own lines may have a password, so a file never becomes more readable.
                var earlier = stat()
                let mode: mode_t = stat("\(path)/\(file.name)", &earlier) == 0 ? earlier.st_mode & 0o666 : 0o666
                try Self.create(url, file.text, mode: isPrivate ? 0o600 : mode)
            }
        } catch {
            throw Failure(description: "\(path): can't be written: \(error.systemMessage)")
        }
        if existingEntries.isEmpty { return try move(stagingPath, to: path) }
        // The user's other files are kept.
        if files.contains(where: { $0.name.hasPrefix(KubernetesObjects.folder + "/") }) {
            try? manager.createDirectory(
                atPath: "\(path)/\(KubernetesObjects.folder)", withIntermediateDirectories: true)
        }
        for file in files { try move("\(stagingPath)/\(file.name)", to: "\(path)/\(file.name)") }
        for name in Self.replaceableNames where !files.contains(where: { $0.name == name }) {
            try? manager.removeItem(atPath: "\(path)/\(name)")
        }
        // A manifests folder would make this a Kubernetes model. rmdir(2) removes it only if it is empty.
        rmdir("\(path)/\(KubernetesObjects.folder)")
    }

    /// Sets the file's mode before writing any content.
    private static func create(_ url: URL, _ text: String, mode: mode_t) throws {
        unlink(url.path)
        try OpenFile(url.path, flags: O_WRONLY | O_CREAT | O_EXCL, mode: mode).write(text)
    }

    /// rename(2) replaces files and empty directories, and nothing else.
    private func move(_ from: String, to target: String) throws(Failure) {
        guard rename(from, target) == 0 else {
            throw Failure(description: "\(target): can't be written: \(String(cString: strerror(errno)))")
        }
    }
}
