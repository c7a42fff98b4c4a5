import FoundationEssentials
import InputFields
import SavedText

/// Where a model comes from: its directory, or files that are named one by one.
struct ModelRoot {
    /// The path as the user gave it. For several files, all their names.
    let path: String
    /// The location for messages about the model as a whole.
    let location: InputLocation
    /// The model's name, unless it states one.
    let name: String
    /// The first of the files that were named one by one. It is empty for a rendered chart, and nil for a directory.
    let firstFile: String?

    var isFolder: Bool { firstFile == nil }

    init(directory: String) {
        path = PathText.withoutTrailingSlash(directory)
        location = .start(of: path)
        name = Self.folderName(path)
        firstFile = nil
    }

    init(files: [String], in inputFiles: InputFiles) {
        path = files.map { $0 == "-" ? SourceFile.standardInput : $0 }.joined(separator: " ")
        location = .start(of: ModelInput(files, files: inputFiles).location)
        let first = files.first { !SourceFile.isPiped($0) }
        name = first.map { inputFiles.generated[$0]?.title ?? PathText.stem(of: $0) } ?? "cluster"
        firstFile = files.first.map { inputFiles.generated[$0] == nil ? $0 : "" }
    }

    /// Resolves `.` and `..` to the folder's real name.
    private static func folderName(_ path: String) -> String {
        let last = path.split(separator: "/").last.map(String.init) ?? path
        guard last == "." || last == ".." else { return last }
        return URL(filePath: path).standardizedFileURL.lastPathComponent
    }

    /// A path in the form used in the model's listings.
    func relative(_ file: String) -> String {
        isFolder && file.hasPrefix(path + "/") ? String(file.dropFirst(path.count + 1)) : file
    }
}
