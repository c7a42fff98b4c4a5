import Kubernetes
import RedisCluster
import SystemModel

/// Where the servers of a set keep nodes.conf.
package struct ServerHome: Sendable, Equatable {
    /// As the container names it.
    package let directory: String
    /// What is mounted there; nil for the container's own layer.
    package let volume: String?

    package init(directory: String, volume: String?) {
        self.directory = directory
        self.volume = volume
    }
}

/// Gives a claim to each pod whose server loses its identity: a server that starts without its nodes.conf never rejoins
/// by itself.
struct OwnClaims {
    private let model: SystemModel
    private let deployment: KubernetesDeployment
    /// The sets whose pods need claims, by index, with the volume that shall be theirs and the directory under it.
    private let needs: [(set: Int, home: ServerHome, volume: String)]

    /// Nil if all files are already persistent.
    init?(_ model: SystemModel, _ homes: [ServerHome]) {
        guard case .kubernetes(let deployment) = model.deployment, homes.count == deployment.roster.sets.count else {
            return nil
        }
        self.model = model
        self.deployment = deployment
        needs = deployment.roster.sets.indices.filter { deployment.files[$0].identity < .volume }.map { index in
            (index, homes[index], homes[index].volume ?? OwnClaims.freeName(in: deployment.roster.sets[index]))
        }
        if needs.isEmpty { return nil }
    }

    /// A name that no volume of the set has.
    private static func freeName(in set: StatefulSet) -> String {
        let taken = set.template.spec.volumes.map(\.name) + set.volumeClaimTemplates.map(\.name)
        return ["data", "redis-data"].first { !taken.contains($0) } ?? "nodes-conf"
    }

    func proposal(_ reader: ChangeReader?) -> Proposal {
        Proposal(
            kind: .ownClaims, title: "A PersistentVolumeClaim for each pod, so that nodes.conf survives a restart",
            model: reader?(files)?.model ?? changed, files: files, commands: commands, apply: apply)
    }

    // MARK: The files with it

    private var files: FileChange {
        FileChange(
            needs.flatMap { need in
                let set = deployment.roster.sets[need.set]
                let mount: Fragment = ["name": .string(need.volume), "mountPath": .string(need.home.directory)]
                let room: FileChange.Edit =
                    need.home.volume.map { .withoutVolume($0) } ?? .containerItem("volumeMounts", mount)
                return ([room] + edits(claiming: need.volume, of: set)).map { FileChange.Edit.only(set.name, $0) }
            })
    }

    private func edits(claiming volume: String, of set: StatefulSet) -> [FileChange.Edit] {
        let storage = storageClass
        let spec = Fragment.map(
            (storage.isDefault ? [] : [.init("storageClassName", .string(storage.name))]) + [
                .init("accessModes", ["ReadWriteOnce"]), .init("resources", ["requests": ["storage": "1Gi"]]),
            ])
        guard set.controller == .deployment else {
            return [.workloadItem("volumeClaimTemplates", ["metadata": ["name": .string(volume)], "spec": spec])]
        }
        let name = Fragment.string(set.name)
        return [
            .workload([.init("strategy", ["type": "Recreate", "rollingUpdate": .plain("null")])]),
            .podItem("volumes", ["name": .string(volume), "persistentVolumeClaim": ["claimName": name]]),
            .object([
                "apiVersion": "v1", "kind": "PersistentVolumeClaim",
                "metadata": ["name": name, "namespace": .string(set.namespace)], "spec": spec,
            ]),
        ]
    }

    /// The commands to run after the files are changed.
    private var commands: [String] {
        let sets = needs.map { deployment.roster.sets[$0.set] }
        let deletions = sets.filter { $0.controller != .deployment }.map { set in
            ServerShell(model).kubectl("delete statefulset", "\(set.name) --cascade=orphan")
        }
        let replacement =
            ["# kubectl apply refuses to add claims to a StatefulSet that exists: it is deleted now, and its pods stay"]
            + deletions + ["# apply the changed manifests"]
        return (deletions.isEmpty ? [] : replacement) + joining(sets[0])
    }

    // MARK: The model with it

    private var changed: SystemModel {
        var (model, kubernetes) = (model, deployment)
        let storage = storageClass
        if !kubernetes.objects.storageClasses.contains(storage) { kubernetes.objects.storageClasses.append(storage) }
        let (needs, names) = (needs, deployment.roster.sets.map(\.name))
        kubernetes.changeRoster { roster in
            roster.changeSets { set in
                guard let need = needs.first(where: { names[$0.set] == set.name }) else { return }
                set.template.spec.volumes.removeAll { $0.name == need.volume }
                set.volumeClaimTemplates.append(
                    PersistentVolumeClaim(
                        namespace: set.namespace, name: need.volume, requestBytes: 1 << 30,
                        accessModes: [.readWriteOnce], storageClass: storage.name))
            }
        }
        for need in needs { kubernetes.files[need.set] = ServerFiles() }
        model.deployment = .kubernetes(kubernetes)
        return model
    }

