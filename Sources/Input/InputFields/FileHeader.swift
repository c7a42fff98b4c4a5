import SavedText

/// `apiVersion`, `kind` and `metadata`, which every Rehearse file has.
package enum FileHeader {
    package static let apiVersion = "rehearse/v1"

    package static func check(_ fields: Fields, kind: String) {
        expect(fields, "apiVersion", apiVersion)
        expect(fields, "kind", kind)
    }

    private static func expect(_ fields: Fields, _ key: String, _ value: String) {
        guard let node = fields.require(key, "every model file must declare its type", instead: "add \(key): \(value)"),
            node.text.map(Spelling.plain) != Spelling.plain(value)
        else { return }
        fields.log.error(
            at: node.location, "\(node.displayName) as \(key)", "this file must be \(key) \(value)",
            instead: "write \(key): \(value)")
    }

    package static func name(_ fields: Fields) -> String? {
        guard let metadata = fields.section("metadata", "metadata") else {
            if fields.node[alike: "metadata"] == nil {
                fields.log.error(
                    at: fields.node.location, "no \"metadata\" in \(fields.noun)", "reports need the model's name",
                    instead: "add metadata: {name: NAME}")
            }
            return nil
        }
        let name = metadata.require("name", "reports need a name", instead: "add name: NAME")
            .flatMap { Scalars.text($0, "name", fields.log) }
        metadata.finish()
        return name
    }
}
