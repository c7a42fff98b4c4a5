import RESP
import RedisClient
import RedisCluster

/// Collects the membership views of a live cluster: first from the seeds, then from the nodes that they know.
struct ClusterDiscovery {
    /// One node's reply.
    struct Answer {
        var address: ServerAddress
        var view: ClusterView
        /// The node has just started, so its view is stale.
        var isLoading: Bool
        /// The current epoch; 0 if it was not requested.
        var epoch: UInt64
        /// The HELLO reply, for users without permission for INFO.
        var greeting: Greeting
    }

    /// The seeds' replies in the user's order, then the other replies by node ID.
    private(set) var answers: [Answer] = []
    /// The errors of the seeds that failed, by index.
    private(set) var failures: [(seed: Int, error: any Error)] = []
    private let options: ConnectionOptions
    private let asksEpoch: Bool
    /// Tracked by id and by address, so no node is asked twice.
    private var answeredIDs: Set<NodeName> = []
    private var queriedAddresses: Set<ServerAddress> = []

    /// In a large cluster this many views are enough. Ids are random, so the first ones are a fair sample.
    private static let maxViews = 50

    /// - Parameter asksEpoch: whether to query the epoch, which needs permission for CLUSTER INFO.
    init(_ seeds: [ServerAddress], _ options: ConnectionOptions, asksEpoch: Bool) async {
        self.options = options
        self.asksEpoch = asksEpoch
        await askSeeds(seeds)
        // Query in rounds: a cut-off seed may list stale addresses, and later replies then lead to the other nodes.
        while answers.count < Self.maxViews {
            let nextRound = unqueriedNodes { _ in true }.prefix(Self.maxViews - answers.count)
            if nextRound.isEmpty { break }
            for case .success(let answer) in await ask(Array(nextRound)) { add(answer) }
        }
        // A master without slots may have just become a replica, which only that node knows yet. Query it even if there
        // are enough views.
        let emptyMasters = unqueriedNodes { $0.flags.has(.master) && $0.slots.isEmpty }
        for case .success(let answer) in await ask(emptyMasters) { add(answer) }
    }

    /// With a password, the seeds take turns until one has a current view, which shows the others that have failed.
    private mutating func askSeeds(_ seeds: [ServerAddress]) async {
        var waiting: ArraySlice<Int> = Array(seeds.indices)[...]
        while !waiting.isEmpty {
            let isBlind: Bool = options.sendsPasswordByAddress && seeds.count > 1 && answers.allSatisfy(\.isLoading)
            let turn: ArraySlice<Int> = waiting.prefix(isBlind ? 1 : waiting.count)
            waiting = waiting.dropFirst(turn.count)
            let barred: FailedAddresses = barredAddresses
            let allowed: [Int] = turn.filter { !barred.contains(seeds[$0]) }
            failures += turn.filter { !allowed.contains($0) }.map {
                ($0, RedisError.unreachable(FailedAddresses.reason))
            }
            for (position, result) in zip(allowed, await ask(allowed.map { (nil, seeds[$0]) }, probes: isBlind)) {
                switch result {
                case .success(let answer): add(answer)
                case .failure(let error): failures.append((position, error))
                }
            }
        }
    }

    /// The addresses at which nothing has answered like a member, although it was asked.
    var silentAddresses: Set<ServerAddress> { queriedAddresses.subtracting(answers.map(\.address)) }

    /// The addresses that must not get the password; none if there is no password.
    var barredAddresses: FailedAddresses {
        let relevant: [Answer] = options.sendsPasswordByAddress ? answers : []
        return FailedAddresses(
            in: relevant.filter { !$0.isLoading }.map(\.view), staleViews: relevant.filter(\.isLoading).map(\.view))
    }

    /// Ignores a second answer from the same node, which two seeds may both reach.
    private mutating func add(_ answer: Answer) {
        if let name = answer.view.myself, !answeredIDs.insert(name).inserted { return }
        answers.append(answer)
    }

