import RedisCluster
import SavedText
import SystemModel

/// Pasted output of `CLUSTER NODES`, or a nodes.conf: slot owners, replication and hosts.
struct ClusterListing {
    /// Masters in slot order, then replicas as listed. Processes are numbered in this order.
    let members: [ClusterView.Node]
    /// The masters, and the master of each replica by number.
    let shape: ClusterShape
    /// Ids, epochs and slots as they are.
    let standing: StandingCluster
    /// The host of each member. By default there is one host per address, and one for all loopback addresses.
    var hosts: [String]
    /// Where it begins.
    let place: Place
    /// Nodes without slots that have failed, or that follow no listed master.
    let leftOut: [ClusterView.Node]
    /// Members that own slots, and that the cluster gets no answer from.
    let silentMasters: [Int]
    /// Assumptions, and warnings about the listing itself.
    private(set) var notes = Notes()

    /// Nil, with an error logged, if there is no cluster in it to begin with.
    init?(_ file: SourceFile, _ log: DiagnosticLog) {
        let text = PastedListing(file)
        place = text.place(ofLine: text.first, column: 1)
        let view: ClusterView
        do throws(ClusterViewError) { view = try ClusterView(parsing: text.text) } catch {
            log.error(
                at: text.place(ofLine: error.line, column: error.column), error.what.text,
                "CLUSTER NODES has a line of its own for each node", instead: "paste all of what it prints, unchanged")
            return nil
        }
        var roles = ListedRoles(view)
        guard !roles.owners.isEmpty else {
            log.error(
                at: place, "no master owns slots", "a rehearsal begins with a cluster that is already created",
                instead: "paste what CLUSTER NODES prints once redis-cli --cluster create has ended")
            return nil
        }
        shape = ClusterShape(masters: roles.masters.count, attachments: roles.attachments)
        guard ModelLimits.admit(shape, at: place, log) else { return nil }
        guard let slots = ListedSlots(roles.masters) else {
            if let other = text.otherView {
                log.error(
                    at: text.place(ofLine: other.line, column: 1),
                    other.isOfSameCluster ? "two views of one cluster that differ" : "a second cluster in one text",
                    other.isOfSameCluster
                        ? "from here on nodes are listed again, with other roles or slots"
                        : "from here on another node is flagged myself, and both own the same slots",
                    instead: "keep the lines of one of them")
                return nil
            }
            log.error(
                at: place, "slots without a master", "a rehearsal begins with a cluster that serves all 16384",
                instead: "redis-cli --cluster check names them; paste CLUSTER NODES once they are served")
            return nil
        }
        members = roles.masters + roles.replicas
        (leftOut, silentMasters) = (roles.leftOut, roles.silentMasters(in: view))
        standing = Self.standing(members, slots, view, masters: roles.masters.count)
        hosts = members.map { Self.host(of: $0.address) }
        if let text = slots.remark { roles.remarks.append(text) }
        for remark in roles.remarks { notes.assume("cluster", remark, at: place) }
        notes.warnings = Self.warnings(view, text, masters: roles.owners.count, at: place)
    }

    private static func warnings(_ view: ClusterView, _ text: PastedListing, masters: Int, at place: Place)
        -> [Diagnostic]
    {
        var warnings: [Diagnostic] = []
        if let other = text.otherView, other.isOfSameCluster {
            warnings.append(
                Diagnostic(
                    at: text.place(ofLine: other.line, column: 1), "a second view of the cluster, which differs",
                    "for each node, the line with the latest epoch counts",
                    instead: "keep the lines of one view if they were taken at different times"))
        }
        if view.isLonely {
            warnings.append(
                Diagnostic(
                    at: place, "the node that printed this is connected to none of the others",
                    "it has just started, loads its data or is cut off, and does not know what has happened meanwhile",
                    instead: "ask another node"))
        }
        if masters == 2 {
            warnings.append(
                Diagnostic(
                    at: place, "two masters", "when one fails the other is not a majority, and no replica is promoted",
                    instead: "use at least three masters"))
        }
        return warnings
    }

