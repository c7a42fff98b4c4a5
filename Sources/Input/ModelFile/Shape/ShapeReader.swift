import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisText
import SavedText
import Settings
import SystemModel

/// Reads the cluster's size, masters and replication from, in order of priority: environment.yaml with `--set`, CLUSTER
/// NODES, labels and names, the commands in the manifests, and redis-cli's defaults.
///
/// The shape is the number of masters and the pairing, which is the master of each replica. The roster numbers the
/// pods, with the masters first. `SetLayout` derives both from labels and names, and `CreatedCluster` from commands.
/// CLUSTER NODES is converted to such commands.
///
/// Call `read` once. It also sets `creation`, `roles`, `listed` and `staleAddresses`.
struct ShapeReader {
    private let file: EnvironmentFile
    private let directory: ModelDirectory
    /// The commands that create the cluster: found in the manifests, or reconstructed from CLUSTER NODES.
    private(set) var creation: ClusterCreation?
    /// The Pod objects of the manifests.
    private let pods: [Pod]
    /// The addresses of each pod, by name.
    private let addresses: [String: [String]]
    /// The location of the first StatefulSet.
    private let location: InputLocation
    private let log: DiagnosticLog
    private var notes = Notes()
    /// The source of the roles.
    private(set) var roles = RoleKnowledge(.assumed)
    /// CLUSTER NODES, if it lists these pods.
    private(set) var listed: ListedPods?
    /// The servers look for each other at addresses that their pods no longer have.
    private(set) var staleAddresses: StaleAddresses?
    var hasStaleAddresses: Bool { staleAddresses != nil }

    init(
        _ file: EnvironmentFile, _ directory: ModelDirectory, pods: [Pod], addresses: [String: [String]],
        location: InputLocation,
        log: DiagnosticLog
    ) {
        self.addresses = addresses
        self.file = file
        self.directory = directory
        creation =
            ClusterCreation.find(in: directory.manifests)
            ?? location.file.flatMap { directory.files[$0] }.flatMap(ClusterCreation.find(inCommentsOf:))
        self.pods = pods
        self.location = location
        self.log = log
    }

    /// Numbers the pods and assigns their roles. A size from `--set cluster.…` scales the StatefulSets, whereas a size
    /// in the files must agree with them. Returns nil, with an error logged, if the size is unusable.
    mutating func read(_ sets: [StatefulSet], _ notes: inout Notes) -> (roster: PodRoster, shape: ClusterShape)? {
        defer { notes += self.notes }
        matchClusterNodes(sets)
        let podCount = sets.reduce(0) { $0 + $1.replicas }
        guard podCount > 0 || file.masters != nil else {
            log.error(
                at: location, "\(subjectWithHave(sets)) no replicas", "nothing runs", instead: "write replicas: 6")
            return nil
        }
        var layout = SetLayout(sets, pods: pods, stated: numberInEnvironment("masters"))
        let created = createdCluster(sets, layout)
        roles = file.isResized ? resizedRoles(podCount) : roleKnowledge(layout, created)
        let shapeInFiles = writtenShape(podCount, layout, created)
        let requested = ClusterShape(
            masters: file.masters?.value ?? shapeInFiles.masters,
            replicasPerMaster: file.replicasPerMaster?.value ?? shapeInFiles.replicasPerMaster)
        if let created, requested.masters == shapeInFiles.masters,
            requested.replicasPerMaster == shapeInFiles.replicasPerMaster
        {
            return adopt(created, sets, podCount)
        }
        if file.masters == nil || file.replicasPerMaster == nil {
            assumeShape(layout.paired(includingAllPods(shapeInFiles, layout)), podCount, layout, sets)
        }
        let sizeLocation = [file.masters, file.replicasPerMaster].compactMap { $0?.location }.first ?? location
        guard ModelLimits.admit(requested, at: sizeLocation, log) else { return nil }
        var sets = sets
        if file.isResized {
            guard let scaled = SetLayout.scaled(sets, to: requested) else {
                log.error(
                    at: sizeLocation, "\(requested.displayName) in \(sets.count) StatefulSets",
                    "it is unclear which of them to scale",
                    instead: "change them in kubernetes/")
                return nil
            }
            sets = scaled
            layout = SetLayout(sets, pods: [], stated: requested.masters)
        }
        let shape = layout.paired(includingAllPods(requested, layout))
        let expectedPods = file.replicasPerMaster == nil ? shape.nodes : requested.nodes
        guard expectedPods == layout.order.count else {
            log.error(
                at: sizeLocation, requested.displayName,
                "that is \(requested.nodes) pods, and \(subjectWithHave(sets)) \(podCount)",
                instead: adviceOnMismatch(with: sets))
            return nil
        }
        let roster = PodRoster(sets, order: layout.order)
        return paired(shape, layout, roster).map { (roster, $0) }
    }

