import FoundationEssentials
import InputFields
import OperatingSystem
import SavedText

/// The files of a chart and its subcharts, with those in archives. It can make a copy of the chart with edits.
final class ChartFiles {
    /// The real path of each file, by its path in the chart.
    private var originals: [(name: String, path: String)] = []
    /// The files that may have templates or values, under their paths in the chart.
    private(set) var texts: [SourceFile] = []
    /// False if an archive could not be unpacked, or the chart is too large.
    private(set) var isComplete: Bool = true
    /// A private folder for archives and copies. It is in memory if possible, because values may have passwords.
    private var scratch: String?
    private var folderCount: Int = 0

    init(_ chart: String) throws {
        try add(PathText.joined(FileManager.default.currentDirectoryPath, chart), as: "", depth: 0)
    }

    var paths: [String] { originals.map(\.name) }

    deinit { if let scratch { try? FileManager.default.removeItem(atPath: scratch) } }

    private func newFolder() throws -> String {
        let manager = FileManager.default
        let parent: String = manager.isWritableFile(atPath: "/dev/shm") ? "/dev/shm" : manager.temporaryDirectory.path
        let root: String = scratch ?? "\(parent)/rehearse-\(UUID().uuidString)"
        if scratch == nil {
            try manager.createDirectory(
                atPath: root, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        }
        scratch = root
        folderCount += 1
        try manager.createDirectory(atPath: "\(root)/\(folderCount)", withIntermediateDirectories: false)
        return "\(root)/\(folderCount)"
    }

    private func add(_ path: String, as name: String, depth: Int) throws {
        guard depth < 20, originals.count < 20_000 else { return isComplete = false }
        if FileKind(at: path) == .folder {
            let entries: [String] = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
            for entry in entries.sorted() where entry != ".git" {
                try add("\(path)/\(entry)", as: name.isEmpty ? entry : "\(name)/\(entry)", depth: depth + 1)
            }
        } else if name.isEmpty || (name.hasSuffix(".tgz") && PathText.name(of: PathText.folder(of: name)) == "charts") {
            let folder: String = try newFolder()
            let unpacking = try? Renderer.run(["tar", "-xzf", path, "-C", folder, "--strip-components=1"])
            guard unpacking?.ending.isSuccess == true else { return isComplete = false }
            try add(folder, as: String(name.dropLast(".tgz".count)), depth: depth + 1)
        } else if FileKind(at: path) == .file {
            originals.append((name, path))
            guard !name.hasSuffix(".md"), !name.hasSuffix("NOTES.txt"), let file = try? SourceFile.read(path) else {
                return
            }
            texts.append(SourceFile(path: name, text: file.text))
        }
    }

    /// The folder of a copy, in which the other files are links.
    ///
    /// - Parameter edits: new texts, by their path in the chart.
    func copy(with edits: [String: String]) throws -> String {
        let manager = FileManager.default
        let folder: String = try newFolder()
        for (name, original) in originals {
            let path: String = "\(folder)/\(name)"
            try manager.createDirectory(atPath: PathText.folder(of: path), withIntermediateDirectories: true)
            if let text = edits[name] {
                try Data(text.utf8).write(to: URL(filePath: path))
            } else {
                try manager.createSymbolicLink(atPath: path, withDestinationPath: original)
            }
        }
        return folder
    }
}
