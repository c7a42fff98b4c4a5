import ContainerScripts
import Kubernetes
import SavedText

/// A password, as far as the input shows it. It is only compared, and never printed.
package enum Credential: Equatable {
    /// The SHA-256 digest of a known password.
    case digest(String)
    /// A name for the place that it comes from.
    case reference(String)

    /// A password that `import` has removed can't be compared with a known one.
    init(literal text: String) {
        self =
            text.hasPrefix(ImportedText.placeholder) ? .reference(text) : .digest(SHA256.digits(of: Array(text.utf8)))
    }

    /// - Parameter text: in the representation of `ShellText`.
    init(_ text: String) {
        let isKnown = ShellText.isKnown(text) && !text.contains("{{")
        self = isKnown ? Credential(literal: ShellText.plain(text)) : .reference(ShellText.plain(text))
    }

    /// Nil if the input does not show whether they are the same.
    func matches(_ other: Credential) -> Bool? {
        if self == other { return true }
        if case (.digest, .digest) = (self, other) { return false }
        return isNumbered && other.isNumbered ? false : nil
    }

    /// An import numbers the placeholders of different passwords.
    private var isNumbered: Bool {
        if case .reference(let name) = self { name.hasPrefix(ImportedText.placeholder + "-") } else { false }
    }
}

extension PodConfigurationReader {
    /// Matches `$(cat FILE)` and its variants. It is static so that the pattern is compiled only once.
    nonisolated(unsafe) private static let fileContents = /(?:\$\(|`)(?:cat |< ?)([^ )`]+)[)`]/

    /// Follows a variable or a mounted file to its Secret, so that two references to one password compare as equal.
    func credential(_ text: String) -> Credential {
        guard !ShellText.isKnown(text) else { return Credential(text) }
        let plain = ShellText.plain(text).filter { !"\"'".contains($0) }
        if let read = plain.wholeMatch(of: Self.fileContents) {
            let word = String(read.1)
            return credential(inFile: word.hasPrefix("$") ? variables[ShellText.name(in: word)] ?? word : word)
        }
        let name = ShellText.name(in: plain)
        guard ["$\(name)", "${\(name)}", "$(\(name))"].contains(plain) else { return .reference(plain) }
        if let value = variables[name] { return Credential(literal: value) }
        if let path = variables["\(name)_FILE"], !variables.isSet(name) { return credential(inFile: path) }
        if let value = finder.hiddenVariables(of: container, set.namespace).reveal("${\(name)}") {
            return Credential(literal: value)
        }
        let entry = finder.node(of: container, in: set)?["env"]?.elements?.last { $0["name"]?.text == name }
        guard let secret = entry?["valueFrom"]?["secretKeyRef"] else { return .reference("$\(name)") }
        return .reference("\(secret["name"]?.text ?? "")/\(secret["key"]?.text ?? "")")
    }

    private func credential(inFile path: String) -> Credential {
        guard let file = finder.configuration(at: path, in: container, of: set) else { return .reference(path) }
        return file.node?.text.map { Credential(literal: $0.trimmed) } ?? .reference("\(file.map)/\(file.key)")
    }
}
