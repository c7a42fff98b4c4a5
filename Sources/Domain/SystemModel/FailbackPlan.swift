/// Chooses the replicas to promote so that the masters are spread over workers and zones. Servers, workers and zones
/// are given by their numbers. The shell script of the failback CronJob has the same rule, and is tested against this.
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
    /// The most masters that can be lost without losing the quorum.
    private let maxLostMasters: Int
    /// The master of each shard after `promotions`.
    private(set) var masters: [Int]
    private var mastersOnWorker: [Int]
    private var mastersInZone: [Int]
    private var cost = 0

    /// The four parts of the cost are packed into one integer. With up to 1,000 masters, each part outweighs all later
    /// ones. The last part, the sum of squares for workers, has weight 1.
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
        maxLostMasters = Quorum(of: shards.count).tolerated
        mastersOnWorker = Array(repeating: 0, count: zoneOfWorker.count)
        mastersInZone = Array(repeating: 0, count: (zoneOfWorker.max() ?? -1) + 1)
        for master in masters { adjustCounts(for: master, by: 1) }
        while !isEven, let moves = nextMoves() {
            for move in moves {
                promote(move)
                promotions.append(move.server)
            }
        }
    }

    /// No set of masters costs less than one that is spread evenly over all workers and zones.
    private var isEven: Bool {
        func isEven(_ counts: [Int]) -> Bool { (counts.max() ?? 0) - (counts.min() ?? 0) <= 1 }
        let allOrNoWorkersHaveZones = mastersInZone.isEmpty || !zoneOfWorker.contains(-1)
        return isEven(mastersOnWorker) && isEven(mastersInZone) && allOrNoWorkersHaveZones
    }

    private typealias Move = (shard: Int, server: Int)

    /// Adds a master to the counts of its worker and zone (+1) or removes it (-1), and updates the cost.
    private mutating func adjustCounts(for master: Int, by change: Int) {
        let worker = workerOfServer[master]
        let zone = zoneOfWorker[worker]
        cost += costChange(ofWorker: worker, by: change) + costChange(ofZone: zone, by: change)
        mastersOnWorker[worker] += change
        if zone >= 0 { mastersInZone[zone] += change }
    }

    private func costChange(ofWorker worker: Int, by change: Int) -> Int {
        costChange(from: mastersOnWorker[worker], by: change, excess: Self.weights.workerExcess, squares: 1)
    }

    private func costChange(ofZone zone: Int, by change: Int) -> Int {
        guard zone >= 0 else { return 0 }
        let weights = Self.weights
        return costChange(
            from: mastersInZone[zone], by: change, excess: weights.zoneExcess, squares: weights.zoneSquares)
    }

    private func costChange(from masters: Int, by change: Int, excess: Int, squares: Int) -> Int {
        // A sum of squares is smallest if the masters are spread evenly.
        func domainCost(_ masters: Int) -> Int {
            max(0, masters - maxLostMasters) * excess + masters * masters * squares
        }
        return domainCost(masters + change) - domainCost(masters)
    }

    /// Makes the server its shard's master, updates the cost, and returns the move that undoes this.
    @discardableResult
    private mutating func promote(_ move: Move) -> Move {
        let oldMaster = masters[move.shard]
        adjustCounts(for: oldMaster, by: -1)
        masters[move.shard] = move.server
        adjustCounts(for: move.server, by: 1)
        return (move.shard, oldMaster)
    }

    private func cost(after move: Move) -> Int {
        let oldWorker: Int = workerOfServer[masters[move.shard]]
        let newWorker: Int = workerOfServer[move.server]
        guard oldWorker != newWorker else { return cost }
        let newCost: Int = cost + costChange(ofWorker: oldWorker, by: -1) + costChange(ofWorker: newWorker, by: 1)
        let oldZone: Int = zoneOfWorker[oldWorker]
        let newZone: Int = zoneOfWorker[newWorker]
        guard oldZone != newZone else { return newCost }
        return newCost + costChange(ofZone: oldZone, by: -1) + costChange(ofZone: newZone, by: 1)
    }

    /// Nil if neither one promotion nor two lower the cost.
    private mutating func nextMoves() -> [Move]? {
        if let single = bestMove() { return [single.move] }
        return bestPair()
    }

    /// The cheapest promotion in the shards from `firstShard` on; nil unless its cost is below `limit`, which defaults
    /// to the current cost.
    private func bestMove(from firstShard: Int = 0, below limit: Int? = nil) -> (move: Move, cost: Int)? {
        var best: (move: Move, cost: Int)?
        var lowestCost = limit ?? cost
        for shard in firstShard..<shards.count {
            for server in shards[shard] where server != masters[shard] {
                let newCost = cost(after: (shard, server))
                guard newCost < lowestCost else { continue }
                best = ((shard, server), newCost)
                lowestCost = newCost
            }
        }
        return best
    }

    /// The two promotions that together lower the cost most. The one that costs less by itself comes first.
    private mutating func bestPair() -> [Move]? {
        var pair: (Move, Move)? = nil
        var lowestCost: Int = cost
        for shard in shards.indices {
            for server in shards[shard] where server != masters[shard] {
                let undo = promote((shard, server))
                if let second = bestMove(from: shard + 1, below: lowestCost) {
                    pair = ((shard, server), second.move)
                    lowestCost = second.cost
                }
                promote(undo)
            }
        }
        guard let (one, other) = pair else { return nil }
        return cost(after: one) <= cost(after: other) ? [one, other] : [other, one]
    }
}
