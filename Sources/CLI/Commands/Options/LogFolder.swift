import LogLines
import SavedText

/// The logs in a folder and its subfolders, and the output of kubectl that was saved with them.
struct LogFolder {
    private(set) var logs: [String] = []
    private(set) var objects: [String] = []
    private var visited: Set<FolderEntry.Identity?> = []
    /// The folders that are yet to be read. Links come last, so that a folder is read under its own name.
    private var folders: [FolderEntry] = []
    private var links: [FolderEntry] = []

    private static let maxFolders: Int = 20_000

    /// Nil for a file, a model, a folder of recordings, and a folder without logs.
    init?(_ path: String) throws(ModelError) {
        let root = FolderEntry(path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path)
        guard root.isFolder else { return nil }
        folders = [root]
        // A link to a folder above the root would add the logs of its neighbours.
        var parent = FolderEntry(root.path + "/..")
        while parent.identity != root.identity, visited.insert(parent.identity).inserted {
            parent = FolderEntry(parent.path + "/..")
        }
        while let folder = folders.popLast() ?? links.popLast() {
            guard visited.insert(folder.identity).inserted else { continue }
            guard visited.count <= Self.maxFolders else {
                throw ModelError(
                    path, "more than \(Self.maxFolders) folders", "at most that many are searched for logs",
                    "name the subfolder with the servers' logs")
            }
            do { try add(folder.path, isRoot: folder.identity == root.identity) } catch { throw ModelError([error]) }
        }
        if logs.isEmpty { return nil }
        logs.sort { $0.split(separator: "/").lexicographicallyPrecedes($1.split(separator: "/")) }
    }

    private mutating func add(_ folder: String, isRoot: Bool) throws(Diagnostic) {
        let names: [String] = try FolderEntry.names(in: folder)
        guard !names.contains("environment.yaml"), !names.contains("kubernetes") else { return }
        var subfolders: [FolderEntry] = []
        var found: (logs: [String], objects: [String]) = ([], [])
        for name in names {
            let entry = FolderEntry("\(folder)/\(name)")
            if entry.isFolder { subfolders.append(entry) } else if let denial = entry.denial { throw denial }
            if entry.identity == nil, name.contains(".log") {
                throw Diagnostic(
                    at: .start(of: entry.path), "a link to a missing file", "it may be a server's log",
                    instead: "copy the logs with cp -rL, or delete the link")
            }
            guard entry.isRegularFile else { continue }
            let head = FileHead((try? LogStream(entry.path, name: entry.path).next()) ?? [])
            if head.isRecording { return }
            if name.contains(".log") || (head.isLog && !name.hasSuffix(".md")) {
                found.logs.append(entry.path)
            } else if isRoot, head.has("apiVersion: v1\nitems:", "\"items\": [", "LAST SEEN") {
                found.objects.append(entry.path)
            }
        }
        logs += found.logs
        objects += found.objects
        folders += subfolders.reversed().filter { !$0.isLink }
        links += subfolders.reversed().filter(\.isLink)
    }

    /// Keeps one path of each file: the first that is not a link, if there is one.
    static func distinct(_ paths: [String]) -> [String] {
        let entries: [FolderEntry] = paths.map(FolderEntry.init)
        let byFile: [FolderEntry.Identity?: [FolderEntry]] = Dictionary(grouping: entries, by: \.identity)
        var known: Set<String> = []
        return entries.compactMap { entry in
            let same: [FolderEntry] = entry.identity == nil ? [entry] : byFile[entry.identity, default: [entry]]
            let kept: String = (same.first { !$0.isLink } ?? same[0]).path
            return kept == entry.path && known.insert(kept).inserted ? kept : nil
        }
    }
}

/// The first bytes of a file, which show its kind.
struct FileHead {
    let bytes: [UInt8]
    private let text: String

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        text = String(decoding: bytes.prefix(2000).filter { $0 != 0 }, as: UTF8.self)
    }

    func has(_ phrases: String...) -> Bool { phrases.contains { text.contains($0) } }

    var isRecording: Bool { has("\"rehearse.recording\"") }

    var isLog: Bool {
        var probe = LogScanner(now: 0)
        probe.read(bytes[...])
        return probe.endFile() && !has("apiVersion")
    }

    /// xz, zip, zstd, bzip2 or tar.
    var isArchive: Bool {
        let signatures: [[UInt8]] = [[0xFD, 0x37], [0x50, 0x4B, 3], [0x28, 0xB5], Array("BZh".utf8)]
        return signatures.contains { bytes.starts(with: $0) } || bytes.dropFirst(257).starts(with: "ustar".utf8)
    }
}
