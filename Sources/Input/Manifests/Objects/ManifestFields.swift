import InputFields
import Kubernetes
package import SavedText

/// The errors and notes collected while manifests are read.
package final class ManifestNotes {
    let log: DiagnosticLog
    /// Fields that the model ignores, and warnings about those that look like a misspelling.
    private(set) var all = Notes()
    private var ignoredIndexByPath: [String: Int] = [:]
    /// Ensures that DeploymentConfigs are reported once.
    var hasDeploymentConfig = false

    package init(log: DiagnosticLog) { self.log = log }

    /// Records an object's warnings about lookalike characters and repeated keys.
    func remark(on node: YAMLNode) {
        for remark in node.remarks where !all.warnings.contains(remark) { all.warnings.append(remark) }
    }

    func warn(_ warning: Diagnostic) { all.warnings.append(warning) }

    func assume(_ subject: String, _ text: String, at location: InputLocation) {
        all.assume(subject, text, at: location)
    }

    /// Adds the assumptions and warnings that are new, and all unread items.
    func add(_ others: Notes) {
        all.assumed += others.assumed.filter { line in
            !all.assumed.contains { $0.subject == line.subject && $0.text == line.text }
        }
        all.warnings += others.warnings.filter { !all.warnings.contains($0) }
        all.unread += others.unread
        all.findings += others.findings.filter { !all.findings.contains($0) }
    }
    func add(_ finding: Finding) { all.findings.append(finding) }

    /// Returns whether this is the first ignored field at that path.
    @discardableResult
    func ignore(_ path: String, at location: InputLocation) -> Bool {
        if let position = ignoredIndexByPath[path] {
            all.ignored[position].count += 1
            return false
        }
        ignoredIndexByPath[path] = all.ignored.count
        all.ignored.append(IgnoredField(path: path, count: 1, first: location))
        return true
    }

    /// Warns once per path, however many objects have the same typo. Call `ignore` for the path first.
    func warnOfTypo(_ path: String, of meant: String, at location: InputLocation) {
        guard ignoredIndexByPath[path].map({ all.ignored[$0].count }) == 1 else { return }
        let written = path.split(separator: ".").last.map(String.init) ?? path
        let differsOnlyInCase = written.count == meant.count && written.lowercased() == meant.lowercased()
        all.warnings.append(
            Diagnostic(
                at: location, "an unknown field \(YAMLNode.shortened(path))",
                differsOnlyInCase
                    ? "Kubernetes field names are case-sensitive: it is ignored, so its rule has no effect"
                    : "it is ignored, so its rule has no effect",
                instead: "did you mean \"\(meant)\"?"))
    }

    /// Kinds that are read.
    private static let kinds = [
        "Node", "Pod", "StatefulSet", "Service", "ConfigMap", "PersistentVolume", "PersistentVolumeClaim",
        "StorageClass", "PodDisruptionBudget", "Namespace", "ReplicaSet", "ReplicationController", "Deployment",
    ]

    /// Records an object of a kind that is not read, and warns once if the kind looks misspelt.
    func ignore(kind: String, at location: InputLocation) {
        let path = "\(kind) objects"
        if ignoredIndexByPath[path] == nil { warnOfMisspeltKind(kind, at: location) }
        ignore(path, at: location)
    }

    private func warnOfMisspeltKind(_ kind: String, at location: InputLocation) {
        guard
            let meant = Self.kinds.first(where: { Spelling.plain($0) == Spelling.plain(kind) })
                ?? Suggestion.typoCorrection(kind, of: Self.kinds)
        else { return }
        all.warnings.append(
            Diagnostic(
                at: location, "an object of kind \(YAMLNode.shortened(kind))",
                "Kubernetes has no such kind (kinds are case-sensitive): the object is ignored",
                instead: "write kind: \(meant)"))
    }
}

/// Reads one mapping of a manifest leniently: unknown fields are noted, values of the wrong type are errors.
///
/// Ask for each field that matters, `skip` the harmless ones, and call `finish()` to note the rest as ignored.
package final class ManifestFields {
    let node: YAMLNode
    /// The mapping's path in messages, such as `StatefulSet.spec.template`.
    let path: String
    let notes: ManifestNotes
    private let entries: [YAMLNode.Entry]
    private var knownKeys: Set<String> = []

    /// Nil, with an error logged, if the node is not a mapping.
    package init?(_ node: YAMLNode, _ path: String, _ notes: ManifestNotes) {
        guard let entries = node.entries else {
            notes.log.error(
                at: node.location, "\(path) is \(node.displayName)", "Kubernetes expects a mapping here",
                instead: "write fields with their values under it")
            return nil
        }
        self.node = node
        self.path = path
        self.notes = notes
        self.entries = entries
        if !node.remarks.isEmpty { notes.remark(on: node) }
    }

    /// Marks the key as known, and returns its value; nil if it is absent or null.
    private func take(_ key: String) -> YAMLNode? {
        knownKeys.insert(key)
        // A plain loop: closures are slow in unoptimised builds, and a listing has thousands of pods.
        for index in entries.indices where entries[index].key == key {
            return entries[index].value.isNull ? nil : entries[index].value
        }
        return nil
    }

    /// Marks fields as known although nothing depends on them.
    func skip(_ keys: String...) { knownKeys.formUnion(keys) }

    /// Notes every field that was not read.
    func finish() {
        for entry in entries where !knownKeys.contains(entry.key) {
            // A likely typo is reported once, however many objects have it.
            guard notes.ignore("\(path).\(entry.key)", at: entry.keyLocation) else { continue }
            let absentKeys = knownKeys.filter { name in !entries.contains { $0.key == name } }
            let variants = absentKeys.filter { Spelling.plain($0) == Spelling.plain(entry.key) }
            if let meant = variants.min() ?? Suggestion.typoCorrection(entry.key, of: absentKeys.sorted()) {
                notes.warnOfTypo("\(path).\(entry.key)", of: meant, at: entry.keyLocation)
            }
        }
    }

    /// Like every accessor, this marks the key as known, so `finish` no longer reports it.
    func has(_ key: String) -> Bool { take(key) != nil }

    func child(_ key: String) -> ManifestFields? {
        take(key).flatMap { ManifestFields($0, "\(path).\(key)", notes) }
    }

    /// The mappings of a list.
    func children(_ key: String) -> [ManifestFields] {
        elements(key).compactMap { ManifestFields($0, "\(path).\(key)[]", notes) }
    }

    /// The values of a list; empty, with an error logged, if the value is not a list.
    func elements(_ key: String) -> [YAMLNode] {
        guard let node = take(key) else { return [] }
        if let elements = node.elements { return elements }
        refuse(node, key, "a list is needed", "write each item on its own line, after \"- \"")
        return []
    }

    /// Logs an error for an invalid value, with the reason and with advice on what to write instead.
    func refuse(_ node: YAMLNode, _ key: String, _ why: String, _ instead: String) {
        notes.log.error(at: node.location, "\(path).\(key) is \(node.displayName)", why, instead: instead)
    }
}