    /// If new manifests scale the pods, the numbers in environment.yaml are right for today's cluster.
    private func adviceOnMismatch(with sets: [StatefulSet]) -> String {
        let isScaled: Bool = sets.contains { set in
            directory.overlay.replacement(ofWorkload: set.name, in: set.namespace)?.scaling != nil
        }
        guard isScaled else { return "write numbers that fit: masters × (1 + replicasPerMaster) = replicas" }
        return "to simulate the scaling, pass a dump and CLUSTER NODES in place of this model; to compare sizes, "
            + "run rehearse what-if with shards=N or replicas=N"
    }

    /// How well the roles are known, for a cluster that `--set` has not resized.
    private func roleKnowledge(_ layout: SetLayout, _ created: CreatedCluster?) -> RoleKnowledge {
        if directory.listing != nil {
            // The listing fits neither the pods nor environment.yaml, or the two name different pairs.
            guard let listed, let created else { return RoleKnowledge(.assumed) }
            let isContradicted = file.follows.map { $0.masters != created.shape.pairing } ?? false
            return listed.isArbitrary || isContradicted
                ? RoleKnowledge(.assumed, knowsReplicas: true) : listed.listing.roles
        }
        if file.follows != nil || file.created != nil { return RoleKnowledge(.stated) }
        if layout.hasCurrentRoles { return RoleKnowledge(.observed) }
        let knowsReplicaCount =
            layout.basis != .none || created != nil || file.masters != nil || file.replicasPerMaster != nil
        return RoleKnowledge(.assumed, knowsShards: layout.knowsShards, knowsReplicas: knowsReplicaCount)
    }

    /// How well the roles are known after `--set` gives a size. Another size describes a new cluster, whose roles count
    /// as stated. A size that fits the existing pods does not say which of them are the masters.
    private func resizedRoles(_ podCount: Int) -> RoleKnowledge {
        let replicas = file.replicasPerMaster?.value ?? impliedReplicas(podCount)
        let fitsPods =
            file.masters.map { $0.value * (1 + replicas) == podCount } ?? (replicas == impliedReplicas(podCount))
        return fitsPods && directory.listing == nil
            ? RoleKnowledge(.assumed, knowsReplicas: true) : RoleKnowledge(.stated)
    }

    /// CLUSTER NODES overrides commands and labels, if it lists these pods or as many servers.
    /// It then replaces `creation`, so this must run before `createdCluster`.
    private mutating func matchClusterNodes(_ sets: [StatefulSet]) {
        guard let listing = directory.listing else { return }
        func match(_ listing: ClusterListing) -> ListedPods {
            ListedPods(listing, sets, pods: pods, addresses: addresses, reports: directory.reports)
        }
        let matched = match(listing)
        staleAddresses = StaleAddresses(listing, sets, addresses: addresses)
        if matched.fits, CreatedCluster(matched.creation, PodNames(sets, pods: pods))?.isByName == true {
            return adopt(matched)
        }
        // The addresses don't match. If there are as many servers as pods, assign them to the pods in any order.
        let arbitraryMatch = match(listing.asInventory).completedArbitrarily(sets) ?? matched.completedArbitrarily(sets)
        if arbitraryMatch == nil, !hasStaleAddresses, !directory.context.allowsLostMasters,
            let owner = matched.ownerWithoutPod
        {
            return log.error(
                at: listing.location, "\(listing.displayName(owner)) owns slots, and no pod has its address",
                "results for these pods would leave out its slots",
                instead: listing.silentMasters.contains(owner)
                    ? "it has failed, so these slots are down now: give them a master, then save the dump and CLUSTER "
                        + "NODES again"
                    : "dump the pods of all servers, or pass only CLUSTER NODES")
        }
        if let arbitraryMatch { adopt(arbitraryMatch) }
        guard !hasStaleAddresses else { return }
        let matchedCount = matched.names.count - matched.unmatched.count
        notes.warn(
            at: listing.location,
            "CLUSTER NODES lists \(matchedCount == 0 ? "none" : "only \(matchedCount)") of the pods",
            arbitraryMatch == nil
                ? "it also has a different number of servers, so the roles and the number of replicas are unknown"
                : "its masters, replicas and flags are used, but servers can't be matched to pods",
            instead: pods.isEmpty
                ? "also pass the output of kubectl get pods -o wide, which has the pods' addresses"
                : "save the dump and CLUSTER NODES at the same time, and include pods in kubectl get")
    }

    private mutating func adopt(_ matched: ListedPods) {
        creation = matched.creation
        listed = matched
        notes += matched.listing.notes
    }

