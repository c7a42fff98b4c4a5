import FoundationEssentials

/// The models that ship with the program.
enum ShippedModels {
    /// Whether a command-line word names a shipped model.
    static func contains(_ word: String) -> Bool { path(word) != word }

    /// The path if it exists; else the shipped model of that name, with or without `models/` before it. A local
    /// `models` folder takes precedence.
    static func path(_ word: String) -> String {
        guard word != "-", !word.hasPrefix("/"), !FileManager.default.fileExists(atPath: word) else { return word }
        let isInLocalFolder = word.hasPrefix("models/") && FileManager.default.fileExists(atPath: "models")
        guard let folder, !isInLocalFolder else { return word }
        let parts = word.split(separator: "/", omittingEmptySubsequences: true)
        let name = parts.first == "models" ? parts.dropFirst() : parts[...]
        guard let first = name.first, names.contains(String(first)) else { return word }
        return "\(folder)/\(name.joined(separator: "/"))"
    }

    /// Nil if no models ship with this program.
    private static let folder: String? = ShippedFolder.path(of: "models")

    static let names: [String] = {
        let entries = folder.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0) }
        return (entries ?? []).filter { !$0.contains(".") }.sorted()
    }()
}
