import ContainerScripts
import Kubernetes
import PodAnalysis
import RedisText
import Settings
import SystemModel

/// The roles that result from the commands that create a cluster: `redis-cli --cluster create`, `add-node` and
/// CLUSTER REPLICATE. A seat identifies a pod by its StatefulSet and ordinal.
struct CreatedCluster {
    /// Pods that no command names.
    let unmatched: [PodRoster.Seat]
    /// All pods were identified by name.
    private(set) var isByName = false
    /// A single command created the whole cluster.
    private(set) var isSingleCommand = true

    /// The pods in order, masters first.
    let order: [PodRoster.Seat]
    let shape: ClusterShape

    /// Nil if the commands are about other servers, or don't show the roles.
    init?(_ creation: ClusterCreation, _ names: PodNames) {
        var members = Members()
        // If several clusters are created, use the one that names the pods.
        let creations = creation.steps.compactMap { step -> (seats: [PodRoster.Seat], areNamed: Bool, replicas: Int)? in
            guard case .create(let hosts, let replicas) = step else { return nil }
            return names.seats(of: hosts).map { ($0.seats, $0.areNamed, replicas) }
        }
        if let first = creations.first(where: \.areNamed) ?? creations.first {
            isByName = first.areNamed
            let shape = ClusterShape(servers: first.seats.count, replicas: first.replicas)
            for (index, seat) in first.seats.enumerated() { members.add(seat, following: shape.master(of: index)) }
        } else if !creation.steps.contains(where: \.isCreation) {
            guard let existing = Members(before: creation, names) else { return nil }
            members = existing
        }
        let created: Members = creations.isEmpty ? Members() : members
        for step in creation.steps {
            switch step {
            case .create: continue
            case .add(let server, let existing, let isReplica, let id):
                // If the address does not identify a pod, assume the next pod that has not joined.
                let namesNoPod = !ShellText.isKnown(server) || IPAddress.isNumeric(server)
                let nextUnjoined = namesNoPod ? names.seats.first { members[$0] == nil } : nil
                guard let seat = names.seats(in: server).first ?? nextUnjoined, members[seat] == nil else { continue }
                isSingleCommand = false
                let namedMaster = id.flatMap(names.seat(ofID:)).flatMap { members[$0] }
                let contacted = names.seats(in: existing).first.flatMap { members[$0] }
                if isReplica {
                    members.add(seat, following: namedMaster ?? members.masterWithFewestReplicas(from: contacted))
                } else {
                    members.add(seat, following: nil)
                }
            case .replicate(let server, let id, let isCertain):
                if members.isEmpty { for seat in names.seats { members.add(seat, following: nil) } }
                guard let seat = names.seats(in: server).first else { continue }
                let master: Int? = names.seat(ofID: id).flatMap { members[$0] }
                if members.replicate(seat, master, isCertain: isCertain, created: created) { isSingleCommand = false }
            }
        }
        // CLUSTER REPLICATE alone shows no roles if its pods are known only at run time.
        let hasUnderstoodStep: Bool = !creations.isEmpty || !isSingleCommand
        let replicates: Bool = creation.steps.contains { if case .replicate = $0 { true } else { false } }
        guard !members.isEmpty, hasUnderstoodStep || !replicates else { return nil }
        unmatched = names.seats.filter { members[$0] == nil }
        for seat in unmatched { members.add(seat, following: members.masterWithFewestReplicas(from: nil)) }
        (order, shape) = members.result
        // Without a creation, commands for pods that join later would seem to put all pods into one or two shards.
        let hasOptionalStep = creation.steps.contains { if case .replicate(_, _, false) = $0 { true } else { false } }
        if creations.isEmpty, hasOptionalStep, shape.masters < 3 { return nil }
    }
}

/// The servers of a cluster that is being created.
private struct Members {
    private var seats: [PodRoster.Seat] = []
    /// The master of each server, by index; nil for a master.
    private var masters: [Int?] = []
    private var replicaCounts: [Int] = []
    /// The index of each server, by the `key` of its seat.
    private var indices: [Int: Int] = [:]

