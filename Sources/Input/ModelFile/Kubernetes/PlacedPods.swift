import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisText
import SavedText
import Settings
import SystemModel

/// The deployment with each pod's worker, and the health that the Pod objects and CLUSTER NODES show.
struct PlacedPods: ClusterStage {
    let cluster: ShapedCluster
    private(set) var deployment: KubernetesDeployment
    private(set) var servers = ServerRecords()
    private(set) var structure = ServerFactsReader.Structure()
    private(set) var notes: Notes
    private var podObjects: [String: Pod] = [:]
    private var nodeNames: Set<String> = []

    /// The workers, from Node objects or inferred.
    private var nodes: [KubernetesNode] { deployment.objects.nodes }

    init(_ unplaced: UnplacedPods) {
        cluster = unplaced.cluster
        deployment = unplaced.deployment
        notes = unplaced.notes
        structure.podAddresses = cluster.podAddresses
        structure.isHypothetical = file.isResized && (cluster.roles.source == .stated || directory.listing != nil)
        podObjects = manifests.objects.podsByName(in: deployment.roster.namespace)
        nodeNames = Set(nodes.map(\.name))
        placePods()
        resolveHealth(cluster.shape, cluster.listed)
    }

    /// Sets each pod's worker from environment.yaml or the Pod objects, and marks the pods that are down. If the files
    /// place no pod, the scheduler places them in each run.
    private mutating func placePods() {
        let roster = deployment.roster
        for pin in file.placement { check(pin, of: roster) }
        let pinned = file.placement.compactMap { pin in roster.number(ofPod: pin.pod).map { ($0, pin.node) } }
        let pins = Dictionary(pinned) { _, last in last }
        var nodes = roster.seats.indices.map { pins[$0] ?? nodeName(ofPod: $0, of: roster) }
        let added = placeAddedPods(&nodes)
        let placedCount = nodes.count { $0 != nil }
        guard placedCount > 0 else { return }
        let down = DownPods(manifests, roster, deployment.containers)
        let missing = nodes.indices.filter { nodes[$0] == nil && !down.pending.contains($0) }
        if !missing.isEmpty, file.isResized {
            return notes.assume(
                "placement", "the placement in the files is for a different cluster size; the scheduler places the pods"
            )
        }
        if let first = missing.first, let pin = file.placement.first {
            return log.error(
                at: pin.location, "a placement without \(roster.name(of: first))",
                "\(placedCount) of \(nodes.count) pods have a node, and the scheduler places all or none",
                instead: "write a node for each pod, or delete the placement")
        }
        deployment.placement = nodes
        markDownPods(down, nodes: nodes, pins: pins, added: added, missing: missing)
    }

    /// Records the pods that are down or not Ready. All pods are given by number.
    ///
    /// - Parameters:
    ///   - nodes: the worker of each pod.
    ///   - pins: the workers that environment.yaml assigns.
    ///   - added: the pods that a scale-up adds.
    ///   - missing: the pods that have no worker and are not Pending.
    private mutating func markDownPods(
        _ reported: DownPods, nodes: [String?], pins: [Int: String], added: Set<Int>, missing: [Int]
    ) {
        let roster = deployment.roster
        var down = reported
        let moved = moved(by: pins, roster)
        let unhealthy = (down.pods.map(\.number) + down.notReady).filter(moved.contains)
        if !unhealthy.isEmpty, file.placement.contains(where: { $0.location.file != nil }) {
            structure.uncertainties.append(
                .init(servers: unhealthy, clause: "kubernetes.placement moves pods that are not Ready"))
        }
        // The order matters: a moved pod can be marked as down again below, but one that a patch repairs can't.
        down.forget(moved)
        // Added pods have no Pod object yet, so they count with the worker chosen for them. The others stay in place:
        // rescheduling them could make a worker look safe although its loss is fatal today.
        let listed = nodes.indices.map { added.contains($0) ? nodes[$0] : listedNode(ofPod: $0, of: roster) }
        let isDump = listed.contains { $0 != nil } && !file.isResized
        down.add(isDump ? listed.indices.filter { listed[$0] == nil } : missing, why: "no Pod object with a node")
        for node in self.nodes where !node.ready {
            down.add(pins.filter { $0.value == node.name }.map(\.key), why: "\(node.name) is not Ready")
        }
        down.forget(Set(directory.outcomes.flatMap(\.repairedServers).compactMap(roster.number(ofPod:))))
        for pod in down.pods { servers[pod.number].report(.down, from: .manifest) }
        notes.findings += down.findings
        for finding in down.findings {
            notes.warn(at: location(of: roster.sets[0]), finding.object, finding.sentence, instead: finding.advice)
        }
        for pod in down.notReady { servers[pod].report(.cannotTakeOver(.outOfSync), from: .manifest) }
    }

