package import SavedText

/// Compares two versions of an object as the API server stores them: with its defaults, and in any order of keys.
package enum AppliedForm {
    /// Values that the API server fills in. Nil matches any value.
    private static let defaults: [String: String?] = [
        "dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "schedulerName": "default-scheduler",
        "terminationGracePeriodSeconds": "30", "terminationMessagePath": "/dev/termination-log",
        "terminationMessagePolicy": "File", "protocol": "TCP", "scheme": "HTTP", "defaultMode": "420",
        "timeoutSeconds": "1", "periodSeconds": "10", "successThreshold": "1", "failureThreshold": "3",
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "volumeMode": "Filesystem",
        "podManagementPolicy": "OrderedReady", "imagePullPolicy": nil, "serviceAccount": nil, "status": nil,
        "creationTimestamp": nil, "kubectl.kubernetes.io/restartedAt": nil,
    ]

    /// For these fields, an empty value, 0 or false differs from no value.
    private static let optionalFields: Set<String> = [
        "storageClassName", "runAsUser", "runAsGroup", "fsGroup", "allowPrivilegeEscalation", "enableServiceLinks",
        "automountServiceAccountToken", "tolerationSeconds", "replicas", "minAvailable", "maxUnavailable",
    ]

    /// The fields of a StatefulSet's spec that no update can change.
    package static let immutableFields: [String] = [
        "selector", "serviceName", "volumeClaimTemplates", "podManagementPolicy",
    ]

    package static func immutableFields(changedFrom old: YAMLNode, to new: YAMLNode) -> [String] {
        new["kind"]?.text == "StatefulSet" ? immutableFields.filter { !isSame($0, in: old["spec"], new["spec"]) } : []
    }

    /// An apply keeps the annotation of `kubectl rollout restart`, unless the manifest has one of its own.
    package static func changesTemplate(from old: YAMLNode, to new: YAMLNode) -> Bool {
        let oldRestart = old.value(at: WorkloadPath.restartAnnotation)?.text
        if let newRestart = new.value(at: WorkloadPath.restartAnnotation)?.text, newRestart != oldRestart {
            return true
        }
        return !isSame("template", in: old["spec"], new["spec"])
    }

    /// The paths of the fields that differ, in order. A list is one field, except that containers are compared field by
    /// field, as in `template.spec.containers.image`.
    package static func changedFields(from old: YAMLNode?, to new: YAMLNode?) -> [String] {
        let keys = Set(((old?.entries ?? []) + (new?.entries ?? [])).map(\.key))
        return keys.sorted().filter { !isSame($0, in: old, new) }.flatMap { key -> [String] in
            var nested = changedFields(from: old?[key], to: new?[key])
            if ["containers", "initContainers"].contains(key), let before = old?[key]?.elements,
                let after = new?[key]?.elements, before.count == after.count
            {
                nested = Set(zip(before, after).flatMap { changedFields(from: $0, to: $1) }).sorted()
            }
            return nested.isEmpty ? [key] : nested.map { "\(key).\($0)" }
        }
    }

    /// Whether both have the same value under a key.
    package static func isSame(_ key: String, in one: YAMLNode?, _ other: YAMLNode?) -> Bool {
        // Charts put the checksum of a generated password on the pods. It differs in each rendering, while
        // `helm upgrade` keeps the password.
        if key.hasPrefix("checksum/"), key.contains("secret") { return true }
        // In these maps of strings, an entry counts even if its value is "", "0" or "false".
        if ["labels", "annotations", "nodeSelector", "matchLabels"].contains(key) {
            for (map, otherMap) in [(one?[key], other?[key]), (other?[key], one?[key])] {
                let blankEntries = (map?.entries ?? []).filter { $0.value.text != nil && $0.value.isBlank }
                if blankEntries.contains(where: { otherMap?[$0.key] == nil }) { return false }
            }
        }
        guard let first = one?[key], let second = other?[key], !first.isNull, !second.isNull else {
            return [one?[key], other?[key]].allSatisfy { value in value.map { isDefault($0, of: key) } ?? true }
        }
        return isSame(first, second)
    }

    private static func isDefault(_ value: YAMLNode, of key: String) -> Bool {
        if value.isNull { return true }
        if let usual = defaults[key] { return usual == nil || usual == value.text }
        if let entries = value.entries { return entries.allSatisfy { isSame($0.key, in: value, nil) } }
        return value.isBlank && !optionalFields.contains(key)
    }

    package static func isSame(_ one: YAMLNode, _ other: YAMLNode) -> Bool {
        if let first = one.entries, let second = other.entries {
            return Set((first + second).map(\.key)).allSatisfy { isSame($0, in: one, other) }
        }
        if let first = one.elements, let second = other.elements {
            return first.count == second.count && zip(first, second).allSatisfy(isSame)
        }
        guard let first = one.text, let second = other.text else { return one.isNull && other.isNull }
        return first == second || number(first).map { $0 == number(second) } ?? false
    }

    /// The API server rewrites `1000m` as `1`, `1024Mi` as `1Gi` and `0755` as `493`.
    private static func number(_ text: String) -> Double? {
        if text.hasPrefix("0"), let mode = Int(text, radix: 8) { return Double(mode) }
        let units: [(suffix: String, factor: Double)] = [
            ("Ki", 0x1p10), ("Mi", 0x1p20), ("Gi", 0x1p30), ("Ti", 0x1p40), ("k", 1e3), ("M", 1e6), ("G", 1e9),
            ("m", 1e-3), ("", 1),
        ]
        guard let unit = units.first(where: { text.hasSuffix($0.suffix) }),
            let value = Double(text.dropLast(unit.suffix.count))
        else { return nil }
        // Whole thousandths compare exactly.
        return (value * unit.factor * 1000).rounded()
    }
}