    /// "StatefulSet redis has", "StatefulSets a, b have".
    private func subjectWithHave(_ sets: [StatefulSet]) -> String {
        "\(sets.displayName) \(sets.count == 1 ? "has" : "have")"
    }

    /// A number from environment.yaml's cluster section, before `--set` is applied. It may not have been validated.
    private func numberInEnvironment(_ key: String) -> Int? {
        let number = directory.environment?["spec"]?["cluster"]?[key]?.text.flatMap { Int($0) }
        return number.flatMap { (0...1000).contains($0) ? $0 : nil }
    }

    /// The cluster that `creation` results in. Nil if environment.yaml gives another size, or if role labels and names
    /// disagree, since they are newer than the commands. Labels and names never override CLUSTER NODES.
    private func createdCluster(_ sets: [StatefulSet], _ layout: SetLayout) -> CreatedCluster? {
        guard let creation, let created = CreatedCluster(creation, PodNames(sets, pods: pods)) else { return nil }
        switch layout.basis {
        case _ where creation.isObserved: break
        case .roles:
            // The command's pairing is used if its masters are the pods that are labelled as masters.
            let masters = created.order.prefix(created.shape.masters)
            let labelledMasters = layout.order.prefix(layout.masters)
            guard masters.count == labelledMasters.count, created.isByName, created.isSingleCommand,
                labelledMasters.allSatisfy(masters.contains)
            else { return nil }
        case .shards where !created.isByName: return nil
        case .shards, .none: break
        }
        if let masters = numberInEnvironment("masters"), masters != created.shape.masters { return nil }
        if let replicas = numberInEnvironment("replicasPerMaster"), replicas != created.shape.replicasPerMaster {
            return nil
        }
        return created
    }

    /// The shape according to the files alone, without `--set`. It has the real pairing only if `created` is given.
    private func writtenShape(_ podCount: Int, _ layout: SetLayout, _ created: CreatedCluster?) -> ClusterShape {
        if let created { return created.shape }
        let perMaster: Int
        if let stated = numberInEnvironment("replicasPerMaster") {
            perMaster = stated
        } else if layout.masters > 0 {
            perMaster = layout.pairing.count / layout.masters
        } else if let masters = numberInEnvironment("masters") {
            perMaster = masters > 0 ? max(0, podCount / masters - 1) : 0
        } else {
            perMaster = impliedReplicas(podCount)
        }
        let masters = layout.masters > 0 ? layout.masters : max(1, podCount / (1 + max(0, perMaster)))
        return ClusterShape(masters: numberInEnvironment("masters") ?? masters, replicasPerMaster: perMaster)
    }

    /// The shape with all pods. If the number of replicas is not given, every pod that is not a master is one.
    private func includingAllPods(_ shape: ClusterShape, _ layout: SetLayout) -> ClusterShape {
        let leftoverPods = layout.order.count - shape.nodes
        guard layout.basis == .none, file.replicasPerMaster == nil, leftoverPods > 0 else { return shape }
        return ClusterShape(masters: shape.masters, servers: layout.order.count)
    }

    /// The replicas per master that the pod count alone suggests: 2 for an odd multiple of three from 9 on, 0 for an
    /// odd count up to 5, and otherwise 1.
    private func impliedReplicas(_ podCount: Int) -> Int {
        let isEven = podCount % 2 == 0
        if podCount % 3 == 0, !isEven, podCount >= 9 { return 2 }
        return isEven || podCount > 6 ? 1 : 0
    }

    private mutating func assume(_ text: String, at location: InputLocation? = nil) {
        notes.assume("cluster", text, at: location)
    }

    private mutating func assumeShape(
        _ shape: ClusterShape, _ podCount: Int, _ layout: SetLayout, _ sets: [StatefulSet]
    ) {
        // One pod can only be a master.
        guard podCount > 1 else { return }
        let summary = "\(podCount) pods are \(shape.displayName)"
        switch layout.basis {
        case .roles(let phrase): return assume("\(summary), judging by \(phrase)")
        case .shards:
            assume("\(summary): each of the \(sets.count) StatefulSets is a shard, and its first pod is the master")
            if sets.allSatisfy({ $0.name.contains("shard") }) { return }
        case .none:
            assume(summary)
            // Six pods are almost always three masters with a replica each, so that needs no warning.
            if podCount == 6, shape.masters == 3, creation == nil { return }
        }
        notes.warn(
            at: location, "\(podCount) pods are assumed to be \(shape.displayName)",
            "the files don't specify this",
            instead: "write cluster: {masters: \(shape.masters), replicasPerMaster: \(shape.replicasPerMaster)} "
                + "under spec in environment.yaml, with the real numbers")
    }

