import FoundationEssentials
import InputFields
import OperatingSystem
package import SavedText

/// Finds the recordings among the paths of a model. A recording is only read if the user names it or its folder.
package enum RecordingFiles {
    private static let headerLength: Int = 200

    private static func isHeader(_ start: some Collection<UInt8>) -> Bool {
        let line = String(decoding: start.prefix(headerLength).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
        return line.hasPrefix("{") && line.contains("\"rehearse.recording\"")
    }

    package static func isOne(_ file: SourceFile) -> Bool {
        file.path.hasSuffix(".jsonl") && !file.text.contains("apiVersion") || isHeader(file.text.utf8)
    }

    /// Whether the path is a recording, or a folder of recordings without a model.
    package static func areAt(_ path: String) -> Bool { !paths(at: path).isEmpty }

    static func paths(at path: String) -> [String] {
        guard FileKind(at: path) == .folder else { return beginsWithHeader(path) ? [path] : [] }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        let recordings: [String] = names.filter { $0.hasSuffix(".jsonl") }.sorted()
        // `watch` and `lab` keep the results of a recording under its name.
        let stems = Set(recordings.map { PathText.stem(of: $0) })
        let hasModel: Bool = names.contains { name in
            let mayBeInput = PathText.isYAML(name) || name == "kubernetes" || name.hasSuffix(".txt")
            return mayBeInput && !stems.contains(PathText.stem(of: name))
        }
        if hasModel { return [] }
        return recordings.map { "\(PathText.withoutTrailingSlash(path))/\($0)" }.filter(beginsWithHeader)
    }

    private static func beginsWithHeader(_ path: String) -> Bool {
        guard !SourceFile.isPiped(path), SourceFile.size(of: path) > 0,
            let start = try? OpenFile(path).read(upTo: headerLength)
        else { return false }
        return isHeader(start)
    }
}