    /// Adds what the flags say of a member to its record.
    func describe(_ member: Int, in record: inout ServerRecord) {
        let flags = members[member].flags
        if flags.has(.noFailover) { record.set("cluster-replica-no-failover", to: Fact("yes", .server)) }
        if silentMasters.contains(member) { record.report(.down, from: .server) }
        guard let master = shape.master(of: member), flags.has(.pfail) || isStranded(master) else { return }
        record.report(.cannotTakeOver(.outOfSync), from: .server)
    }

    /// A silent master that none of its replicas is going to replace.
    private func isStranded(_ master: Int) -> Bool {
        guard silentMasters.contains(master) else { return false }
        let node = members[master]
        // Nobody pings a node without an address, so it is never flagged as failed.
        guard node.flags.has(.fail) else { return node.flags.has([.noAddress, .handshake]) }
        // With a majority, a replica that can take over does so about a second after FAIL. A listing rarely catches
        // that second. A master that is connected again only waits for the flag to expire.
        return !node.isConnected && 2 * silentMasters.count < members.count { !$0.slots.isEmpty }
    }

    /// That the cluster is down already matters more than any forecast.
    ///
    /// - Parameters:
    ///   - kind: `pod` or `server`.
    ///   - assumption: how the forecast begins.
    func notes(onSilentMaster member: Int, kind: String, name: String, assumption: String) -> Notes {
        let node = members[member]
        let what =
            "\(ListedRoles.spoken(node)) owns slots and \(node.flags.has(.pfail) ? "does not answer" : "has failed")"
        let remedy = "get it running or have a replica take over, then save CLUSTER NODES again"
        var notes = Notes(silentMasters: [name])
        notes.warn(at: place, what, "its slots take no writes now; \(assumption)", instead: remedy)
        notes.findings.append(
            Finding(
                .problem, "\(kind)/\(name)", "\(what): these slots take no writes now", advice: remedy,
                isFundamental: true,
                "failedMaster"))
        return notes
    }

    private static func standing(
        _ members: [ClusterView.Node], _ slots: ListedSlots, _ view: ClusterView, masters: Int
    ) -> StandingCluster {
        var standing = StandingCluster()
        standing.nodeIDs = members.map(\.id)
        if members.allSatisfy({ !$0.address.ip.isEmpty }) {
            standing.endpoints = members.map { StandingCluster.Endpoint(ip: $0.address.ip, port: $0.address.port) }
        }
        standing.slots = slots.ranges
        let epochs = members.prefix(masters).map(\.configEpoch)
        let highest = max(epochs.max() ?? 0, view.vars?.currentEpoch ?? 0)
        // Keep the epochs only if elections can still increment them.
        if highest < 1 << 48 {
            standing.configEpochs = epochs
            standing.currentEpoch = highest
        }
        return standing
    }

    private static func host(of address: NodeAddress) -> String {
        let ip = address.ip
        return ip.hasPrefix("127.") || ip == "::1" || ip.isEmpty ? "loopback" : ip
    }

    /// As the listing names them, such as `10.0.0.7:6379`; by the start of its id if one has no address.
    var names: [String] {
        members.map { node in
            if node.address.ip.isEmpty, node.address.port == 0 { return String(node.id.text.prefix(8)) }
            let ip = node.address.ip.contains(":") ? "[\(node.address.ip)]" : node.address.ip
            return PrintableText.line(of: "\(ip):\(node.address.port)")
        }
    }

    /// The servers as bare processes, each on the host of its address.
    var deployment: ProcessDeployment {
        var known: [String] = []
        let placement = hosts.map { host -> Int in
            if let index = known.firstIndex(of: host) { return index }
            known.append(host)
            return known.count - 1
        }
        var deployment = ProcessDeployment(
            hosts: known.map { PrintableText.line(of: $0) }, placement: placement, storage: .local)
        deployment.names = names
        return deployment
    }

    /// Its id's beginning and its address.
    func spoken(_ member: Int) -> String { ListedRoles.spoken(members[member]) }