    // MARK: Pairing

    /// Uses the roles of the creation commands, unless `cluster.follows` in environment.yaml gives other pairs.
    private mutating func adopt(
        _ created: CreatedCluster, _ sets: [StatefulSet], _ podCount: Int
    ) -> (roster: PodRoster, shape: ClusterShape)? {
        guard let creation, ModelLimits.admit(created.shape, at: creation.location, log) else { return nil }
        let roster = PodRoster(sets, order: created.order)
        let isStated = file.masters != nil && file.replicasPerMaster != nil
        if !isStated {
            let unused = creation.isUnused ? ", which nothing in the manifests runs" : ""
            assume(
                "\(podCount) pods are \(created.shape.displayName), according to \(creation.source)\(unused)",
                at: creation.location)
        }
        let isReordered = zip(created.order, created.order.dropFirst()).contains { seat, next in
            seat.ordinal > next.ordinal
        }
        if sets.count == 1, isReordered {
            let names = roster.names.enumerated().map { "\($0.offset) \($0.element)" }
            assume("pods by number: \(names.joined(separator: ", "))")
        }
        warn(of: created, creation, roster)
        if file.follows != nil {
            let stated = file.paired(created.shape, log)
            if let stated, listed != nil, stated.pairing != created.shape.pairing {
                notes.warn(
                    at: creation.location,
                    "CLUSTER NODES pairs replicas and masters differently from cluster.follows in environment.yaml",
                    "the simulation uses the pairs in environment.yaml, and treats the roles as unknown",
                    instead: "delete cluster.follows")
            }
            return stated.map { (roster, $0) }
        }
        reportPairs(
            created.shape, roster,
            created.isSingleCommand ? "as redis-cli --cluster create does" : "according to \(creation.source)")
        return (roster, created.shape)
    }

    /// Warns about what the commands leave unspecified or probably get wrong.
    private mutating func warn(of created: CreatedCluster, _ creation: ClusterCreation, _ roster: PodRoster) {
        let unmatched = created.unmatched.compactMap { seat in
            roster.seats.firstIndex(of: seat).map(roster.name(of:))
        }
        if !unmatched.isEmpty, listed == nil {
            notes.warn(
                at: creation.location, "nothing adds \(unmatched.joined(separator: ", ")) to the cluster",
                "they are assumed to be replicas of the masters with the fewest replicas",
                instead:
                    "write masters and follows under spec.cluster in environment.yaml to match CLUSTER NODES")
        }
        let shape = created.shape
        if shape.masters < 3, created.isSingleCommand {
            notes.warn(
                at: creation.location, "a cluster of \(shape.displayName)",
                "redis-cli needs at least 3 masters to create a cluster",
                instead: "use fewer replicas per master, or add pods")
        }
        let mastersWithoutReplica = (0..<shape.masters).filter { !shape.hasReplicas($0) }
        if !mastersWithoutReplica.isEmpty, mastersWithoutReplica.count < shape.masters {
            notes.advise(
                at: creation.location,
                "\(mastersWithoutReplica.map(roster.name).joined(separator: ", ")) without a replica",
                "if such a master fails, its slots are down until it returns",
                instead: "give each master a replica with --cluster-master-id")
        }
    }

    private mutating func reportPairs(_ shape: ClusterShape, _ roster: PodRoster, _ explanation: String) {
        guard shape.nodes > shape.masters else { return }
        let maxPairsShown = 6
        let pairs = (shape.masters..<shape.nodes).prefix(maxPairsShown).map { replica in
            "\(roster.name(of: replica)) follows \(roster.name(of: shape.master(of: replica) ?? 0))"
        }
        assume(
            "replicas follow masters \(explanation): \(pairs.joined(separator: ", "))"
                + "\(shape.nodes - shape.masters > maxPairsShown ? ", ..." : ""); "
                + "if CLUSTER NODES says otherwise, write "
                + "follows: \(shape.pairing.prefix(12)) under cluster, with each replica's master")
    }

    /// Pairs replicas with masters if the manifests don't specify it.
    private mutating func paired(_ shape: ClusterShape, _ layout: SetLayout, _ roster: PodRoster) -> ClusterShape? {
        if file.follows != nil { return file.paired(shape, log) }
        let isStated = layout.basis != .none || (file.masters != nil && file.replicasPerMaster != nil)
        let isUneven = shape.nodes != shape.masters * (1 + shape.replicasPerMaster)
        let paired = isStated || isUneven ? shape : shape.asCreatedByRedisCLI
        reportPairs(paired, roster, isStated ? "in turn" : "as redis-cli --cluster create does")
        return paired
    }
}