    /// The pods that environment.yaml places on another worker than their Pod objects do. This is a what-if question,
    /// so their status is ignored. The placement may also be outdated, hence the warning.
    private mutating func moved(by pins: [Int: String], _ roster: PodRoster) -> Set<Int> {
        let moved = pins.filter { pod, pinnedNode in
            guard let actualNode = listedNode(ofPod: pod, of: roster) else { return false }
            return actualNode != pinnedNode
        }.keys.sorted()
        guard let pin = file.placement.first, let first = moved.first else { return [] }
        let actual = YAMLNode.shortened(listedNode(ofPod: first, of: roster) ?? "")
        notes.warn(
            at: pin.location,
            "the Pod objects show a different placement: \(roster.name(of: first)) is on \(actual)"
                + (moved.count > 1 ? ", and \(moved.count - 1) more differ" : ""),
            "the results are for kubernetes.placement, not for the cluster's current placement",
            instead: "delete kubernetes.placement, unless you want to try that placement")
        return Set(moved)
    }

    /// Marks pods as unhealthy according to CLUSTER NODES.
    private mutating func resolveHealth(_ shape: ClusterShape, _ listed: ListedPods?) {
        guard let listing = listed?.listing ?? directory.listing, !file.isResized else { return }
        structure.listing = listing
        if let listed {
            listed.describe(deployment.roster, in: &servers)
            structure.listed = listed.lines(of: deployment.roster)
        }
        // Slots that are down now must be reported, even if their master's pod is unknown.
        let unresponsive = hasStaleAddresses ? listing.unreachableMasters : listing.silentMasters
        let mastersMarkedDown = (0..<shape.masters).count { servers[$0].health == Fact(.down, .server) }
        guard mastersMarkedDown == 0 else { return }
        for master in unresponsive { servers[min(master, shape.masters - 1)].report(.down, from: .server) }
    }

    private func check(_ pin: EnvironmentFile.Pin, of roster: PodRoster) {
        let isOfSet = roster.sets.contains { $0.ordinal(ofPod: pin.pod) != nil }
        if !isOfSet || roster.number(ofPod: pin.pod) == nil && !file.isResized {
            log.error(
                at: pin.location, "\(YAMLNode.shortened(pin.pod)) is not a pod of \(roster.sets.displayName)",
                "only \(roster.sets.count == 1 ? "its" : "their") pods are placed",
                instead: "write \(roster.name(of: 0)) to \(roster.name(of: roster.count - 1))")
        }
        if !isNode(pin.node) {
            log.error(
                at: pin.location, "\(YAMLNode.shortened(pin.node)) is not a node",
                "the manifests have no Node of that name",
                instead: "write one of " + nodes.map(\.name).joined(separator: ", "))
        }
    }

    /// The worker of a pod according to its Pod object. An unknown worker is an error.
    private func nodeName(ofPod number: Int, of roster: PodRoster) -> String? {
        let name = roster.name(of: number)
        guard let node = listedNode(ofPod: number, of: roster) else { return nil }
        if !isNode(node) {
            log.error(
                at: manifests.source("Pod", roster.namespace, name)?.node.location ?? location(of: roster.sets[0]),
                "pod \(name) is on \(YAMLNode.shortened(node))", "the manifests have no Node of that name",
                instead: "add the Node, or pin the pods to others under kubernetes.placement in environment.yaml")
        }
        return node
    }

    private func listedNode(ofPod number: Int, of roster: PodRoster) -> String? {
        let name = roster.name(of: number)
        let pod = podObjects[name]
        return pod?.nodeName.flatMap { $0.isEmpty ? nil : $0 }
    }

    private func isNode(_ name: String) -> Bool { nodeNames.contains(name) }

    /// Gives each added pod the scheduler's first choice, and returns the numbers of those that fit somewhere.
    /// Also adds a finding for each StatefulSet that is scaled up or down.
    private mutating func placeAddedPods(_ nodes: inout [String?]) -> Set<Int> {
        var added: Set<Int> = []
        for (index, set) in deployment.roster.sets.enumerated() {
            guard let scaling = directory.overlay.replacement(ofWorkload: set.name, in: set.namespace)?.scaling else {
                continue
            }
            notes.findings.append(
                scaling.to > scaling.from ? scaledUp(set, scaling.from) : scaledDown(set, scaling.from))
            guard nodes.contains(where: { $0 != nil }), scaling.from >= 0, scaling.from < set.replicas else { continue }
            let study = deployment.placementStudy
            for ordinal in scaling.from..<set.replicas {
                let pod = deployment.roster.number(set: index, ordinal: ordinal)
                guard nodes[pod] == nil else { continue }
                let others = nodes.map { $0.map(Placement.node) ?? .notCreated }
                nodes[pod] = study.recreate(pod: pod, given: others).tied.first
                guard let node = nodes[pod] else { continue }
                added.insert(pod)
                notes.assume("placement", "the new pod \(set.podName(ordinal: ordinal)) runs on \(node)")
            }
        }
        return added
    }

    private func scaledUp(_ set: StatefulSet, _ before: Int) -> Finding {
        Finding(
            .scaledUp, .note, [set].reference,
            "it grows from \(before) to \(set.replicas) pods: a new server holds no slots and follows no master until "
                + "it is added to the cluster",
            advice: "run redis-cli --cluster add-node for each, unless a Job or an operator does")
    }

    private func scaledDown(_ set: StatefulSet, _ before: Int) -> Finding {
        Finding(
            .scaledDown, .warning, [set].reference,
            "it shrinks from \(before) to \(set.replicas) pods: the deleted servers stay in CLUSTER NODES as failed, "
                + "and the slots of a master among them may be left without an owner",
            advice: "move their slots and roles first, with the plan of rehearse diff --patch")
    }
}
