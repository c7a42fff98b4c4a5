import InputFields
import Manifests
import ModelFile
import SavedText

extension ObjectPair {
    /// The reasons for the API server to reject the new version, or the pods that it creates. A violation that the
    /// old version has too is ignored: that version was deployed, so another tool must correct the files first.
    var rejections: [Consequence] {
        guard let new, old != nil || !new.isFromCluster else { return [] }
        let oldViolations = Set(old.map { ObjectSchema.violations(in: $0, kind: key.kind) } ?? [])
        var violations = ObjectSchema.violations(in: new, kind: key.kind).filter { !oldViolations.contains($0) }
        if old?.at("apiVersion") != nil, (new["apiVersion"]?.text ?? "").isEmpty {
            violations.append(Violation("apiVersion", "is required"))
        }
        violations += frozenFields.map { Violation($0, "can't be changed") }
        var found = violations.map { violation in
            let clause = "\(violation.path.text) \(violation.predicate)"
            let result: FieldClass =
                violation.isCertain
                ? .harmful(
                    .invalidObject, "\(clause): Kubernetes rejects it",
                    advice: "correct it, and try kubectl apply --dry-run=server")
                : .notUnderstood("\(clause), so kubectl may reject it")
            return consequence(result, at: violation.path)
        }
        for field in AppliedForm.immutableFields(changedFrom: old ?? new, to: new) {
            let harm = FieldClass.harmful(
                .immutableField, "Kubernetes refuses to update \(field) of a StatefulSet: the apply fails",
                advice: "undo that, or first make the change with the plan of --patch")
            found.append(consequence(harm, at: FieldPath(parts: ["spec", field])))
        }
        return found
    }

    private func consequence(_ result: FieldClass, at path: FieldPath) -> Consequence {
        Consequence(key, id: "\(key.reference)/\(path.text)", result) { [key] field in
            field.object.key == key
                && (field.path.parts.starts(with: path.parts) || path.parts.starts(with: field.path.parts))
        }
    }

    /// The changed fields that no update can change, apart from those of a StatefulSet.
    private var frozenFields: [String] {
        guard let old, let new, old.itemName == new.itemName else { return [] }
        func changed(_ fields: [String]) -> [String] { fields.filter { !AppliedForm.isSame($0, in: old, new) } }
        func changedInSpec(_ fields: [String]) -> [String] {
            fields.filter { !AppliedForm.isSame($0, in: old["spec"], new["spec"]) }.map { "spec.\($0)" }
        }
        func differs(_ field: String, otherwise defaultValue: String) -> [String] {
            let before = old[field]?.text ?? defaultValue
            let after = new[field]?.text ?? defaultValue
            return before == after ? [] : [field]
        }
        switch key.kind {
        case "Deployment": return changedInSpec(["selector"])
        case "ConfigMap", "Secret":
            let contents =
                old["immutable"]?.text == "true" ? changed(["data", "stringData", "binaryData", "immutable"]) : []
            return contents + differs("type", otherwise: "Opaque")
        case "Service":
            // An update without a clusterIP keeps the old one, even None.
            let isExternal = ["NodePort", "LoadBalancer"].contains(new.at("spec.type")?.text)
            let statesAddress = new.at("spec.clusterIP")?.text?.isEmpty == false
            guard statesAddress || (old.isHeadless && isExternal) else { return [] }
            return changedInSpec(["clusterIP"])
        case "StorageClass":
            return changed(["provisioner", "parameters"]) + differs("reclaimPolicy", otherwise: "Delete")
                + differs("volumeBindingMode", otherwise: "Immediate")
        case "PriorityClass": return changed(["value"])
        case "PersistentVolume" where !isOverDump:
            return changedInSpec(["nfs", "hostPath", "local", "csi", "volumeMode"])
        case "PersistentVolumeClaim" where !isOverDump:
            let size = "spec.resources.requests.storage"
            let oldBytes = old.at(size)?.amount ?? 0
            let newBytes = new.at(size)?.amount ?? 0
            var fields = changedInSpec(["accessModes", "storageClassName", "selector", "volumeMode"])
            if newBytes < oldBytes { fields.append(size) }
            return fields
        default: return []
        }
    }
}
