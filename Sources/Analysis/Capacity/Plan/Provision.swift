import Glibc
package import SystemModel

/// What to ask for so that a later demand fits, and still does with a worker lost. Bytes and cores.
package struct Provision: Sendable {
    package let months: Double
    /// The demand at that time.
    package let demand: Demand
    package let shards: Int
    package let servers: Int
    /// Per server: the request covers peak use, and the limit holds even if copy-on-write duplicates every page.
    package let memoryRequest: Double
    package let memoryLimit: Double
    /// Nil if redis.conf sets none today.
    package let maxMemory: Double?
    /// Its files at their largest; nil if it writes none.
    package let volume: Double?
    package let cores: Double
    /// For the servers alone.
    package let workers: Int
    package let workerMemory: Double
    package let workerCores: Double

    /// Above this thread utilisation, clients notice the queueing.
    private static let mostThread = 0.7
    /// A larger server stops for 0.4 s whenever it forks, and needs minutes for each full copy.
    private static let largestServer = 32 * 0x1p30
    private static let mostShards = 1000
    /// Above these sizes, workers are added instead of enlarged. The memory bound applies if today's size is unknown.
    private static let largestWorker = 256 * 0x1p30
    private static let mostCores = 32.0
    /// The safety margin on provisioned resources.
    private static let margin = 1.1

    /// Nil without keys and without load, or where no number of shards is enough.
    package init?(_ model: CapacityModel, months: Double) {
        let then = model.demand.after(months: months)
        let today = model.site.shardShares.count
        guard today > 0, then.keys.value > 0 || then.reads.value + then.writes.value > 0 else { return nil }
        var (shards, uses) = (today, model.uses(then))
        while true {
            let thread = (uses.map(\.thread).max() ?? 0) / Self.mostThread
            let memory = (uses.map(\.largest.resident).max() ?? 0) / Self.largestServer
            let excess = max(thread, memory)
            guard excess > 1 else { break }
            // A server's base needs do not shrink with its share, so another iteration may be needed.
            shards = max(shards + 1, Int((Double(shards) * excess).rounded(.up)))
            guard shards <= Self.mostShards else { return nil }
            uses = model.uses(then.scaled(by: Double(today) / Double(shards)))
        }
        self.months = months
        self.demand = then
        self.shards = shards
        servers = shards * uses.count / today
        let largest = uses.map(\.largest.resident).max() ?? 0
        memoryRequest = Self.whole(largest * Self.margin)
        memoryLimit = max(memoryRequest, Self.whole(2 * (uses.map(\.steady).max() ?? 0)))
        let used = uses.map(\.memory.used).max() ?? 0
        maxMemory =
            model.directives.maxMemory > 0 ? max(model.directives.maxMemory, Self.whole(used * Self.margin)) : nil
        let files = uses.map(\.files.peak).max() ?? 0
        volume = files > 0 && files.isFinite ? Self.whole(files * Self.margin) : nil
        cores = max(0.1, ((uses.map(\.thread).max() ?? 0) * 10).rounded(.up) / 10)
        // The remaining workers take a lost worker's pods as evenly as possible, while one child process writes.
        let (servers, request, each) = (servers, memoryRequest, cores)
        let room = max(model.site.workers.compactMap(\.memoryBytes).max() ?? Self.largestWorker, 2 * request)
        func crowd(_ machines: Int) -> Double { (Double(servers) / Double(max(1, machines - 1))).rounded(.up) }
        var machines = max(1, model.usedWorkers(uses).count)
        while crowd(machines) > 1, crowd(machines) * request > room || crowd(machines) * each > Self.mostCores {
            machines += 1
        }
        workers = machines
        workerMemory = Self.whole(crowd(machines) * request)
        workerCores = (crowd(machines) * each).rounded(.up) + 1
    }

    /// Rounds to a conventional size: a multiple of an eighth of the next lower power of two.
    private static func whole(_ bytes: Double) -> Double {
        let step = max(0x1p20, exp2(floor(log2(max(bytes, 1)))) / 8)
        return (bytes / step).rounded(.up) * step
    }
}
