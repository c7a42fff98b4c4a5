import SavedText

/// Compares two values of one type by reflection, so that new stored properties are compared automatically.
struct ValueComparison {
    struct Difference: Equatable {
        /// For example, "StatefulSet valkey, minReadySeconds".
        let name: String
        /// Nil if the first value has no such property.
        let first: String?
        let second: String?
    }

    /// The most differences that are listed.
    static let maxDifferences = 200
    private static let maxTextDepth: Int = 8
    private static let maxTextLength = 160

    private(set) var differences: [Difference] = []
    /// The paths of the properties that are skipped, such as `objects.configMaps`.
    private let skippedPaths: Set<String>

    init(_ first: Any, _ second: Any, skipping skippedPaths: Set<String> = []) {
        self.skippedPaths = skippedPaths
        compare(first, second, ValuePath())
    }

    /// The path to a value.
    private struct ValuePath {
        /// Property names only, as in `skippedPaths`.
        var path = ""
        /// The readable path up to the last list element.
        var prefix = ""
        /// The readable path after that element.
        var suffix = ""

        var name: String { [prefix, suffix].filter { !$0.isEmpty }.joined(separator: ", ") }

        func property(_ name: String) -> ValuePath {
            // Results keep the name that this property had when the format was released.
            let label = name == "workers" ? "machines" : name
            var valuePath = self
            valuePath.path += path.isEmpty ? label : ".\(label)"
            guard !ValueComparison.hiddenLevels.contains(label) else { return valuePath }
            valuePath.suffix += suffix.isEmpty ? label : ".\(label)"
            return valuePath
        }

        /// The path of an element of the list at this path.
        func element(_ name: String) -> ValuePath {
            let displayName = ValueComparison.kinds[suffix] ?? suffix
            let elementName = displayName.isEmpty ? name : "\(displayName) \(name)"
            return ValuePath(path: path, prefix: prefix.isEmpty ? elementName : "\(prefix), \(elementName)", suffix: "")
        }
    }

    /// Levels that are left out of readable paths.
    private static let hiddenLevels: Set<String> = ["objects", "roster", "template", "spec", "entries", "some"]
    /// The display name of a list's elements, by the list's property name.
    private static let kinds = [
        "sets": "StatefulSet", "nodes": "Node", "pods": "Pod", "services": "Service",
        "persistentVolumes": "PersistentVolume", "persistentVolumeClaims": "PersistentVolumeClaim",
        "storageClasses": "StorageClass", "podDisruptionBudgets": "PodDisruptionBudget", "namespaces": "Namespace",
        "containers": "container", "initContainers": "init container", "volumes": "volume", "variables": "variable",
        "volumeClaimTemplates": "claim template",
    ]

    private mutating func compare(_ first: Any, _ second: Any, _ path: ValuePath) {
        guard differences.count < Self.maxDifferences, !skippedPaths.contains(path.path),
            !Self.areKnownEqual(first, second)
        else { return }
        let firstMirror = Mirror(reflecting: first)
        let secondMirror = Mirror(reflecting: second)
        switch firstMirror.displayStyle {
        case .optional:
            if let first = firstMirror.children.first?.value, let second = secondMirror.children.first?.value {
                compare(first, second, path)
            } else {
                addDifference(firstMirror.children.first?.value, secondMirror.children.first?.value, path)
            }
        case .collection, .set, .dictionary:
            compareElements(firstMirror.children.map(\.value), secondMirror.children.map(\.value), path)
        case .enum:
            let firstPayload = firstMirror.children.first
            let secondPayload = secondMirror.children.first
            guard let firstPayload, let secondPayload, firstPayload.label == secondPayload.label else {
                return addDifference(first, second, path)
            }
            compare(firstPayload.value, secondPayload.value, path)
        case .struct, .class, .tuple:
            guard !firstMirror.children.isEmpty, !Self.hasCustomDescription(first) else {
                return addDifference(first, second, path)
            }
            for (firstChild, secondChild) in zip(firstMirror.children, secondMirror.children) {
                compare(firstChild.value, secondChild.value, path.property(firstChild.label ?? ""))
            }
        default: addDifference(first, second, path)
        }
    }