    var isEmpty: Bool { seats.isEmpty }

    private static func key(_ seat: PodRoster.Seat) -> Int { seat.set << 32 | seat.ordinal }

    /// The index of a pod's server; nil if it is not in the cluster.
    subscript(seat: PodRoster.Seat) -> Int? { indices[Self.key(seat)] }

    /// - Parameter master: a server that has already joined or is about to join.
    mutating func add(_ seat: PodRoster.Seat, following master: Int?) {
        indices[Self.key(seat)] = seats.count
        seats.append(seat)
        masters.append(nil)
        replicaCounts.append(0)
        if let master { attach(seats.count - 1, to: master) }
    }

    /// A replica can't have replicas, and a master with replicas can't become one.
    mutating func attach(_ replica: Int, to master: Int) {
        guard replica != master, masters[master] == nil, replicaCounts[replica] == 0 else { return }
        if let before = masters[replica] { replicaCounts[before] -= 1 }
        masters[replica] = master
        replicaCounts[master] += 1
    }

    /// Applies CLUSTER REPLICATE; false if it changes nothing in a new cluster.
    ///
    /// - Parameters:
    ///   - master: nil if the script chooses it at run time.
    ///   - created: the cluster as `--cluster create` has left it.
    mutating func replicate(_ seat: PodRoster.Seat, _ master: Int?, isCertain: Bool, created: Members) -> Bool {
        // A master with slots refuses the command.
        if let index = created[seat], created.masters[index] == nil || !isCertain || master == nil { return false }
        let createdMasters: [Int] = created.masters.indices.filter { created.masters[$0] == nil }
        guard let master = master ?? createdMasters.min(by: { replicaCounts[$0] < replicaCounts[$1] }) else {
            return false
        }
        if let replica = self[seat] {
            // A script that runs in each pod, or again, has the same command several times.
            if masters[replica] != nil, !isCertain { return false }
            attach(replica, to: master)
        } else {
            guard !created.isEmpty, masters[master] == nil else { return false }
            add(seat, following: master)
        }
        return true
    }

    /// The first master with the fewest replicas, starting with the server that was queried
    /// (clusterManagerNodeWithLeastReplicas). The other servers come in the random order of CLUSTER NODES.
    func masterWithFewestReplicas(from contacted: Int?) -> Int? {
        var candidates = masters.indices.filter { masters[$0] == nil }
        if let contacted, masters[contacted] == nil { candidates.insert(contacted, at: 0) }
        return candidates.min { replicaCounts[$0] < replicaCounts[$1] }
    }

    var result: (order: [PodRoster.Seat], shape: ClusterShape) {
        let masterIndices = masters.indices.filter { masters[$0] == nil }
        let replicaIndices = masters.indices.filter { masters[$0] != nil }
        let masterNumberByIndex = Dictionary(
            uniqueKeysWithValues: masterIndices.enumerated().map { ($0.element, $0.offset) })
        let shape = ClusterShape(masters: masterIndices.count, replicasPerMaster: 0).with(
            masterOfEach: replicaIndices.map { masterNumberByIndex[masters[$0] ?? 0] ?? 0 })
        return ((masterIndices + replicaIndices).map { seats[$0] }, shape)
    }
}

extension Members {
    /// The existing cluster, if the commands only add servers, as a scale-up Job does. It consists of all pods that
    /// they don't add. Nil if its number of masters is unknown.
    init?(before creation: ClusterCreation, _ names: PodNames) {
        self.init()
        let additions = creation.steps.compactMap { step -> (new: PodRoster.Seat?, old: PodRoster.Seat?)? in
            guard case .add(let server, let existing, _, _) = step else { return nil }
            return (names.seats(in: server).first, names.seats(in: existing).first)
        }
        guard !additions.isEmpty else { return }
        let added = additions.compactMap(\.new)
        let existingSeats = names.seats.filter { !added.contains($0) }
        // Fewer than three pods can't be a cluster yet. Start with those that the commands contact, as masters.
        guard existingSeats.count >= 3 else {
            for seat in existingSeats where additions.contains(where: { $0.old == seat }) { add(seat, following: nil) }
            return
        }
        guard let statedReplicas = creation.statedReplicas else { return nil }
        // The Job may add replicas, so the old shards may be smaller than it states. Take the largest size that
        // divides the old pods into at least three shards.
        let shardSize = (1...(statedReplicas + 1)).last { (size: Int) in
            existingSeats.count.isMultiple(of: size) && existingSeats.count >= 3 * size
        }
        let shape = ClusterShape(servers: existingSeats.count, replicas: (shardSize ?? 1) - 1)
        for (index, seat) in existingSeats.enumerated() { add(seat, following: shape.master(of: index)) }
    }
}

