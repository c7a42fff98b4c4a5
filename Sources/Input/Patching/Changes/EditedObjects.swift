import Manifests
package import ModelFile
import SavedText
package import SystemModel

/// A model's objects after a change, whoever owns them.
package struct EditedObjects {
    package struct Refusal: Error {
        package let reason: String
    }

    private var editor: ObjectEditor
    private let secrets: KnownSecrets

    package init(_ change: FileChange, of loaded: LoadedModel) throws(Refusal) {
        editor = ObjectEditor(loaded)
        secrets = loaded.secretsOfServers
        do throws(UnsafeEdit) {
            for edit in change.edits { try editor.apply(edit) }
        } catch {
            throw Refusal(reason: error.reason)
        }
    }

    package var patches: [Fragment] { editor.changed.map(\.patch) }

    /// The text of the redis.conf beside the manifests; nil if there is none.
    package var configuration: String? { editor.configuration }

    package var hasLiteralPassword: Bool { manifests.contains { $0.hasPassword(orAnyOf: secrets) } }

    /// The changed and the new objects, without the fields that the API server has added.
    package var manifests: [Fragment] {
        let changed = editor.changed.map { object in
            var manifest = object.after.withoutNulls
            for path in Self.serverFields { manifest[at: path] = nil }
            return manifest
        }
        return changed + editor.added
    }

    private static let serverFields: [[String]] =
        [["status"], ["metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"]]
        + ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"].map { ["metadata", $0] }
}
