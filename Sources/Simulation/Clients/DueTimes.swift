/// The time of each client's next work, as a tournament tree, so that the earliest is found without a scan.
struct DueTimes {
    private let count: Int
    /// The last `count` nodes are the clients. Every other node `n` from 1 on is the earlier of `2n` and `2n + 1`.
    private var nodes: [(time: Int64, client: Int)]

    /// No client has any work yet.
    init(count: Int) {
        self.count = count
        nodes = Array(repeating: (time: .max, client: 0), count: 2 * max(1, count))
    }

    var earliest: (time: Int64, client: Int) { nodes[1] }

    mutating func set(_ time: Int64, for client: Int) {
        var node = count + client
        var winner = (time: time, client: client)
        while node > 1 {
            nodes[node] = winner
            let sibling = nodes[node ^ 1]
            if sibling.time < winner.time { winner = sibling }
            node /= 2
        }
        nodes[1] = winner
    }
}