/// The names and addresses by which commands refer to the pods of a cluster.
struct PodNames {
    /// All pods, grouped by StatefulSet.
    let seats: [PodRoster.Seat]
    private var byName: [String: PodRoster.Seat] = [:]

    init(_ sets: [StatefulSet], pods: [Pod]) {
        seats = sets.indices.flatMap { set in
            (0..<sets[set].replicas).map { PodRoster.Seat(set: set, ordinal: $0) }
        }
        for seat in seats {
            let set = sets[seat.set]
            // A single-pod StatefulSet often has a Service with the same name.
            if set.replicas == 1 { byName[set.name] = seat }
            byName[set.podName(ordinal: seat.ordinal)] = seat
        }
        for pod in pods where pod.namespace == sets[0].namespace {
            if let address = pod.podIP, let seat = byName[pod.name] { byName[address] = seat }
        }
    }

    /// The pods that a text names, each once.
    func seats(in text: String) -> [PodRoster.Seat] {
        let text = ShellText.plain(text)
        var namedSeats: [PodRoster.Seat] = []
        // `cache-0.cache:6379`, and `10.0.0.7:6379`
        let words =
            text.split { !($0.isLetter || $0.isNumber || $0 == "-") }
            + text.split { !($0.isNumber || $0 == ".") }
        for word in words {
            if let seat = byName[String(word)], !namedSeats.contains(seat) { namedSeats.append(seat) }
        }
        return namedSeats
    }

    /// The pod whose id a command looks up: `$(redis-cli -h cache-0 cluster myid)`, or a search in CLUSTER NODES.
    func seat(ofID text: String) -> PodRoster.Seat? {
        let text = ShellText.plain(text)
        let readsOwnLine: Bool = text.contains("myself") && !text.contains(/(-v\w* |! ?\/)[^ ]*myself/)
        if text.contains("myid") || text.contains("MYID") || readsOwnLine {
            return seats(in: text).first
        }
        // The pod that is asked for its list need not be the one that the script picks from it.
        let lowercase: String = text.lowercased()
        let skipped: Int = lowercase.firstRange(of: "cluster nodes").map { lowercase[..<$0.upperBound].count } ?? 0
        return seats(in: String(text.dropFirst(skipped))).last
    }

    /// The pods that `create` is given; all of them in order if the hosts are known only at run time. Nil for other
    /// servers.
    func seats(of hosts: [String]) -> (seats: [PodRoster.Seat], areNamed: Bool)? {
        var namedSeats: [PodRoster.Seat] = []
        for seat in hosts.flatMap(seats(in:)) where !namedSeats.contains(seat) { namedSeats.append(seat) }
        if namedSeats.count >= min(hosts.count, 3), !namedSeats.isEmpty { return (namedSeats, true) }
        let areAddresses = hosts.allSatisfy { !ShellText.isKnown($0) || IPAddress.isNumeric($0) }
        // `$POD_0:6379 $POD_1:6379 $POD_2:6379` counts as three servers.
        let count = areAddresses && hosts.count > 2 ? min(hosts.count, seats.count) : seats.count
        // Host names with a hyphen look like the pods of another StatefulSet, unless their number fits this cluster.
        guard areAddresses || hosts.count == seats.count || !hosts.contains(where: { $0.contains("-") }) else {
            return nil
        }
        return (Array(seats.prefix(count)), false)
    }
}
