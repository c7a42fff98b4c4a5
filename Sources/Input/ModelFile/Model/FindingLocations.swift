package import InputFields
import Manifests
import ModelSources
import RedisText
package import SavedText

/// The source lines of findings, for tools that annotate a change.
package struct FindingLocations: Sendable {
    /// Keyed by the name that findings use: `statefulset/redis-app`.
    private let objects: [String: InputLocation]
    private let directives: [(name: String, location: InputLocation)]
    private let redisConf: InputLocation?
    /// The model's first file.
    package let model: InputLocation

    init(_ directory: ModelDirectory, _ conf: RedisConfReader) {
        var objects: [String: InputLocation] = [:]
        let expansion = OperatorExpansion(directory.manifests, ManifestNotes(log: DiagnosticLog()))
        let documents = expansion.resources.map(\.node) + expansion.documents
        for object in documents.flatMap({ $0["items"]?.elements ?? [$0] }) {
            guard let kind = object["kind"]?.text, let name = object["metadata"]?["name"]?.text else { continue }
            objects["\(kind.lowercased())/\(name)"] = object.location
        }
        self.objects = objects
        directives = conf.given.filter { $0.location.file != nil }.map { ($0.name, $0.editableLocation ?? $0.location) }
        redisConf = directory.redisConf.map { .start(of: $0.path) }
        model = directory.files.keys.sorted().first.map { .start(of: $0) } ?? directory.location
    }

    package func isInFile(directive name: String) -> Bool { directives.contains { $0.name == name } }

    /// The location of its first object; else of the directive that it mentions; else the model's first file.
    package func location(of finding: Finding) -> InputLocation {
        let object = finding.object.split(separator: ",").first.map(String.init) ?? finding.object
        if let location = objects[object] { return location }
        let words = finding.sentence.split { !($0.isLetter || $0.isNumber || $0 == "-") }.map { $0.lowercased() }
        if let directive = directives.last(where: { words.contains($0.name) }) { return directive.location }
        if object == "redis.conf", let redisConf { return redisConf }
        return model
    }
}

extension InputLocation {
    /// File, line and column; nil if the place is not in a file.
    package var position: (file: String, line: Int, column: Int)? {
        guard case .file(let file, let line, let column) = self else { return nil }
        return (file, line, column)
    }
}
