package import RedisClient
package import RedisCluster

/// The members of a live cluster, and the address at which each answers.
package struct ClusterContact: Sendable {
    /// A node that has an address, and is either not marked FAIL or still answers for its slots.
    package struct Member: Sendable {
        package var id: NodeName
        /// The IP address as the cluster knows it.
        package var ip: String
        /// The address to connect to: the one at which it has answered, if it was asked.
        package var address: ServerAddress
    }

    /// The nodes' combined view of the cluster, with the current epoch as in nodes.conf.
    package var view: ClusterView
    /// The node whose view `view` is mostly based on.
    package var observer: ServerAddress
    package var members: [Member]
    /// The observer's HELLO reply, for users without permission for INFO.
    package var greeting: Greeting
    package var problems: [String]

    /// The addresses of the slot owners; nil if no node owns slots. This is more reliable than a server's own role,
    /// because a master that was cut off and replaced still calls itself a master.
    package var owners: Set<ServerAddress>? {
        let owners = members.filter { view[$0.id]?.slots.isEmpty == false }
        return owners.isEmpty ? nil : Set(owners.map(\.address))
    }

    /// Asks the seeds, and the nodes that they know, for the cluster's members, and reconciles the replies.
    ///
    /// - Parameter asksEpoch: false for users without permission for CLUSTER INFO.
    /// - Throws: LiveClusterError if no seed gives a view or leads to a node that does.
    package static func make(
        _ seeds: [ServerAddress], _ options: ConnectionOptions, asksEpoch: Bool = true
    ) async throws(LiveClusterError) -> ClusterContact {
        let discovery = await ClusterDiscovery(seeds, options, asksEpoch: asksEpoch)
        var problems = discovery.failures.map { "\(seeds[$0.seed]): \($0.error)" }
        // A loading node has a stale view, so it is only used to find other nodes.
        let answers = discovery.answers.filter { !$0.isLoading }
        let loadingSeeds = discovery.answers.filter { $0.isLoading && seeds.contains($0.address) }
        guard !answers.isEmpty else {
            for (seed, error) in discovery.failures where loadingSeeds.isEmpty {
                if case .server(_, let message)? = error as? RedisError { throw .noCluster(seeds[seed], message) }
            }
            problems += loadingSeeds.map { "\($0.address): it is loading its data, and no other server answers" }
            throw .noAnswer(problems)
        }
        let reconciled = ReconciledView(answers.map(\.view))
        let best = answers[reconciled.best]
        problems += loadingSeeds.map {
            "\($0.address): it is loading its data; using \(best.address) to discover the servers"
        }
        for outsider in reconciled.outsiders.map({ answers[$0] }) where seeds.contains(outsider.address) {
            problems.append(
                "\(outsider.address): it is cut off from the others, or has just come back: its view of the "
                    + "cluster is stale, so the view of \(best.address) is used")
        }
        var view = reconciled.view
        let barred: FailedAddresses = discovery.barredAddresses
        let silent: Set<ServerAddress> = options.sendsPasswordByAddress ? discovery.silentAddresses : []
        let members: [Member] = members(of: view, answers) { node, address in
            barred.contains(address) || (node.flags.has(.pfail) && silent.contains(address))
        }
        view.vars = ClusterView.Vars(currentEpoch: discovery.answers.map(\.epoch).max() ?? 0, lastVoteEpoch: 0)
        return ClusterContact(
            view: view, observer: best.address, members: members,
            greeting: best.greeting, problems: problems)
    }

    private static func members(
        of view: ClusterView, _ answers: [ClusterDiscovery.Answer],
        except isBarred: (ClusterView.Node, ServerAddress) -> Bool
    ) -> [Member] {
        let answering = Dictionary(
            answers.compactMap { answer in answer.view.myself.map { ($0, answer.address) } }
        ) { first, _ in first }
        return view.nodes.compactMap { node -> Member? in
            // A cut-off node is still queried for slots that no other node has taken over.
            let isOwner = !node.slots.isEmpty && answering[node.id] != nil
            if node.flags.has([.handshake, .noAddress]) { return nil }
            if node.flags.has(.fail), !isOwner { return nil }
            guard var address = answering[node.id] ?? ServerAddress(of: node) else { return nil }
            if answering[node.id] == nil, isBarred(node, address) { return nil }
            // The initialiser turns an empty host name into nil.
            address.announcedName = ServerAddress(host: "", port: 0, announcedName: node.address.hostname).announcedName
            return Member(id: node.id, ip: node.address.ip, address: address)
        }.sorted { $0.address.description < $1.address.description }
    }
}
