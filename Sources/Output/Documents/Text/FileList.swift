/// A compact list of files. The many recordings of one directory become one entry: `lab/: 72 files, kill-001.jsonl to
/// kill-072.jsonl`.
struct FileList {
    /// Up to this many files of one directory are named individually.
    static let maxNamed = 5

    let paths: [String]

    /// The entries, in the order in which each directory first appears among the paths.
    var displayName: String {
        var directories: [Substring] = []
        var names: [Substring: [Substring]] = [:]
        for path in paths {
            let end = path.lastIndex(of: "/").map(path.index(after:)) ?? path.startIndex
            let directory = path[..<end]
            if names[directory] == nil { directories.append(directory) }
            names[directory, default: []].append(path[end...])
        }
        return directories.map { directory in
            let files = names[directory] ?? []
            guard files.count > FileList.maxNamed, let first = files.min(), let last = files.max() else {
                return files.map { directory + $0 }.joined(separator: ", ")
            }
            return "\(directory.isEmpty ? "" : "\(directory): ")\(files.count) files, \(first) to \(last)"
        }.joined(separator: ", ")
    }
}
