import SystemModel

extension CapacityModel {
    /// The cost for a month of a cluster like this one with other sizes; nil without `demand.prices`.
    ///
    /// Memory, cores and volumes are those of the pods. Without Kubernetes they are those of the hosts, or else of the
    /// servers. If memory has no price, a larger worker costs more in proportion to one of this cluster's.
    ///
    /// - Parameter today: the sizes of this cluster.
    package func monthlyCost(of sizes: Sizes, servers: Int, comparedWith today: Sizes) -> Double? {
        let prices = demand.purchasing.prices
        guard !prices.isEmpty else { return nil }
        let workers = sizes[.workers] ?? 0
        func total(onHosts resource: SizedResource, orEachServer amount: Double?) -> Double {
            if site.isBare, let size = sizes[resource] { return workers * size }
            return Double(servers) * (amount ?? 0)
        }
        let podMemory = sizes[.memoryLimit] ?? sizes[.memoryRequest] ?? sizes[.maxMemory]
        let bytes = total(onHosts: .workerMemory, orEachServer: podMemory)
        let cores = total(onHosts: .workerCores, orEachServer: site.isBare ? 1 : sizes[.cpuRequest] ?? sizes[.cpuLimit])
        let files = total(onHosts: .workerDisk, orEachServer: sizes[.volume])
        let pricedWorkers = prices.memory == nil ? sizes.workers(measuredIn: today) : workers
        let costs: [(price: Double?, amount: Double)] = [
            (prices.memory, bytes / 0x1p30), (prices.core, cores), (prices.volume, files / 0x1p30),
            (prices.worker, pricedWorkers),
        ]
        return costs.reduce(0) { $0 + ($1.price ?? 0) * $1.amount }
    }
}
