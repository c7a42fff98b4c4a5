import Foundation
import Kubernetes
import ModelFile
import Randomness
import RedisCluster
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import CapacityTests

@Suite("The table of sizes")
struct SizingTests {
    private func table(_ model: CapacityModel, months: Double) -> SizeTable {
        let limits = LimitForecast.all(of: model).sorted { $0.months ?? .infinity < $1.months ?? .infinity }
        return SizeTable(model, limits: limits, months: months)
    }

    /// The model with other sizes. A resource without one stays as it is.
    private func resized(_ model: CapacityModel, _ sizes: [SizedResource: Double]) throws -> CapacityModel {
        var (system, directives) = (model.model, model.directives)
        guard case .kubernetes(var deployment) = system.deployment else { throw CancellationError() }
        for index in deployment.containers.indices {
            if let size = sizes[.memoryRequest] { deployment.containers[index].requests.memoryBytes = Int(size) }
            if let size = sizes[.memoryLimit] { deployment.containers[index].limits.memoryBytes = Int(size) }
        }
        for index in deployment.objects.nodes.indices {
            if let size = sizes[.workerMemory] { deployment.objects.nodes[index].allocatable.memoryBytes = Int(size) }
            if let size = sizes[.workerCores] {
                deployment.objects.nodes[index].allocatable.cpuMilli = Int(size * 1000)
            }
        }
        system.deployment = .kubernetes(deployment)
        if let size = sizes[.backlog] { system.conf.replicationBacklogBytes = Int64(size) }
        if let size = sizes[.replicaBuffer] {
            (directives.replicaBufferHard, directives.replicaBufferSoft) = (
                max(size, directives.replicaBufferHard), size
            )
        }
        directives.maxMemory = sizes[.maxMemory] ?? directives.maxMemory
        let volume = sizes[.volume] ?? model.volumeBytes
        return CapacityModel(system, directives: directives, volumeBytes: volume.map { Int($0) }, demand: model.demand)
    }

    @Test(
        "A size is raised only if it would fill within the period, and the table's sizes never fill", arguments: 0..<40)
    func datesAgreeWithSizes(seed: UInt64) throws {
        var random = RandomStream(key: seed)
        func draw(_ low: Double, _ high: Double) -> Double { low * pow(high / low, random.uniform()) }
        let growth = Demand.Growth.compound(perMonth: draw(1.001, 1.15) - 1.02)
        let base = try ReferenceCapacity.model { demand in
            demand.keys = .init(draw(1e5, 3e7), growth: growth)
            demand.writes = .init(draw(10, 1e5), growth: growth)
        }
        let uses = base.uses(base.demand)
        let peak = uses.largest(\.largest.resident)
        let limit = (peak * draw(0.8, 3)).rounded()
        let model = try resized(
            base,
            [
                .memoryLimit: limit, .memoryRequest: (limit * draw(0.5, 1)).rounded(),
                .maxMemory: (limit * draw(0.3, 0.9)).rounded(), .workerMemory: (peak * draw(5, 20)).rounded(),
                .volume: (uses.largest(\.files.peak) * draw(0.8, 3)).rounded(),
            ])
        let months = seed.isMultiple(of: 5) ? 0 : draw(1, 18)
        let sizing = table(model, months: months)
        func isShort(_ resources: SizedResource...) -> Bool { resources.contains { sizing[$0]?.isShort == true } }
        for size in sizing.sizes where SizedResource.ofServer.contains(size.resource) && !size.limits.isEmpty {
            let fills = size.limits.contains { $0.isReached(within: months) }
            #expect(fills == size.isShort || isShort(.backlog, .replicaBuffer) && size.isShort, "\(size)")
        }
        let needed = Dictionary(uniqueKeysWithValues: sizing.sizes.map { ($0.resource, $0.needed) })
        #expect(try #require(needed[.memoryRequest]) <= #require(needed[.memoryLimit]))
        #expect(try #require(needed[.maxMemory]) <= #require(needed[.memoryLimit]))
        // As with --patch, a buffer that is large enough stays as it is.
        let bought = try resized(model, needed.filter { $0.key != .replicaBuffer || isShort(.replicaBuffer) })
        for limit in bought.limits(sizing.demand) {
            guard let resource = SizedResource(setting: limit), SizedResource.ofServer.contains(resource) else {
                continue
            }
            #expect(limit.ratio <= 1, "\(limit.name): \(limit.use) of \(limit.capacity)")
        }
    }

    @Test("Slots take their part of a measured shard along")
    func rebalancing() throws {
        var model = try ReferenceCapacity.model().model
        model.initialState.slots = [0...12_287, 12_288...14_335, 14_336...16_383]
        var demand = Demand()
        demand.shards = [6, 1, 1].map { Demand.Shard(memory: $0, snapshot: $0, writes: $0, reads: 1) }
        #expect(model.hasUnevenSlots)
        for count in 2...5 {
            let shards = demand.rebalanced(from: model, to: count).shards
            #expect(shards.count == count && shards.allSatisfy { ($0.memory - 8 / Double(count)).magnitude < 1e-9 })
            #expect((shards.map(\.reads).reduce(0, +) - 3).magnitude < 1e-9)
        }
    }

    @Test("A trend starts at today's usage, and stays within its band")
    func trends() throws {
        let model = try ReferenceCapacity.model()
        let trends = UsageTrend.all(of: model, sizing: table(model, months: 12))
        let volume = try #require(trends.first { $0.resource == .volume })
        #expect(volume.points.first?.use == model.uses(model.demand).largest(\.files.peak))
        #expect(volume.points.last?.months == 15 && volume.points.last?.limit == 200e6)
        #expect(trends.flatMap(\.points).allSatisfy { $0.range.contains($0.use) })
        #expect(try #require(volume.points.last).range.upperBound > #require(volume.points.last).use)
    }

    @Test("The worker that remains takes all six pods")
    func losses() throws {
        let model = try ReferenceCapacity.model()
        let losses = LossLoad.worst(of: model, sizing: table(model, months: 0))
        #expect(losses.map(\.kind) == [.worker])
        #expect(losses.first?.workers.map(\.load.podsWithAll) == [6] && losses.first?.homeless == 0)
    }

    @Test("demand.growth applies to all amounts, regardless of the order of settings")
    func growth() throws {
        let settings = ["demand.growth=5%/month", "demand.keys=2M", "demand.writes=100"]
        let demand = try DemandReader.read(overrides: settings)
        #expect(demand.keys.value == 2_000_000)
        #expect((demand.keys.after(months: 1) - 2_100_000).magnitude < 1)
        #expect(demand.writes.growth == demand.keys.growth && demand.reads.value == 0)
    }
}
