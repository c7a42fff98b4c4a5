package import SystemModel

/// How the use of one resource grows in the cluster as it is today.
package struct UsageTrend: Sendable {
    package struct Point: Sendable {
        package let months: Double
        package let use: Double
        /// The use if the workload grows more slowly or faster than stated.
        package let range: ClosedRange<Double>
        package let limit: Double?
    }

    package let resource: SizedResource
    package let points: [Point]

    /// The slower and the faster growth behind `Point.range`, as multiples of the stated rate.
    package static let growthRange = 0.5...1.5
    private static let steps = 12

    /// One trend per resource, from today until 25 % beyond `sizing.months`, or for a year if that is 0. Empty if
    /// nothing grows.
    ///
    /// - Parameter history: its range replaces that of the growth rates.
    package static func all(of model: CapacityModel, sizing: SizeTable, history: HistoryOutlook? = nil) -> [UsageTrend]
    {
        guard model.demand.grows else { return [] }
        let spanMonths = sizing.months > 0 ? sizing.months * 1.25 : 12
        let times = (0...steps).map { spanMonths * Double($0) / Double(steps) }
        // For each time, three readings: at the stated growth, at the slower and at the faster one.
        let readingsByTime = times.map { time in
            let ends =
                history.map { [$0.amounts(after: time, at: .low), $0.amounts(after: time, at: .high)] }
                ?? [growthRange.lowerBound, growthRange.upperBound].map { model.demand.after(months: time * $0) }
            return ([model.demand.after(months: time)] + ends).map { reading(of: model, at: $0) }
        }
        return sizing.sizes.compactMap { size in
            let points = zip(times, readingsByTime).compactMap { time, readings -> Point? in
                let uses = readings.compactMap { $0[size.resource]?.use }
                guard let use = uses.first, let low = uses.min(), let high = uses.max(), high.isFinite else {
                    return nil
                }
                return Point(months: time, use: use, range: low...high, limit: readings[0][size.resource]?.limit)
            }
            return points.contains { $0.use > 0 } ? UsageTrend(resource: size.resource, points: points) : nil
        }
    }

    /// The busiest server's or worker's use of each resource that can fill.
    private static func reading(
        of model: CapacityModel, at amounts: Demand
    ) -> [SizedResource: (use: Double, limit: Double?)] {
        let uses = model.uses(amounts)
        let limits = model.limits(amounts)
        func tightest(_ names: LimitUse.Name...) -> (use: Double, limit: Double?)? {
            limits.filter { names.contains($0.name) }.max { $0.ratio < $1.ratio }.map { ($0.use, $0.capacity) }
        }
        let readings: [SizedResource: (use: Double, limit: Double?)?] = [
            .memoryLimit: tightest(.memoryLimit) ?? (uses.largest(\.largest.resident), nil),
            .maxMemory: tightest(.maxMemory), .replicaBuffer: tightest(.resyncBuffer),
            .cpuRequest: tightest(.thread),
            .volume: tightest(.volume) ?? (uses.largest(\.files.peak), nil),
            .workerMemory: tightest(.workerMemory, .workerMemoryAfterLoss), .workerDisk: tightest(.disk),
        ]
        return readings.compactMapValues(\.self)
    }
}

/// The load on the remaining workers after one worker or one zone is lost.
package struct LossLoad: Sendable {
    package enum Kind: String, Sendable { case worker, zone }

    package let kind: Kind
    package let name: String
    package let workers: [(worker: ClusterSite.Worker, load: CapacityPlan.WorkerUse.Situation)]
    /// The number of lost servers that no other worker can take.
    package let homeless: Int
    package let shardsLost: Int

    /// The worker and the zone whose loss leaves another worker fullest.
    package static func worst(of model: CapacityModel, sizing: SizeTable) -> [LossLoad] {
        let site = model.site
        let uses = model.uses(sizing.demand)
        let occupiedWorkers = model.usedWorkers(uses)
        let workerLosses = occupiedWorkers.map { (name: site.workers[$0].name, lost: Set([$0])) }
        let zoneLosses = model.model.zones.map { zone in
            (name: zone.name, lost: Set(site.workers.indices.filter { zone.workers.contains(site.workers[$0].name) }))
        }.filter { !$0.lost.isDisjoint(with: occupiedWorkers) }
        return [(Kind.worker, workerLosses), (.zone, zoneLosses)].compactMap { kind, candidates in
            let loads = candidates.map { LossLoad(kind, $0.name, without: $0.lost, model, sizing.demand, uses) }
            return loads.filter { !$0.workers.isEmpty }.max { $0.utilisation < $1.utilisation }
        }
    }

    private init(
        _ kind: Kind, _ name: String, without lost: Set<Int>, _ model: CapacityModel, _ amounts: Demand,
        _ uses: [ServerUse]
    ) {
        self.kind = kind
        self.name = name
        let loads = model.situations(amounts, uses, without: lost)
        workers = loads.indices.filter { !lost.contains($0) && loads[$0].podsWithAll > 0 }.map {
            (model.site.workers[$0], loads[$0])
        }
        homeless = model.site.servers.count {
            $0.worker.map(lost.contains) == true && $0.fallbackWorkers.isSubset(of: lost)
        }
        shardsLost = model.site.shardsLost(without: lost)
    }

    /// The memory utilisation of the fullest worker. A worker of unknown size counts with its used bytes.
    private var utilisation: Double { workers.map { $0.load.largestWithAll / ($0.worker.room ?? 1) }.max() ?? 0 }
}

extension CapacityModel {
    /// Whether the other zones have the memory, the threads and the links for a workload, whichever zone is lost.
    package func holdsWithoutAnyZone(_ amounts: Demand) -> Bool {
        let normalUses = uses(amounts)
        return model.zones.allSatisfy { zone in
            let lost = Set(site.workers.indices.filter { zone.workers.contains(site.workers[$0].name) })
            let loads = situations(amounts, normalUses, without: lost)
            let workersHold = loads.indices.filter { !lost.contains($0) }.allSatisfy { index in
                loads[index].largestWithAll <= site.workers[index].room ?? .infinity
                    && max(loads[index].sent, loads[index].received) <= demand.hardware.workerBandwidth
            }
            return workersHold && uses(amounts, without: lost).largest(\.thread) <= 1
        }
    }
}
