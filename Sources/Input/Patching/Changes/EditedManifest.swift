import Manifests
import SavedText
import SystemModel

/// The text of a user's manifest file with patches and new objects written into it.
enum EditedManifest {
    /// The new text is parsed again, and must give exactly the intended objects. That rules out an edit through a
    /// shared anchor, and any other mistake of the editor.
    ///
    /// - Parameter neighbour: the object after which the new ones go, if it is in a List.
    static func text(
        of file: SourceFile, patches: [Fragment], adding objects: [Fragment], beside neighbour: ObjectKey?
    ) throws(UnsafeEdit) -> String {
        let example = file.text.contains(": &") ? ", for example because it shares a YAML anchor" : ""
        let unsafe = UnsafeEdit("\(file.path) can't be edited safely there\(example)")
        guard let documents = try? YAMLReader.manifests(of: file) else { throw unsafe }
        let listed = ListedObject.all(in: ListedObject.apart(documents))
        let targets = listed.map { object in
            let matchingPatches = patches.map { $0.node(at: object.node.location) }.filter {
                ObjectKey($0)?.matches(object.key) == true
            }
            return Fragment(matchingPatches.reduce(object.node) { MergePatch.apply($1, to: $0) })
        }
        let neighbourObject = listed.first { neighbour?.matches($0.key) == true }
        let list = neighbourObject.flatMap { neighbourObject in
            documents.lazy.map { $0["items"] ?? $0 }.first {
                $0.elements?.contains { $0.location == neighbourObject.node.location } ?? false
            }
        }
        // Try the smallest edits first, and then replace whole entries.
        for editsScalars in [true, false] {
            var editor = ManifestEditor(file, editsScalars: editsScalars)
            guard zip(listed, targets).allSatisfy({ editor.change($0.node, to: $1) }) else { continue }
            for object in objects {
                if let neighbourObject, let list {
                    _ = editor.add(object, after: neighbourObject.node, in: list)
                } else {
                    editor.add(document: object)
                }
            }
            guard let text = editor.patch.text,
                let reparsed = try? YAMLReader.manifests(of: SourceFile(path: file.path, text: text))
            else { continue }
            let found = ListedObject.all(in: ListedObject.apart(reparsed)).map { Fragment($0.node) }
            let wanted = targets + objects
            if found.count == wanted.count, wanted.allSatisfy({ found.contains(where: $0.isSame) }) { return text }
        }
        throw unsafe
    }
}