/// Typed accessors for manifest values.
extension ManifestFields {
    func text(_ key: String) -> String? {
        guard let node = take(key) else { return nil }
        if let text = node.text { return text }
        refuse(node, key, "a single value is needed", "write one value")
        return nil
    }

    /// A required name.
    func name(_ key: String = "name") -> String {
        if let text = text(key), !text.isEmpty { return text }
        if take(key) == nil {
            notes.log.error(
                at: node.location, "\(path) has no \(key)", "other objects refer to it by name",
                instead: "add \(key): NAME")
        }
        return ""
    }

    func texts(_ key: String) -> [String] {
        elements(key).compactMap { element in
            if let text = element.text { return text }
            if element.isNull { return nil }
            refuse(element, key + "[]", "a single value is needed", "write one value after each \"- \"")
            return nil
        }
    }

    func boolean(_ key: String) -> Bool {
        guard let node = take(key) else { return false }
        if let value = node.kubectlBoolean { return value }
        refuse(node, key, "a boolean is needed", "write true or false")
        return false
    }

    /// A non-negative integer, or one in `range`; nil if absent.
    func integer(_ key: String, in range: ClosedRange<Int> = 0...Int(Int32.max)) -> Int? {
        guard let node = take(key) else { return nil }
        if let value = node.kubectlInteger, range.contains(value) { return value }
        refuse(
            node, key, "a whole number from \(range.lowerBound) to \(range.upperBound) is needed",
            "write a number in that range"
        )
        return nil
    }

    func quantity(_ key: String) -> ResourceQuantity? {
        guard let node = take(key) else { return nil }
        guard let text = node.kubectlText else {
            refuse(node, key, "a quantity is needed", "write a number with a suffix, such as 100m or 200Mi")
            return nil
        }
        do {
            return try ResourceQuantity(parsing: text)
        } catch {
            refuse(node, key, Self.why(error), "write a number with a suffix, such as 100m, 200M or 200Mi")
            return nil
        }
    }

    /// The quantities of resources other than cpu and memory. Names that the API server would reject don't count.
    func amounts() -> ResourceAmounts {
        var amounts = ResourceAmounts()
        for entry in node.entries ?? [] where ResourceAmounts.isResource(entry.key) {
            amounts[entry.key] = quantity(entry.key)?.units
        }
        return amounts
    }

    private static func why(_ error: ResourceQuantity.ParseError) -> String {
        switch error {
        case .empty: "a quantity can't be empty"
        case .malformedNumber: "that is not a number"
        case .unknownSuffix(let suffix): "there is no suffix \"\(YAMLNode.shortened(suffix))\""
        case .tooLarge: "that quantity is too large"
        case .negative: "a quantity can't be negative"
        }
    }

    /// One of the values of an enumeration that Kubernetes defines, nil if absent or empty.
    func value<Value: RawRepresentable & CaseIterable>(_ key: String, _ type: Value.Type) -> Value?
    where Value.RawValue == String {
        guard let node = take(key), node.text != "" else { return nil }
        if let text = node.text, let value = Value(rawValue: text) { return value }
        let legal = Value.allCases.map(\.rawValue)
        refuse(
            node, key, "Kubernetes accepts \(legal.joined(separator: ", "))",
            Suggestion.sentence(for: node.text ?? "", among: legal, noun: "value"))
        return nil
    }

    /// A string map, such as labels, annotations or ConfigMap data.
    func labels(_ key: String) -> Labels? {
        guard let node = take(key) else { return nil }
        guard let entries = node.entries else {
            refuse(node, key, "a mapping of names to strings is needed", "write name: value lines under it")
            return nil
        }
        var labels: [(key: String, value: String)] = []
        for entry in entries {
            if let text = entry.value.text {
                labels.append((entry.key, text))
            } else if entry.value.isNull {
                labels.append((entry.key, ""))
            } else {
                refuse(entry.value, "\(key).\(entry.key)", "a string is needed", "quote the value")
            }
        }
        return Labels(labels)
    }

    /// The value node itself, for callers that need its location.
    func value(_ key: String) -> YAMLNode? { take(key) }
}