    /// Known nodes that have not been asked yet. Failed nodes are skipped, since they would only time out.
    private func unqueriedNodes(
        _ isWanted: (ClusterView.Node) -> Bool
    ) -> [(id: NodeName?, address: ServerAddress)] {
        var addressByID: [NodeName: ServerAddress] = [:]
        let barred: FailedAddresses = barredAddresses
        for answer in answers {
            var excludedFlags: NodeFlags = [.myself, .handshake, .noAddress]
            // A loading node's FAIL flags date from before its restart, so they are ignored.
            if !answer.isLoading { excludedFlags.insert(.fail) }
            for node in answer.view.nodes where !node.flags.has(excludedFlags) && !answeredIDs.contains(node.id) {
                guard isWanted(node), let address = ServerAddress(of: node), !queriedAddresses.contains(address),
                    !barred.contains(address)
                else { continue }
                addressByID[node.id] = address
            }
        }
        return addressByID.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// Queries all nodes concurrently, and returns the replies in the order of the addresses.
    ///
    /// A node's `id` is the one expected at the address; it is nil for a seed. With `probes`, the password goes only to
    /// a peer that answers like Redis. The same holds at any address that is flagged PFAIL.
    private mutating func ask(_ nodes: [(id: NodeName?, address: ServerAddress)], probes: Bool = false) async
        -> [Result<Answer, any Error>]
    {
        queriedAddresses.formUnion(nodes.map(\.address))
        let suspects: [ClusterView.Node] = answers.flatMap { $0.view.nodes.filter { $0.flags.has(.pfail) } }
        let suspected = Set(options.sendsPasswordByAddress ? suspects.compactMap(ServerAddress.init(of:)) : [])
        return await withTaskGroup(of: (Int, Result<Answer, any Error>).self) { [options, asksEpoch] group in
            for (position, node) in nodes.enumerated() {
                group.addTask {
                    do {
                        if probes || suspected.contains(node.address) {
                            try await RedisConnection.probe(node.address, options: options)
                        }
                        let answer = try await Self.answer(of: node.address, options, asksEpoch: asksEpoch)
                        // The address may belong to another cluster's node by now.
                        guard node.id == nil || node.id == answer.view.myself else { throw RedisError.refused }
                        return (position, .success(answer))
                    } catch {
                        return (position, .failure(error))
                    }
                }
            }
            var results: [Int: Result<Answer, any Error>] = [:]
            for await (position, result) in group { results[position] = result }
            return nodes.indices.compactMap { results[$0] }
        }
    }

    private static func answer(
        of address: ServerAddress, _ options: ConnectionOptions, asksEpoch: Bool
    ) async throws -> Answer {
        let connection = try await RedisConnection.connect(to: address, options: options)
        var commands = [["CLUSTER", "NODES"], ["INFO"]]
        if asksEpoch { commands.append(["CLUSTER", "INFO"]) }
        let replies: [RESPValue]
        do { replies = try await connection.pipeline(commands) } catch {
            await connection.close()
            throw error
        }
        await connection.close()
        if let error = RedisError(replies[0]) { throw error }
        var view = try ClusterView(parsing: replies[0].text ?? "")
        for (index, node) in view.nodes.enumerated() where node.address.ip.isEmpty && node.flags.has(.myself) {
            // A server that has met no other node does not know its own address.
            guard address.isLiteral else { continue }
            view.nodes[index].address.ip = address.host
        }
        let epoch = replies.count > 2 ? InfoReply(replies[2].text ?? "")["cluster_current_epoch"] : nil
        return Answer(
            address: address, view: view, isLoading: InfoReply(replies[1].text ?? "").isStarting,
            epoch: epoch.flatMap { UInt64($0) } ?? 0, greeting: connection.greeting)
    }
}

extension ServerAddress {
    /// A node's address according to the cluster; nil if it is unknown.
    init?(of line: ClusterView.Node) {
        guard !line.address.ip.isEmpty, line.address.port > 0 else { return nil }
        self.init(host: line.address.ip, port: line.address.port, announcedName: line.address.hostname)
    }
}
