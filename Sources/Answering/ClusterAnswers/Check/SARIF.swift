import Documents
import InputFields
import JSON
import ModelFile
import SavedText
import Wording

/// Writes findings as SARIF 2.1.0, for tools that annotate source lines, such as GitHub and GitLab.
enum SARIF {
    static func document(of findings: [Finding], _ loaded: LoadedModel, roles: RoleNotice) -> JSONValue {
        let driver = JSONValue.object([
            ("name", .text("rehearse")), ("semanticVersion", .text(ResultHeader.currentVersion)),
            ("rules", .list(rules(of: findings, roles))),
        ])
        let run = JSONValue.object([
            ("tool", .object([("driver", driver)])),
            ("results", .list(notice(roles, loaded) + findings.map { result($0, loaded) })),
        ])
        return .object([
            ("$schema", .text("https://json.schemastore.org/sarif-2.1.0.json")), ("version", .text("2.1.0")),
            ("runs", .list([run])),
        ])
    }

    /// The notice comes first, because all findings about masters depend on the roles.
    private static func notice(_ roles: RoleNotice, _ loaded: LoadedModel) -> [JSONValue] {
        guard let text = roles.text else { return [] }
        let notice = JSONValue.object([
            ("ruleId", .text(rolesRule)), ("level", .text("note")),
            ("message", .object([("text", .text(text))])),
            ("locations", locations(loaded.locations.model, loaded)),
        ])
        return [notice]
    }

    private static let rolesRule = "assumed-roles"

    /// One rule for each kind of finding, because viewers group and dismiss findings by rule.
    private static func rules(of findings: [Finding], _ roles: RoleNotice) -> [JSONValue] {
        var names = findings.map(\.rule.id)
        if roles.text != nil { names.append(rolesRule) }
        return Set(names).sorted().map { name in
            let phrase = name.capitalizedFirst.replacing("-", with: " ")
            return .object([("id", .text(name)), ("shortDescription", .object([("text", .text(phrase))]))])
        }
    }

    private static func result(_ finding: Finding, _ loaded: LoadedModel) -> JSONValue {
        let level =
            switch finding.severity {
            case .problem: "error"
            case .warning: "warning"
            case .note: "note"
            }
        return .object([
            ("ruleId", .text(finding.rule.id)), ("level", .text(level)),
            ("message", .object([("text", .text("\(finding.object): \(finding.sentence); \(finding.advice)"))])),
            ("locations", locations(loaded.locations.location(of: finding), loaded)),
        ])
    }

    /// GitHub refuses a file in which a result has no location. For a chart, the location is its values file.
    private static func locations(_ sourceLocation: InputLocation, _ loaded: LoadedModel) -> JSONValue {
        var position = sourceLocation.position ?? loaded.locations.model.position ?? (".", 1, 1)
        if let text = loaded.generatedText(at: position.file) { position = (text.editedFile, 1, 1) }
        let region = JSONValue.object([
            ("startLine", .integer(position.line)), ("startColumn", .integer(position.column)),
        ])
        let location = JSONValue.object([
            ("artifactLocation", .object([("uri", .text(uri(position.file)))])), ("region", region),
        ])
        return .list([.object([("physicalLocation", location)])])
    }

    /// A path as an RFC 3986 URI, with special characters percent-encoded.
    private static func uri(_ path: String) -> String {
        path.utf8.map { byte in
            let character = Character(Unicode.Scalar(byte))
            let isPlain = byte < 0x80 && (character.isLetter || character.isNumber || "-._~/".contains(character))
            if isPlain { return String(character) }
            let hex = String(byte, radix: 16, uppercase: true)
            return byte < 16 ? "%0\(hex)" : "%\(hex)"
        }.joined()
    }
}
