import Kubernetes
import PodAnalysis
import RedisCluster
import RedisText
import SystemModel

/// Matches the lines of CLUSTER NODES (the listing) with pods.
///
/// A member is a server of the listing, given by its index in `listing.members`. A seat identifies a pod by its
/// StatefulSet and ordinal.
///
/// The initialiser does the matching. If the result `fits`, `ShapeReader` derives the pods' roles from `creation`. The
/// methods that take a `PodRoster` then reorder the listing's data by pod number.
struct ListedPods {
    let listing: ClusterListing
    /// For each member, the text that identifies its pod: a pod name, a host name or an address.
    private(set) var names: [String]
    /// Members that run in none of the pods.
    private(set) var unmatched: [Int]
    private let pods: PodNames
    private let podsWithoutMember: Int

    /// The same as `names`, for the lines of CLUSTER NODES that don't count as members.
    private let leftOut: [String]
    /// Some members were given a pod arbitrarily.
    private(set) var isArbitrary = false

    /// - Parameters:
    ///   - addresses: the addresses of each pod, by name.
    ///   - reports: a report that names both a pod and a node ID matches the two, regardless of addresses.
    init(
        _ listing: ClusterListing, _ sets: [StatefulSet], pods podObjects: [Pod], addresses: [String: [String]],
        reports: [ServerReport]
    ) {
        let pods = PodNames(sets, pods: podObjects)
        // Pods on the host's network share an address.
        var podsByAddress: [String: Set<String>] = [:]
        for (pod, ips) in addresses where !pods.seats(in: pod).isEmpty {
            for ip in ips { podsByAddress[ip, default: []].insert(pod) }
        }
        /// The pod's name if a report or a unique address gives it; otherwise the listed host name or address.
        func identity(_ node: ClusterView.Node) -> String {
            if let pod = reports.first(where: { $0.id == node.id })?.pod { return pod }
            // A server's own line may have an old address, so its host name alone decides.
            if node.flags.has(.myself), let host = node.address.hostname, !pods.seats(in: host).isEmpty { return host }
            let listedIdentity = ClusterListing.identity(of: node)
            guard pods.seats(in: node.address.hostname ?? "").isEmpty,
                let podsAtAddress = podsByAddress[IPAddress.canonical(node.address.ip)], podsAtAddress.count == 1
            else { return listedIdentity }
            return podsAtAddress.first ?? listedIdentity
        }
        var names = listing.members.map(identity)
        leftOut = listing.leftOut.map(identity)
        var unmatched = names.indices.filter { pods.seats(in: names[$0]).isEmpty }
        let matchedSeats = (names + leftOut).flatMap(pods.seats(in:))
        var freeSeats = pods.seats.filter { !matchedSeats.contains($0) }
        // The server that printed the listing keeps its old address after a restart. It was running, so its pod has
        // an address, unlike the pods that are pending or that a change adds.
        let runningFreeSeats = freeSeats.filter { addresses[sets[$0.set].podName(ordinal: $0.ordinal)] != nil }
        if runningFreeSeats.count == 1,
            let observer = unmatched.first(where: { listing.members[$0].flags.has(.myself) })
        {
            let seat = runningFreeSeats[0]
            names[observer] = sets[seat.set].podName(ordinal: seat.ordinal)
            unmatched.removeAll { $0 == observer }
            freeSeats.removeAll { $0 == seat }
        }
        podsWithoutMember = freeSeats.count
        // If one node and one pod are unmatched, that pod has changed its address. This excludes a failed master, whose
        // pod may have come back with a new identity.
        if unmatched.count == 1, freeSeats.count == 1, !listing.silentMasters.contains(unmatched[0]) {
            names[unmatched[0]] = sets[freeSeats[0].set].podName(ordinal: freeSeats[0].ordinal)
            unmatched = []
        }
        self.listing = listing
        self.pods = pods
        self.names = names
        self.unmatched = unmatched
    }

    /// Gives each member without a pod of its own one of the remaining pods. Nil unless there are as many pods as
    /// members.
    func completedArbitrarily(_ sets: [StatefulSet]) -> ListedPods? {
        guard names.count == pods.seats.count else { return nil }
        var freeSeats = pods.seats
        var seatOfMember: [PodRoster.Seat?] = []
        for name in names {
            let freeIndex = pods.seats(in: name).first.flatMap { freeSeats.firstIndex(of: $0) }
            seatOfMember.append(freeIndex.map { freeSeats.remove(at: $0) })
        }
        var completed = self
        completed.names = seatOfMember.map { matchedSeat in
            let seat = matchedSeat ?? freeSeats.removeFirst()
            return sets[seat.set].podName(ordinal: seat.ordinal)
        }
        completed.unmatched = []
        completed.isArbitrary = true
        return completed
    }

