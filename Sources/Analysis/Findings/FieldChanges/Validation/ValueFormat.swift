import Manifests
import SavedText
import SystemModel

/// The simple types of `ObjectSchema`.
enum ValueFormat: String {
    case text, flag, count, positive, weight, mode, share, amount, port, portName, portOrName
    case name, domain, key, labelValue, fileName, relativePath, podField
    case labels, annotations, amounts, files, encodedFiles

    var description: String {
        switch self {
        case .text: "a string, so a number, yes or no needs quotes"
        case .flag: "true or false, without quotes"
        case .count: "a number from 0, without quotes"
        case .positive: "a number from 1, without quotes"
        case .weight: "a number from 1 to 100"
        case .mode: "a file mode up to 0777"
        case .share: "a number or a percentage"
        case .amount: "a quantity such as 1Gi"
        case .port: "a port from 1 to 65535, without quotes"
        case .portName: "at most 15 lower-case letters, digits and dashes"
        case .portOrName: "a port without quotes, or the name of one"
        case .name, .domain: "a DNS name in lower case"
        case .key: "the key of a label"
        case .labelValue: "the value of a label"
        case .fileName: "a name of letters, digits, dashes, dots and underscores"
        case .relativePath: "a relative path without .."
        case .podField: "a field of the downward API"
        case .labels: "labels whose values are strings of at most 63 letters, digits, dashes, dots and underscores"
        case .annotations, .files: "a mapping of valid keys to strings, so a number, yes or no needs quotes"
        case .amounts: "a mapping of resources to quantities such as 1Gi"
        case .encodedFiles: "a mapping of valid keys to base64"
        }
    }

    private static let podFields: [String] = [
        "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName",
        "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs",
    ]

    func accepts(_ node: YAMLNode) -> Bool {
        if let entries = node.entries {
            return isMapping && entries.allSatisfy { accepts(key: $0.key, value: $0.value) }
        }
        if self == .amount {
            if node.isNull { return true }
            guard let quantity = node.amount else { return false }
            return quantity >= 0
        }
        if node.isNull { return accepts(string: "") }
        return switch Fragment(node) {
        case .plain(let literal): accepts(literal: literal)
        case .string(let string): accepts(string: string)
        default: false
        }
    }

    private var isMapping: Bool { [.labels, .annotations, .amounts, .files, .encodedFiles].contains(self) }

    /// Checks one entry of a mapping.
    private func accepts(key: String, value: YAMLNode) -> Bool {
        switch self {
        case .labels: Self.key.accepts(string: key) && Self.labelValue.accepts(value)
        case .annotations: Self.key.accepts(string: key.lowercased()) && Self.text.accepts(value)
        case .amounts:
            Self.amount.accepts(value)
                && (["cpu", "memory", "storage", "ephemeral-storage"].contains(key) || key.hasPrefix("hugepages-")
                    || key.contains("/"))
        case .files: Self.fileName.accepts(string: key) && Self.text.accepts(value)
        case .encodedFiles:
            Self.files.accepts(key: key, value: value)
                && TextBytes.fromBase64(value.text ?? "") != nil
        default: false
        }
    }

    /// Checks a number or a boolean. A number with a leading 0 is octal.
    private func accepts(literal: String) -> Bool {
        guard let number = Int(literal, radix: literal.hasPrefix("0") ? 8 : 10) else {
            return self == .flag && literal.allSatisfy(\.isLetter)
        }
        return switch self {
        case .count, .share: (0...Int(Int32.max)).contains(number)
        case .positive: (1...Int(Int32.max)).contains(number)
        case .weight: (1...100).contains(number)
        case .mode: (0...0o777).contains(number)
        case .port, .portOrName: (1...65535).contains(number)
        default: false
        }
    }

    /// The formats for text, names and paths accept an empty string, which means an absent value. `ObjectSchema`
    /// checks separately that required fields are not empty.
    private func accepts(string: String) -> Bool {
        func isWord(upTo length: Int, with punctuation: Set<Character>) -> Bool {
            let hasValidEnds =
                self == .fileName || punctuation.isDisjoint(with: [string.first, string.last].compactMap(\.self))
            return hasValidEnds && string.count <= length
                && string.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) || punctuation.contains($0) }
        }
        var isLowerCase: Bool { string == string.lowercased() }
        switch self {
        case .text: return true
        case .mode:
            // kubectl reads `0o644` as an octal number, but `Fragment` takes it for a string.
            guard string.hasPrefix("0o"), let mode = UInt(string.dropFirst(2), radix: 8) else { return false }
            return mode <= 0o777
        case .share:
            guard string.hasSuffix("%"), let percent = Int(string.dropLast()) else { return false }
            return (0...100).contains(percent)
        case .portName, .portOrName: return isLowerCase && isWord(upTo: 15, with: ["-"]) && Int(string) == nil
        case .name: return isLowerCase && isWord(upTo: 63, with: ["-"])
        case .domain: return isLowerCase && isWord(upTo: 253, with: ["-", "."])
        case .labelValue: return isWord(upTo: 63, with: ["-", ".", "_"])
        case .fileName: return isWord(upTo: 253, with: ["-", ".", "_"])
        case .key:
            let parts = string.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
            return parts.count <= 2 && Self.labelValue.accepts(string: parts[parts.count - 1])
                && parts.dropLast().allSatisfy(Self.domain.accepts(string:))
        case .relativePath: return !string.hasPrefix("/") && !string.split(separator: "/").contains("..")
        case .podField:
            // Such as `metadata.labels['app']`.
            let isLabelOrAnnotation = string.hasPrefix("metadata.") && string.hasSuffix("']")
            return Self.podFields.contains(string) || isLabelOrAnnotation
        default: return false
        }
    }
}