    /// Named elements are matched by name and others by position. Lists of strings are compared as a whole.
    private mutating func compareElements(_ first: [Any], _ second: [Any], _ path: ValuePath) {
        guard !(first + second).contains(where: { $0 is String }) else { return addDifference(first, second, path) }
        let firstNames = Self.names(first)
        let secondNames = Self.names(second)
        let secondByName = Dictionary(zip(secondNames, second)) { one, _ in one }
        for (name, element) in zip(firstNames, first) {
            if let match = secondByName[name] {
                compare(element, match, path.element(name))
            } else {
                addDifference(element, nil, path.element(name))
            }
        }
        let namesInFirst = Set(firstNames)
        for (name, element) in zip(secondNames, second) where !namesInFirst.contains(name) {
            addDifference(nil, element, path.element(name))
        }
    }

    /// The elements' own names if all have a unique one, else numbers from 1.
    private static func names(_ elements: [Any]) -> [String] {
        let names = elements.compactMap { element in
            let nameProperty = Mirror(reflecting: element).children.first { ["name", "key"].contains($0.label ?? "") }
            return nameProperty?.value as? String
        }
        return names.count == elements.count && Set(names).count == names.count
            ? names : elements.indices.map { "\($0 + 1)" }
    }

    private mutating func addDifference(_ first: Any?, _ second: Any?, _ path: ValuePath) {
        guard differences.count < Self.maxDifferences else { return }
        let firstText = first.map { Self.displayText($0) }
        let secondText = second.map { Self.displayText($0) }
        guard firstText != secondText else { return }
        let (firstExcerpt, secondExcerpt) = Self.trimmedToDifference(firstText, secondText)
        let isFreeForm = Self.freeFormProperties.contains { path.path.contains($0) }
        let isSecret =
            isFreeForm || Self.isSecret(path.name) || Self.isSecret(firstText ?? "") || Self.isSecret(secondText ?? "")
        differences.append(
            Difference(
                name: PrintableText.line(of: path.name),
                first: isSecret ? firstText.map { _ in "(not shown)" } : firstExcerpt.map(Self.shortened),
                second: isSecret ? secondText.map { _ in "(different, not shown)" } : secondExcerpt.map(Self.shortened))
        )
    }

    /// These are free-form and may hold a password under any name.
    private static let freeFormProperties = ["variables", "command", "arguments", "preStop"]

    /// Variables and arguments may hold passwords if no Secret is used.
    private static func isSecret(_ text: String) -> Bool {
        let text = text.lowercased()
        return ["pass", "secret", "auth", "token", "credential"].contains(where: text.contains)
    }

    /// Trims long texts to begin shortly before their first difference.
    private static func trimmedToDifference(_ first: String?, _ second: String?) -> (String?, String?) {
        guard let first, let second, max(first.count, second.count) > maxTextLength else { return (first, second) }
        let commonLength = zip(first, second).prefix { $0 == $1 }.count
        let maxUntrimmedPrefix = 40
        let contextLength = 30
        guard commonLength > maxUntrimmedPrefix else { return (first, second) }
        return (
            "...\(first.dropFirst(commonLength - contextLength))",
            "...\(second.dropFirst(commonLength - contextLength))"
        )
    }

    private static func shortened(_ text: String) -> String {
        let line = PrintableText.line(of: text)
        return line.count > maxTextLength ? "\(line.prefix(maxTextLength - 3))..." : line
    }

    // MARK: Values as text

    private static func displayText(_ value: Any, depth: Int = 0) -> String {
        let mirror = Mirror(reflecting: value)
        func parts() -> [String] {
            guard depth < maxTextDepth else { return ["..."] }
            return mirror.children.map { child in
                let text = displayText(child.value, depth: depth + 1)
                return child.label.map { "\($0) \(text)" } ?? text
            }
        }
        switch mirror.displayStyle {
        case .optional: return mirror.children.first.map { displayText($0.value, depth: depth) } ?? "none"
        case .collection, .set, .dictionary: return mirror.children.isEmpty ? "none" : parts().joined(separator: ", ")
        case .struct, .class, .tuple:
            return mirror.children.isEmpty || hasCustomDescription(value) ? "\(value)" : parts().joined(separator: ", ")
        case .enum: return mirror.children.isEmpty ? "\(value)" : parts().joined(separator: ", ")
        default: return "\(value)"
        }
    }

    private static func hasCustomDescription(_ value: Any) -> Bool { value is any CustomStringConvertible }

    /// A shortcut for equal values; false means unknown.
    private static func areKnownEqual(_ first: Any, _ second: Any) -> Bool {
        func isSame<Value: Equatable>(_ value: Value) -> Bool { value == second as? Value }
        guard let first = first as? any Equatable else { return false }
        return isSame(first)
    }
}
