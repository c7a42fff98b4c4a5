import SavedText

/// The files of a directory and its subfolders, within limits. Hidden files are skipped, links are followed, and
/// nothing is visited twice. Anything that may hold input and can't be read is a `problem`.
struct FileTree {
    /// Folders of a Helm chart that contain no manifests.
    private static let partsOfCharts = ["templates", "charts", "crds", "ci", "tests"]

    let root: String
    /// Paths below the root: the files of a folder before those of its subfolders, each sorted by name.
    private(set) var files: [String] = []
    /// Folders below the root that hold a Helm chart; "" is the root itself.
    private(set) var charts: [String] = []
    /// The same for kustomizations.
    private(set) var kustomizations: [String] = []
    /// The patch folders.
    private(set) var skipped: [String] = []
    /// The reason why the files could not be listed.
    private(set) var problem: Diagnostic?
    private let limit: Int
    private var textCount: Int = 0
    private var seen: Set<FolderEntry.Identity> = []

    /// - Parameters:
    ///   - limit: the most files that may hold input. A repository may have 20 times as many other entries.
    ///   - excluded: names in the root that are skipped.
    init(_ root: String, limit: Int, except excluded: [String] = []) {
        self.root = root
        self.limit = limit
        if let identity = FolderEntry(root).identity { seen.insert(identity) }
        do { try visit("", except: excluded) } catch { problem = error }
    }

    func path(_ file: String) -> String { file.isEmpty ? root : "\(root)/\(file)" }

    private mutating func visit(_ folder: String, except excluded: [String] = []) throws(Diagnostic) {
        let names: [String] = try FolderEntry.names(in: path(folder)).filter { !excluded.contains($0) }
        let isChart = names.contains("Chart.yaml")
        if isChart { charts.append(folder) }
        if names.contains(where: { Kustomization.names.contains($0.lowercased()) }) { kustomizations.append(folder) }
        var folders: [String] = []
        for name in names {
            let entry = folder.isEmpty ? name : "\(folder)/\(name)"
            let found = FolderEntry(path(entry))
            // A dangling link is listed, so that reading it reports the error.
            if let identity = found.identity, !seen.insert(identity).inserted { continue }
            if found.isFolder {
                if !isChart || !Self.partsOfCharts.contains(name) { folders.append(entry) }
            } else if !isChart || !(name.hasPrefix("Chart.") || name.hasPrefix("values")) {
                files.append(entry)
                if FoundFiles.mayHoldText(name) {
                    if let denial = found.denial { throw denial }
                    textCount += 1
                }
            }
            guard textCount <= limit, seen.count <= 20 * limit else {
                throw Diagnostic(
                    at: .start(of: root), "more than \(limit) files", "at most \(limit) are read",
                    instead: "name a subfolder, or put the objects into fewer files")
            }
        }
        for entry in folders {
            // A patch folder contains copies of the files next to it.
            if PatchIndex.isPatch(path(entry)) { skipped.append(entry) } else { try visit(entry) }
        }
    }
}