    /// A member that owns slots and certainly runs in none of the pods, so that results would omit its slots. Nil if
    /// there is no such member, or if no member matches a pod at all.
    var ownerWithoutPod: Int? {
        guard unmatched.count < names.count else { return nil }
        return unmatched.first { ownsSlots($0) && (podsWithoutMember == 0 || listing.silentMasters.contains($0)) }
    }

    /// Whether the listed roles can be used. A single replica outside the pods is ignored.
    var fits: Bool {
        let seats = names.compactMap { pods.seats(in: $0).first }
        let areDistinct = Set(seats.map { [$0.set, $0.ordinal] }).count == seats.count
        return areDistinct && unmatched.count < 2 && !unmatched.contains(where: ownsSlots)
    }

    /// The commands that would have created this cluster, without its empty masters.
    var creation: ClusterCreation {
        let shape = listing.shape
        let masters = (0..<shape.masters).filter { !isEmptyMaster($0) }.map { names[$0] }
        let replicas = names.indices.dropFirst(shape.masters).map { index in
            let master = names[shape.master(of: index) ?? 0]
            return ClusterCreation.Step.add(server: names[index], existing: master, isReplica: true, master: master)
        }
        return ClusterCreation(
            observed: [.create(hosts: masters, replicas: 0)] + replicas, location: listing.location,
            source: "CLUSTER NODES")
    }

    /// IDs, epochs and slots by pod. Nil if the pods' masters differ from those in the listing.
    func initialState(_ roster: PodRoster, _ shape: ClusterShape) -> InitialClusterState? {
        let members = memberOfEachPod(of: roster)
        let masters = (0..<listing.shape.masters).filter { !isEmptyMaster($0) }
        guard members.prefix(shape.masters).elementsEqual(masters, by: { $0 == $1 }) else { return nil }
        var initialState = listing.initialState
        initialState.slots = initialState.slots.map { slots in masters.map { slots[$0] } }
        initialState.configEpochs = initialState.configEpochs.map { epochs in masters.map { epochs[$0] } }
        initialState.nodeIDs = members.contains(nil) ? nil : members.compactMap { $0.map { listing.members[$0].id } }
        initialState.endpoints = initialState.endpoints.map { endpointOfMember in
            members.map { member in
                guard let member else { return .init(ip: "", port: 0) }
                return endpointOfMember[member]
            }
        }
        return initialState
    }

    /// Adds the listing's information about each pod to its record.
    func describe(_ roster: PodRoster, in servers: inout ServerRecords) {
        let leftOutSeats = leftOut.flatMap(pods.seats(in:))
        for (pod, member) in memberOfEachPod(of: roster).enumerated() {
            guard let member else {
                let replicaProblem: ReplicaProblem = leftOutSeats.contains(roster.seats[pod]) ? .outOfSync : .notAdded
                servers[pod].report(.cannotTakeOver(replicaProblem), from: .server)
                continue
            }
            if isEmptyMaster(member) { servers[pod].report(.cannotTakeOver(.emptyMaster), from: .server) }
            listing.describe(member, in: &servers[pod])
        }
    }

    /// The CLUSTER NODES line of each listed pod, by pod number.
    func lines(of roster: PodRoster) -> [Int: ClusterView.Node] {
        let listed = memberOfEachPod(of: roster).enumerated().compactMap { pod, member in
            member.map { (pod, listing.members[$0]) }
        }
        return Dictionary(uniqueKeysWithValues: listed)
    }

    /// The member in each pod, by pod number; nil for an unlisted pod. If several members match a pod, the first wins.
    private func memberOfEachPod(of roster: PodRoster) -> [Int?] {
        var members = [Int?](repeating: nil, count: roster.count)
        for member in names.indices.reversed() {
            guard let seat = pods.seats(in: names[member]).first else { continue }
            members[roster.number(set: seat.set, ordinal: seat.ordinal)] = member
        }
        return members
    }

    private func ownsSlots(_ member: Int) -> Bool {
        member < listing.shape.masters && !listing.members[member].slots.isEmpty
    }

    /// Whether the member joined with CLUSTER MEET but was never assigned a master.
    private func isEmptyMaster(_ member: Int) -> Bool {
        member < listing.shape.masters && !ownsSlots(member) && !listing.shape.hasReplicas(member)
    }
}
