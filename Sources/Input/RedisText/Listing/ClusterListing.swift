package import InputFields
package import RedisCluster
package import SavedText
package import SystemModel

/// Pasted output of `CLUSTER NODES`, or a nodes.conf: slot owners, replication and hosts.
///
/// A member is a listed node that is simulated as a server; as an `Int` it is an index into `members`. A view is the
/// output of one server, and a pasted text may hold several.
package struct ClusterListing {
    /// Masters in slot order, then replicas as listed. Servers are numbered in this order.
    package let members: [ClusterView.Node]
    /// The masters, and the master of each replica by index.
    package let shape: ClusterShape
    /// The current IDs, epochs and slots.
    package let initialState: InitialClusterState
    /// The host of each member. By default there is one host per address, and one for all loopback addresses.
    package var hosts: [String]
    /// The pod of each member, if a table of pods shows their workers.
    package internal(set) var pods: [PodTable.Row?]?
    package let addresses: ListedAddresses
    /// The location where the listing begins.
    package let location: InputLocation
    /// Nodes without slots that are gone, or that replicate no listed master.
    package let leftOut: [ClusterView.Node]
    /// Members that own slots but don't respond to the cluster.
    package let silentMasters: [Int]
    /// The lines that are flagged `myself`; several if the text has the views of several nodes.
    package let ownLines: [ClusterView.Node]
    /// Why its roles and flags may be out of date; nil if nothing suggests that.
    package let doubt: String?
    /// Assumptions, and warnings about the listing itself.
    package private(set) var notes = Notes()
    private let text: PastedListing

    /// The same listing, for input that has no pods to enumerate the servers: failed and idle nodes count as members.
    package var asInventory: ClusterListing { ClusterListing(text, isInventory: true, DiagnosticLog()) ?? self }

    /// Nil, with an error logged, if the text has no cluster to start from.
    ///
    /// - Parameter isInventory: whether failed and idle nodes count as members; see `asInventory`.
    package init?(_ text: PastedListing, isInventory: Bool, _ log: DiagnosticLog) {
        self.text = text
        location = text.location(ofLine: text.first, column: 1)
        var view: ClusterView
        do throws(ClusterViewError) { view = try ClusterView(parsing: text.text) } catch {
            log.error(
                at: text.location(ofLine: error.line, column: error.column), error.what.text,
                "CLUSTER NODES prints one line for each node", instead: "paste its whole output, unchanged")
            return nil
        }
        view.forgetReusedOwnAddress()
        let roles = ListedRoles(view, isInventory: isInventory)
        guard !roles.owners.isEmpty else {
            log.error(
                at: location, "no master owns slots",
                "a simulation starts from a cluster that has already been created",
                instead: "paste the output of CLUSTER NODES after redis-cli --cluster create has finished")
            return nil
        }
        shape = ClusterShape(masters: roles.masters.count, attachments: roles.attachments)
        guard ModelLimits.admit(shape, at: location, log), let slots = Self.slots(roles, view, text, log) else {
            return nil
        }
        members = roles.masters + roles.replicas
        leftOut = roles.leftOut
        silentMasters = roles.silentMasters(in: view)
        initialState = Self.initialState(members, slots, view, masters: roles.masters.count)
        addresses = ListedAddresses(members)
        hosts = addresses.hosts
        ownLines = text.ownLines.compactMap { try? ClusterView(parsing: $0).nodes.first }
        if view.isIsolated {
            doubt = "the node that printed CLUSTER NODES is connected to none of the others"
        } else {
            doubt = text.otherView?.isOfSameCluster == true ? "CLUSTER NODES has two views that differ" : nil
        }
        var remarks = roles.remarks
        if roles.masters.contains(where: { $0.slots.count > 1 }) {
            remarks.append("masters own slots in several ranges: each is simulated with one range of the same size")
        }
        for remark in remarks { notes.assume("cluster", remark, at: location) }
        notes.warnings = Self.warnings(view, text, masters: roles.owners.count, at: location)
    }

    /// Nil, with an error logged, if a slot has two owners, or if the line of a master is missing.
    private static func slots(
        _ roles: ListedRoles, _ view: ClusterView, _ text: PastedListing, _ log: DiagnosticLog
    ) -> ListedSlots? {
        let slots = ListedSlots(roles.masters)
        let location = text.location(ofLine: text.first, column: 1)
        let lacksMaster = roles.orphans.contains { orphan in orphan.master.map { view[$0] == nil } ?? false }
        if let slots, slots.unowned == 0 || !lacksMaster { return slots }
        if let otherView = text.otherView {
            var what = "a second cluster in one file"
            var why = "from here on another node is flagged myself, and both own the same slots"
            if otherView.isOfSameCluster {
                what = "two views of one cluster that differ"
                why = "from here on nodes are listed again, with different roles or slots"
            }
            log.error(
                at: text.location(ofLine: otherView.line, column: 1), what, why,
                instead: "keep the lines of one of them")
        } else if slots == nil {
            log.error(
                at: location, "some slots are listed under two masters",
                "one server's CLUSTER NODES gives each slot to one master",
                instead: "paste the output of one server, unchanged")
        } else {
            log.error(
                at: location, "slots without a master", "a replica follows a master that is not listed",
                instead: "paste the whole output of CLUSTER NODES")
        }
        return nil
    }

    private static func warnings(_ view: ClusterView, _ text: PastedListing, masters: Int, at location: InputLocation)
        -> [Diagnostic]
    {
        var warnings: [Diagnostic] = []
        if let otherView = text.otherView, otherView.isOfSameCluster {
            warnings.append(
                Diagnostic(
                    at: text.location(ofLine: otherView.line, column: 1), "a second view of the cluster, which differs",
                    "for each node, the line with the latest epoch is used",
                    instead: "keep the lines of one view if they were taken at different times"))
        }
        if view.isIsolated {
            warnings.append(
                Diagnostic(
                    at: location, "the node that printed this is connected to none of the others",
                    "it has just started, is loading its data or is partitioned, so its view may be out of date",
                    instead: "run CLUSTER NODES on another server"))
        }
        if masters == 2 {
            warnings.append(
                Diagnostic(
                    at: location, "two masters",
                    "when one fails the other is not a majority, and no replica is promoted",
                    instead: "use at least three masters"
                ).advisory)
        }
        return warnings
    }

    /// Adds the information from a member's flags to its record.
    package func describe(_ member: Int, in record: inout ServerRecord) {
        let flags = members[member].flags
        if flags.has(.noFailover) { record.set("cluster-replica-no-failover", to: Fact("yes", .server)) }
        if silentMasters.contains(member) { record.report(.down, from: .server) }
        guard let master = shape.master(of: member) else { return }
        if flags.has(.fail) {
            record.report(.down, from: .server)
        } else if !flags.has(.replica) {
            record.report(.cannotTakeOver(.emptyMaster), from: .server)
        } else if members[member].master != members[master].id {
            record.report(.cannotTakeOver(.chained), from: .server)
        } else if flags.has(.pfail) || isStranded(master) {
            record.report(.cannotTakeOver(.outOfSync), from: .server)
        }
    }

    /// The roles are observed, unless the listing may be out of date.
    package var roles: RoleKnowledge {
        RoleKnowledge(doubt == nil ? .observed : .assumed, knowsShards: true, knowsReplicas: true)
    }

    /// Whether an unresponsive master will not be replaced by any of its replicas.
    private func isStranded(_ master: Int) -> Bool {
        guard silentMasters.contains(master) else { return false }
        let node = members[master]
        // A node without an address is never pinged, so it is never flagged as failed.
        guard node.flags.has(.fail) else { return node.flags.has([.noAddress, .handshake]) }
        // With a quorum, an eligible replica takes over about a second after FAIL. So a failed master that still owns
        // slots most likely has no such replica, unless the master is connected again and its flag has yet to expire.
        let slotOwnerCount = members.count { !$0.slots.isEmpty }
        let hasQuorum = 2 * silentMasters.count < slotOwnerCount
        return !node.isConnected && hasQuorum
    }

    private static func initialState(
        _ members: [ClusterView.Node], _ slots: ListedSlots, _ view: ClusterView, masters: Int
    ) -> InitialClusterState {
        var initialState = InitialClusterState()
        initialState.nodeIDs = members.map(\.id)
        if members.allSatisfy({ !$0.address.ip.isEmpty }) {
            initialState.endpoints = members.map {
                InitialClusterState.Endpoint(ip: $0.address.ip, port: $0.address.port)
            }
        }
        for address in view.nodes.map(\.address) where address.busPort != address.port + NodeAddress.busPortOffset {
            initialState.busPorts["\(address.ip):\(address.port)"] = address.ip.isEmpty ? nil : address.busPort
        }
        initialState.slots = slots.ranges
        initialState.renumberedSlots = slots.renumbered
        initialState.unownedSlots = slots.unowned
        let epochs = members.prefix(masters).map(\.configEpoch)
        let highestEpoch = max(epochs.max() ?? 0, view.vars?.currentEpoch ?? 0)
        // Implausibly high epochs are dropped, because elections could make them overflow.
        if highestEpoch < 1 << 48 {
            initialState.configEpochs = epochs
            initialState.currentEpoch = highestEpoch
        }
        return initialState
    }

    /// The servers' addresses, such as `10.0.0.7:6379`. A server without an address is named by the start of its ID.
    var names: [String] {
        members.map { node in
            if node.address.ip.isEmpty, node.address.port == 0 { return String(node.id.text.prefix(8)) }
            let ip = node.address.ip.contains(":") ? "[\(node.address.ip)]" : node.address.ip
            return PrintableText.line(of: "\(ip):\(node.address.port)")
        }
    }

    /// The servers as bare processes, each on the host of its address.
    package var deployment: ProcessDeployment {
        var distinctHosts: [String] = []
        let placement = hosts.map { host -> Int in
            if let index = distinctHosts.firstIndex(of: host) { return index }
            distinctHosts.append(host)
            return distinctHosts.count - 1
        }
        var deployment = ProcessDeployment(
            hosts: distinctHosts.map { PrintableText.line(of: $0) }, placement: placement, storage: .local)
        deployment.names = names
        return deployment
    }

    /// The start of a member's ID, and its address.
    package func displayName(_ member: Int) -> String { ListedRoles.displayName(members[member]) }

    /// A server's address and host name, which identify it.
    package static func identity(of node: ClusterView.Node) -> String {
        "\(node.address.ip) \(node.address.hostname ?? "")"
    }
}