    /// The default class, else one whose volumes are disks, else what a cluster has that doesn't say.
    private var storageClass: StorageClass {
        let known = deployment.objects.storageClasses.filter(\.provisions)
        return known.first(where: \.isDefault) ?? known.first { StorageKind(driver: $0.provisioner) == .disk }
            ?? StorageClass(
                name: "default", provisioner: "unknown", bindingMode: .waitForFirstConsumer, isDefault: true)
    }

    // MARK: The lines that do it

    private var apply: [String] {
        guard let first = needs.first else { return [] }
        let set = deployment.roster.sets[first.set]
        let alike = needs.filter { $0.home == first.home && $0.volume == first.volume }
        let others = alike.dropFirst().prefix(3).map { deployment.roster.sets[$0.set].name }.joined(separator: ", ")
        let likewise = others.isEmpty ? [] : ["# likewise for \(others)" + (alike.count > 4 ? ", ..." : "")]
        return (set.controller == .deployment ? claim(of: set, first.home, first.volume) : template(of: set, first))
            + likewise + joining(set)
    }

    private var claimSpec: [String] {
        let storage = storageClass
        let named = storage.isDefault ? [] : ["  storageClassName: \(storage.name)"]
        return ["spec:"] + named
            + [
                "  accessModes: [ReadWriteOnce]",
                "  resources: {requests: {storage: 1Gi}}    # room for AOF and snapshots",
            ]
    }

    /// Where nothing is mounted yet.
    private func mount(_ home: ServerHome, _ volume: String, of set: StatefulSet) -> [String] {
        let container = deployment.containers[deployment.roster.sets.firstIndex { $0.name == set.name } ?? 0].name
        return home.volume != nil
            ? []
            : [
                "      containers:", "        - name: \(container)", "          volumeMounts:",
                "            - {name: \(volume), mountPath: \(home.directory)}",
            ]
    }

    private func template(of set: StatefulSet, _ need: (set: Int, home: ServerHome, volume: String)) -> [String] {
        let space = set.namespace == "default" ? "" : " -n \(set.namespace)"
        let mounts = mount(need.home, need.volume, of: set)
        return [
            "# claims can't be added to a StatefulSet that exists: delete it without its pods, and apply it with this",
            "kubectl delete statefulset \(set.name)\(space) --cascade=orphan",
            "spec:",
        ] + (mounts.isEmpty ? [] : ["  template:", "    spec:"] + mounts)
            + (need.home.volume.map { ["  # and without \($0) under template.spec.volumes"] } ?? [])
            + ["  volumeClaimTemplates:", "    - metadata: {name: \(need.volume)}"] + claimSpec.map { "      " + $0 }
    }

    /// A Deployment has no templates for claims: one is made by hand, for its one pod.
    private func claim(of set: StatefulSet, _ home: ServerHome, _ volume: String) -> [String] {
        [
            "apiVersion: v1", "kind: PersistentVolumeClaim",
            "metadata: {name: \(set.name), namespace: \(set.namespace)}",
        ] + claimSpec + [
            "---", "# in Deployment \(set.name); Recreate, because two pods must not open the same directory", "spec:",
            "  strategy: {type: Recreate, rollingUpdate: null}", "  template:", "    spec:",
        ] + mount(home, volume, of: set) + [
            "      volumes:", "        - name: \(volume)", "          persistentVolumeClaim: {claimName: \(set.name)}",
        ]
    }

    /// Claims begin empty: each server gets a new identity and must join the cluster again. A StatefulSet's controller
    /// tries to give pods that run the claims they lack, fails, and does not look at later ones (processReplica).
    private func joining(_ set: StatefulSet) -> [String] {
        let (port, shell) = (model.clientPort, ServerShell(model))
        let replace = set.controller == .deployment ? "apply its Deployment" : "delete it, from ordinal 0 up"
        return [
            "# on a running cluster, replace one pod at a time. For a master, first CLUSTER FAILOVER on its replica",
            "# then \(replace). It comes back with a new id: add it as a replica, wait for its sync, forget its old id",
            // Where the servers have a password, redis-cli has it in their container.
            shell.redis(
                0, "--cluster add-node ADDRESS-OF-THE-NEW-POD:\(port) ADDRESS-OF-ANOTHER:\(port) --cluster-slave"),
            shell.redis(0, "--cluster call ADDRESS-OF-ANOTHER:\(port) CLUSTER FORGET ID-OF-THE-OLD-ONE"),
        ]
    }
}
