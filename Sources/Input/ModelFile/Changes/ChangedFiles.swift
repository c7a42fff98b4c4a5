import Foundation
import Kubernetes
package import SavedText
package import SystemModel

/// A model's files with a change written into them.
package struct ChangedFiles: Sendable {
    /// New texts, by path.
    package private(set) var texts: [String: String] = [:]
    /// The texts of new files, by name.
    package private(set) var added: [String: String] = [:]
    /// Descriptions of the edits that could not be written to any file.
    package private(set) var unwritten: [String] = []

    package var isEmpty: Bool { texts.isEmpty }

    fileprivate init(_ change: FileChange, of loaded: LoadedModel) {
        var edits: [FileChange.Edit] = []
        for edit in change.edits {
            if case .file(let name, let lines) = edit {
                added[name] = lines.joined(separator: "\n") + "\n"
            } else {
                edits.append(edit)
            }
        }
        guard case .kubernetes(let deployment) = loaded.model.deployment else {
            unwritten = edits.map(\.spoken)
            return
        }
        var files = loaded.modelFiles.reduce(into: [:]) { $0[$1.path] = $1 }
        for edit in edits {
            // Each edit applies to the result of the previous one, and positions refer to that text.
            let changed = ManifestChange(files, deployment, loaded.directivePlaces).texts(with: edit)
            if changed.isEmpty { unwritten.append(edit.spoken) }
            for (path, text) in changed {
                files[path] = SourceFile(path: path, text: text)
                texts[path] = text
            }
        }
    }
}

extension LoadedModel {
    /// Its files with a change in them.
    package func files(with change: FileChange) -> ChangedFiles { ChangedFiles(change, of: self) }

    /// The files that the model was read from, by path: enough to read it again. A rendered chart is left out, because
    /// it has passwords.
    package var fileTexts: [(path: String, text: String)] {
        modelFiles.filter { !GeneratedText.isPath($0.path) }.map { ($0.path, $0.text) }
    }

    /// The user's own scenario files, by path.
    package var ownScenarioTexts: [(path: String, text: String)] {
        scenarioFiles.filter { !$0.isBuiltIn }.compactMap { try? $0.source.get() }.map { ($0.path, $0.text) }
    }

    /// Whether the file at a path holds the output of CLUSTER NODES.
    package func isListing(_ path: String) -> Bool {
        modelFiles.contains { file in
            // Manifests may hold such lines too, in a ConfigMap or a ClusterNodes document.
            file.path == path && PastedListing.isOne(file)
                && !file.lines.contains { $0.hasPrefix("kind:") || $0.hasPrefix("apiVersion:") }
        }
    }

    /// The directory that they lie in; nil if they were named one by one.
    package var folder: String? { isDirectory ? directoryPath : nil }
}

extension ModelReader {
    /// Reads a model as it would be with other texts in some of its files.
    package static func read(
        _ paths: [String], overrides: [String] = [], with texts: [String: String]
    ) throws(ModelError) -> LoadedModel {
        let result = SourceFile.$edited.withValue(texts) { () -> Result<LoadedModel, ModelError> in
            do throws(ModelError) { return .success(try read(paths, overrides: overrides)) } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }
}

extension FileChange.Edit {
    fileprivate var spoken: String {
        switch self {
        case .workload(let entries), .pod(let entries), .container(let entries):
            entries.map(\.key).joined(separator: ", ")
        case .podItem(let key, _), .workloadItem(let key, _), .containerItem(let key, _): key
        case .withoutVolume(let name): "the removal of volume \(name)"
        case .only(let name, let edit): "\(edit.spoken) of \(name)"
        case .object(let object):
            if case .string(let kind)? = object["kind"] { kind } else { "an object" }
        case .directive(let name, let value): "\(name) \(value)"
        case .file(let name, _): name
        }
    }
}
