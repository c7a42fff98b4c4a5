import InputFields
import Kubernetes
import Manifests
import ModelFile
import SavedText
import SystemModel

/// Checks whether the pods of the new manifests still find their files, objects and passwords. Each problem is a
/// `Consequence`, whose closure tells `FieldAccount` which changed fields cause it.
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
        zip(old.deployment.roster.sets, old.deployment.files).compactMap { set, oldFiles in
            guard let index = new.deployment.roster.sets.firstIndex(where: { $0.name == set.name }) else { return nil }
            let newFiles = new.deployment.files[index]
            let moves = [
                ("nodes.conf", oldFiles.identityLocation, newFiles.identityLocation),
                ("its data", oldFiles.datasetLocation, newFiles.datasetLocation),
            ]
            guard
                let (subject, oldLocation, newLocation) = moves.first(where: { _, oldLocation, newLocation in
                    oldLocation != nil && oldLocation != newLocation
                })
            else {
                return nil
            }
            let clause =
                "a restarted server does not find \(subject): that is in \(oldLocation ?? ""), "
                + "and the server looks in \(newLocation ?? "a new directory")"
            let harm = FieldClass.harmful(
                .movedFiles, PrintableText.line(of: clause),
                advice: "keep the volume and the path, or replace the servers one by one with the plan of --patch")
            return Consequence(old.owner(of: set.name), harm) { field in
                guard let mount = field.path.item(of: "volumeMounts") else {
                    return ["claimName", "hostPath"].contains(where: field.path.keys.contains)
                }
                return [oldFiles, newFiles].contains { files in
                    let directory = files.directory.hasPrefix("/") ? files.directory : "/data"
                    return directory.hasPrefix(mount)
                }
            }
        }
    }

    /// The ConfigMaps, Secrets and other objects that the new pods require, and that are or may be missing.
    var missingObjects: [Consequence] {
        func provided(_ version: ServerObjects) -> Set<ObjectKey> {
            Set(version.all.values.compactMap(ServerObjects.secret)).union(version.all.keys)
        }
        func lacksKey(_ reference: ServerObjects.Reference, _ version: ServerObjects) -> Bool {
            guard let key = reference.key, let node = version.all[reference.object]?.node else { return false }
            return ["data", "stringData", "binaryData"].allSatisfy { node[$0]?[key] == nil }
        }
        let oldObjects = provided(old)
        let newObjects = provided(new)
        var reported: Set<ObjectKey> = []
        return new.references.filter { !$0.isOptional }.compactMap { reference in
            let object = reference.object
            let isNewlyRequired = !old.references.contains { earlier in
                earlier.object == object && !earlier.isOptional
                    && (reference.key == nil || reference.key == earlier.key)
            }
            let subject = reference.key.map { "its key \(YAMLNode.shortened($0))" } ?? "it"
            let fieldClass: FieldClass
            if lacksKey(reference, new), isNewlyRequired || !lacksKey(reference, old) {
                fieldClass = .harmful(
                    .missingObject, "the pods need \(subject), which it lacks: no new pod starts", advice: "add the key"
                )
            } else if !newObjects.contains(object), oldObjects.contains(object) {
                fieldClass = .harmful(
                    .missingObject, "the change deletes it, although the pods need it: no new pod starts",
                    advice: "keep it")
            } else if !newObjects.contains(object), isNewlyRequired {
                fieldClass = .notUnderstood(
                    "no new pod starts without \(subject), and the input does not show that it exists")
            } else {
                return nil
            }
            guard reported.insert(object).inserted else { return nil }
            return Consequence(object, fieldClass) { field in
                // The cause is a deletion from the object, or a new value that names the key or the object.
                guard let value = field.new else { return field.object.key == object }
                return value.text == (reference.key ?? object.name)
            }
        }
    }

    /// Set if the servers' passwords change.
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
            if let oldSize = field.old?.amount, let newSize = field.new?.amount, newSize >= oldSize { return nil }
            let harm = FieldClass.harmful(
                .operatorStorage,
                "the operator can only enlarge the servers' volumes: it refuses or ignores any other change of them",
                advice: "keep the storage, or copy the keys into a new cluster")
            return Consequence(field.object.key, harm) { $0.path == field.path }
        }
    }
}
