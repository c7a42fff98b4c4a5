/// The only rule for spreading masters over workers and zones. The planner and rollouts use it through `Promotions`,
/// and the script of the failback job is tested against it.
///
/// The cost of a set of masters is, in this order: the masters that workers hold beyond what the quorum tolerates, the
/// same for zones, and how unevenly zones and workers are loaded. The job takes the promotion that lowers the cost
/// most, or else the best pair of promotions, until none helps.
package struct FailbackPlan {
    /// The replicas to promote, in order.
    package private(set) var promotions: [Int] = []

    private let shards: [[Int]]
    private let workerOfServer: [Int]
    private let zoneOfWorker: [Int]
    private let tolerated: Int
    private(set) var masters: [Int]
    private var onWorker: [Int]
    private var inZone: [Int]
    private var cost = 0

    /// Weights that keep the four parts of the cost apart for up to 1,000 masters.
    private static let weights = (workerExcess: 1 << 50, zoneExcess: 1 << 40, zoneSquares: 1 << 20)

    /// - Parameters:
    ///   - shards: the servers of each shard that may be its master.
    ///   - masters: the master of each shard.
    ///   - workerOfServer: no entry may be negative for a server in `shards`.
    ///   - zoneOfWorker: -1 for a worker without a zone.
    package init(shards: [[Int]], masters: [Int], workerOfServer: [Int], zoneOfWorker: [Int]) {
        self.shards = shards
        self.masters = masters
        self.workerOfServer = workerOfServer
        self.zoneOfWorker = zoneOfWorker
        tolerated = Quorum(of: shards.count).tolerated
        onWorker = Array(repeating: 0, count: zoneOfWorker.count)
        inZone = Array(repeating: 0, count: (zoneOfWorker.max() ?? -1) + 1)
        for master in masters { count(master, 1) }
        while !isEven, let moves = bestMove().map({ [$0.move] }) ?? bestPair() {
            for move in moves {
                promote(move)
                promotions.append(move.server)
            }
        }
    }

    /// No set of masters costs less than one that is spread evenly over all workers and zones.
    private var isEven: Bool {
        func isEven(_ counts: [Int]) -> Bool { (counts.max() ?? 0) - (counts.min() ?? 0) <= 1 }
        return isEven(onWorker) && isEven(inZone) && (inZone.isEmpty || !zoneOfWorker.contains(-1))
    }

    private typealias Move = (shard: Int, server: Int)

    private mutating func count(_ master: Int, _ change: Int) {
        func part(_ masters: Int, excess: Int, squares: Int) -> Int {
            max(0, masters - tolerated) * excess + masters * masters * squares
        }
        let worker = workerOfServer[master]
        let weights = Self.weights
        cost -= part(onWorker[worker], excess: weights.workerExcess, squares: 1)
        onWorker[worker] += change
        cost += part(onWorker[worker], excess: weights.workerExcess, squares: 1)
        let zone = zoneOfWorker[worker]
        guard zone >= 0 else { return }
        cost -= part(inZone[zone], excess: weights.zoneExcess, squares: weights.zoneSquares)
        inZone[zone] += change
        cost += part(inZone[zone], excess: weights.zoneExcess, squares: weights.zoneSquares)
    }

    /// Returns the move that undoes it.
    @discardableResult
    private mutating func promote(_ move: Move) -> Move {
        let old = masters[move.shard]
        count(old, -1)
        masters[move.shard] = move.server
        count(move.server, 1)
        return (move.shard, old)
    }

    private mutating func cost(after move: Move) -> Int {
        let undo = promote(move)
        defer { promote(undo) }
        return cost
    }

    /// The cheapest promotion among some shards, if it costs less than `limit`; by default, less than now.
    private mutating func bestMove(from firstShard: Int = 0, below limit: Int? = nil) -> (move: Move, cost: Int)? {
        var best: (move: Move, cost: Int)?
        for shard in firstShard..<shards.count {
            for server in shards[shard] where server != masters[shard] {
                let then = cost(after: (shard, server))
                if then < best?.cost ?? limit ?? cost { best = ((shard, server), then) }
            }
        }
        return best
    }

    private mutating func bestPair() -> [Move]? {
        var pair: (Move, Move)? = nil
        var least: Int = cost
        for shard in shards.indices {
            for server in shards[shard] where server != masters[shard] {
                let undo = promote((shard, server))
                if let second = bestMove(from: shard + 1, below: least) {
                    pair = ((shard, server), second.move)
                    least = second.cost
                }
                promote(undo)
            }
        }
        guard let (one, other) = pair else { return nil }
        return cost(after: one) <= cost(after: other) ? [one, other] : [other, one]
    }
}
