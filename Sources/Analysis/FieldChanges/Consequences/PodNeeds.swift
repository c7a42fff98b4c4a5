import InputFields
import Kubernetes
import Manifests
import ModelFile
import SavedText
import SystemModel

/// Whether the new pods find their files, their objects and their passwords.
extension VersionPair {
    /// Set if the servers get another name or namespace. A StatefulSet finds its claims by both, so the new pods
    /// would start without the data.
    var move: Consequence? {
        let oldRoster = old.deployment.roster
        let newRoster = new.deployment.roster
        let isRenamed = Set(oldRoster.sets.map(\.resource)).isDisjoint(with: newRoster.sets.map(\.resource))
        guard isRenamed || oldRoster.namespace != newRoster.namespace else { return nil }
        let isCause: (FieldDifference) -> Bool = { field in
            let addsOrDeletesWorkload = field.path.parts.isEmpty && field.object.key.isWorkload
            return addsOrDeletesWorkload || field.path.parts == ["metadata", "namespace"]
        }
        func statesNamespace(_ version: ServerObjects) -> Bool { version.all[version.owners[0]]?.key.namespace != nil }
        guard isRenamed || (statesNamespace(old) && statesNamespace(new)) else {
            let doubt = "only one version states a namespace, and in another one the servers would start empty"
            return Consequence(old.owners[0], id: "namespace", .notUnderstood(doubt), causedBy: isCause)
        }
        let namespace = PrintableText.line(of: newRoster.namespace)
        let target = isRenamed ? new.owners[0].reference : "one in namespace \(namespace)"
        let harm = FieldClass.harmful(
            .movedCluster, "it is replaced by \(target): those pods are a new cluster, without the keys",
            advice: "keep the name and the namespace, or copy the keys into the new cluster first")
        return Consequence(old.owners[0], harm, causedBy: isCause)
    }

    /// The workloads whose servers look for nodes.conf or their data in another place after a restart.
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
                return [before, after].contains { files in
                    let directory = files.directory.hasPrefix("/") ? files.directory : "/data"
                    return directory.hasPrefix(mount)
                }
            }
        }
    }

    /// The ConfigMaps, Secrets and other objects that the new pods require, and that are or may be missing.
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
            let isNew = !old.references.contains { earlier in
                earlier.object == object && !earlier.isOptional
                    && (reference.key == nil || reference.key == earlier.key)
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
            return Consequence(object, result) { field in
                // The cause is a deletion from the object, or a new value that names the key or the object.
                guard let value = field.new else { return field.object.key == object }
                return value.text == (reference.key ?? object.name)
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

    /// The changes of storage that redis-operator and valkey-operator don't carry out. They can only enlarge a claim.
    var operatorStorage: [Consequence] {
        let resources = objects.filter { ["RedisCluster", "ValkeyCluster"].contains($0.key.kind) }
        let storageKeys = ["persistence", "volumeClaimTemplate", "nodeConfVolume", "nodeConfVolumeClaimTemplate"]
        return resources.flatMap(\.differences).compactMap { field in
            let keys = field.path.keys
            guard storageKeys.contains(where: keys.contains), !field.isEquivalent else { return nil }
            guard keys.last != "reclaimPolicy", !keys.contains("metadata") else { return nil }
            if let before = field.old?.amount, let after = field.new?.amount, after >= before { return nil }
            let harm = FieldClass.harmful(
                .operatorStorage,
                "the operator can only enlarge the servers' volumes: it refuses or ignores any other change of them",
                advice: "keep the storage, or copy the keys into a new cluster")
            return Consequence(field.object.key, harm) { $0.path == field.path }
        }
    }
}
