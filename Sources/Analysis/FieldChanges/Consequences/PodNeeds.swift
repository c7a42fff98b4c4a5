import InputFields
import Kubernetes
import Manifests
import ModelFile
import SavedText
import SystemModel

/// Whether the new pods find their files, their objects and their passwords.
extension VersionPair {
    /// Claims are found by the namespace and the name of their StatefulSet.
    var move: Consequence? {
        let namespaces = [old, new].map(\.deployment.roster.namespace)
        let isRenamed = Set(old.deployment.roster.sets.map(\.resource)).isDisjoint(
            with: new.deployment.roster.sets.map(\.resource))
        guard isRenamed || namespaces[0] != namespaces[1] else { return nil }
        let isCause: (FieldDifference) -> Bool = {
            $0.path.parts == ["metadata", "namespace"] || $0.path.parts.isEmpty && $0.object.key.isWorkload
        }
        guard isRenamed || [old, new].allSatisfy({ $0.all[$0.owners[0]]?.key.namespace != nil }) else {
            let doubt = "only one version states a namespace, and in another one the servers would start empty"
            return Consequence(old.owners[0], id: "namespace", .notUnderstood(doubt), causedBy: isCause)
        }
        let target = isRenamed ? new.owners[0].reference : "one in namespace \(PrintableText.line(of: namespaces[1]))"
        let harm = FieldClass.harmful(
            .movedCluster, "it is replaced by \(target): those pods are a new cluster, without the keys",
            advice: "keep the name and the namespace, or copy the keys into the new cluster first")
        return Consequence(old.owners[0], harm, causedBy: isCause)
    }

    var movedFiles: [Consequence] {
        zip(old.deployment.roster.sets, old.deployment.files).compactMap { set, before in
            guard let index = new.deployment.roster.sets.firstIndex(where: { $0.name == set.name }) else { return nil }
            let after = new.deployment.files[index]
            let moves = [
                ("nodes.conf", before.identityLocation, after.identityLocation),
                ("its data", before.datasetLocation, after.datasetLocation),
            ]
            guard let (subject, from, to) = moves.first(where: { _, from, to in from != nil && from != to }) else {
                return nil
            }
            let clause =
                "a restarted server does not find \(subject): that is in \(from ?? ""), "
                + "and the server looks in \(to ?? "a new directory")"
            let harm = FieldClass.harmful(
                .movedFiles, PrintableText.line(of: clause),
                advice: "keep the volume and the path, or replace the servers one by one with the plan of --patch")
            return Consequence(old.owner(of: set.name), harm) { field in
                guard let mount = field.path.item(of: "volumeMounts") else {
                    return ["claimName", "hostPath"].contains(where: field.path.keys.contains)
                }
                return [before, after].contains {
                    ($0.directory.hasPrefix("/") ? $0.directory : "/data").hasPrefix(mount)
                }
            }
        }
    }

    var missingObjects: [Consequence] {
        func provided(_ side: ServerObjects) -> Set<ObjectKey> {
            Set(side.all.values.compactMap(ServerObjects.secret)).union(side.all.keys)
        }
        func lacksKey(_ reference: ServerObjects.Reference, _ side: ServerObjects) -> Bool {
            guard let key = reference.key, let node = side.all[reference.object]?.node else { return false }
            return ["data", "stringData", "binaryData"].allSatisfy { node[$0]?[key] == nil }
        }
        let before = provided(old)
        let after = provided(new)
        var reported: Set<ObjectKey> = []
        return new.references.filter { !$0.isOptional }.compactMap { reference in
            let object = reference.object
            let isNew = !old.references.contains {
                $0.object == object && !$0.isOptional && reference.key ?? $0.key == $0.key
            }
            let subject = reference.key.map { "its key \(YAMLNode.shortened($0))" } ?? "it"
            let result: FieldClass
            if lacksKey(reference, new), isNew || !lacksKey(reference, old) {
                result = .harmful(
                    .missingObject, "the pods need \(subject), which it lacks: no new pod starts", advice: "add the key"
                )
            } else if !after.contains(object), before.contains(object) {
                result = .harmful(
                    .missingObject, "the change deletes it, although the pods need it: no new pod starts",
                    advice: "keep it")
            } else if !after.contains(object), isNew {
                result = .notUnderstood(
                    "no new pod starts without \(subject), and the input does not show that it exists")
            } else {
                return nil
            }
            guard reported.insert(object).inserted else { return nil }
            return Consequence(object, result) {
                $0.new == nil ? $0.object.key == object : $0.new?.text == reference.key ?? object.name
            }
        }
    }

    var changedLogins: Consequence? {
        guard !keepsLogins else { return nil }
        return Consequence(new.owners[0], .passwordChange) { field in
            field.path.keys.contains("secretKeyRef")
                || field.path.item(of: "env")?.uppercased().contains("PASS") == true
        }
    }

    /// Both operators can only enlarge a claim.
    var operatorStorage: [Consequence] {
        objects.filter { ["RedisCluster", "ValkeyCluster"].contains($0.key.kind) }.flatMap(\.differences).compactMap {
            field in
            let keys = field.path.keys
            guard !field.isEquivalent, keys.last != "reclaimPolicy", !keys.contains("metadata"),
                ["persistence", "volumeClaimTemplate", "nodeConfVolume", "nodeConfVolumeClaimTemplate"].contains(
                    where: keys.contains)
            else { return nil }
            if let before = field.old?.amount, let after = field.new?.amount, after >= before { return nil }
            let harm = FieldClass.harmful(
                .operatorStorage,
                "the operator can only enlarge the servers' volumes: it refuses or ignores any other change of them",
                advice: "keep the storage, or copy the keys into a new cluster")
            return Consequence(field.object.key, harm) { $0.path == field.path }
        }
    }
}