    /// What a node is known by: its address and its host name.
    static func identity(of node: ClusterView.Node) -> String { "\(node.address.ip) \(node.address.hostname ?? "")" }
}

extension ClusterView {
    /// Whether the node that printed it is connected to no other node.
    fileprivate var isLonely: Bool {
        myself != nil && nodes.count > 1 && !nodes.contains { $0.isConnected && !$0.flags.has(.myself) }
    }
}

/// The masters and replicas of a listing, and remarks on the nodes that are left out.
private struct ListedRoles {
    private(set) var masters: [ClusterView.Node] = []
    private(set) var replicas: [ClusterView.Node] = []
    private(set) var attachments: [Int] = []
    private(set) var leftOut: [ClusterView.Node] = []
    var remarks: [String] = []

    var owners: [ClusterView.Node] { masters.filter { !$0.slots.isEmpty } }

    init(_ view: ClusterView) {
        let gone: NodeFlags = [.fail, .noAddress, .handshake]
        var others: [ClusterView.Node] = []
        for node in view.nodes {
            let isGone = node.flags.has(gone)
            if isGone, node.slots.isEmpty {
                remarks.append("\(Self.spoken(node)) is left out: its flags are \(node.flags.text)")
                leftOut.append(node)
            } else if node.flags.has(.replica) {
                others.append(node)
            } else {
                masters.append(node)
            }
        }
        masters.sort { a, b in
            (a.slots.first?.lowerBound ?? .max, a.id) < (b.slots.first?.lowerBound ?? .max, b.id)
        }
        let numbers = Dictionary(uniqueKeysWithValues: masters.enumerated().map { ($0.element.id, $0.offset) })
        let followed = Dictionary(uniqueKeysWithValues: others.map { ($0.id, $0.master) })
        for node in others {
            var master = node.master
            // Follow a chain of replicas to its master.
            for _ in others.indices {
                guard let next = master, let further = followed[next] else { break }
                master = further
            }
            guard let number = master.flatMap({ numbers[$0] }) else {
                remarks.append("\(Self.spoken(node)) is left out: its master is not among the nodes")
                leftOut.append(node)
                continue
            }
            if master != node.master {
                remarks.append("\(Self.spoken(node)) follows a replica; here it follows its master")
            }
            replicas.append(node)
            attachments.append(number)
        }
    }

    /// A node that reaches nobody suspects everybody, so there `fail?` says nothing of a master.
    func silentMasters(in view: ClusterView) -> [Int] {
        let silent: NodeFlags =
            view.isLonely ? [.fail, .noAddress, .handshake] : [.fail, .noAddress, .handshake, .pfail]
        return masters.indices.filter { !masters[$0].slots.isEmpty && masters[$0].flags.has(silent) }
    }

    static func spoken(_ node: ClusterView.Node) -> String {
        PrintableText.line(of: "\(node.id.text.prefix(8)) (\(node.address.ip):\(node.address.port))")
    }
}

/// The slots of each master as one range. Only their number matters in a simulation.
private struct ListedSlots {
    /// By master; nil for one that owns none.
    private(set) var ranges: [ClosedRange<Int>?] = []
    private(set) var remark: String?

    /// Nil if a slot has no owner, or several.
    init?(_ masters: [ClusterView.Node]) {
        let all = masters.flatMap(\.slots).sorted { $0.lowerBound < $1.lowerBound }
        var next = 0
        for range in all {
            guard range.lowerBound == next else { return nil }
            next = range.upperBound + 1
        }
        guard next == SlotLayout.slotCount else { return nil }
        if masters.allSatisfy({ $0.slots.count <= 1 }) {
            ranges = masters.map(\.slots.first)
            return
        }
        next = 0
        for master in masters {
            let count = master.slots.reduce(0) { $0 + $1.count }
            ranges.append(count == 0 ? nil : next...(next + count - 1))
            next += count
        }
        remark = "masters own slots in several ranges: here each has the same number of slots in one range"
    }
}
