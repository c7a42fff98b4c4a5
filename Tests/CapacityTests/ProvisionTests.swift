import Kubernetes
import ModelFile
import SystemModel
import Testing

@testable import Capacity

@Suite("What to buy for a later demand")
struct ProvisionTests {
    /// The advised provision passes the plan's own checks.
    @Test(arguments: [200_000.0, 5_000_000, 30_000_000])
    func holds(keys: Double) throws {
        let model = try PlanTests.model {
            $0.keys = .init(keys, growth: .compound(perMonth: 0.05))
            $0.asOf = nil
        }
        let provision = try #require(Provision(model, months: 12))
        #expect((provision.demand.keys.value / keys - 1.796).magnitude < 0.01)
        var system = model.model
        guard case .kubernetes(var deployment) = system.deployment else { return #expect(Bool(false), "pods") }
        for index in deployment.containers.indices {
            deployment.containers[index].requests.memoryBytes = Int(provision.memoryRequest)
            deployment.containers[index].limits.memoryBytes = Int(provision.memoryLimit)
        }
        system.deployment = .kubernetes(deployment)
        let bought = CapacityModel(
            system, directives: model.directives, volumeBytes: provision.volume.map { Int($0) }, demand: model.demand)
        let share = Double(model.site.shardShares.count) / Double(provision.shards)
        let limits =
            bought.limits(provision.demand.scaled(by: share), .server)
            + bought.limits(
                provision.demand.scaled(by: share), .storage)
        for limit in limits where ["memory.request", "memory.limit", "storage.volume"].contains(limit.name) {
            #expect(limit.ratio <= 1, "\(limit.name): \(limit.use) of \(limit.capacity)")
        }
        #expect(provision.servers == 2 * provision.shards && provision.workers > 1)
        let crowd = (Double(provision.servers) / Double(provision.workers - 1)).rounded(.up)
        #expect(provision.workerMemory >= crowd * provision.memoryRequest)
    }

    @Test("What one thread or one server can't carry is shared out")
    func shards() throws {
        let large = try PlanTests.model { $0.keys = .init(2e9) }
        let provision = try #require(Provision(large, months: 1))
        #expect(provision.shards > 10 && provision.memoryRequest <= 36 * 0x1p30)
        let busy = try PlanTests.model { $0.writes = .init(500_000) }
        #expect(try #require(Provision(busy, months: 1)).shards > 6)
        #expect(
            Provision(
                try PlanTests.model {
                    $0.keys = .init(0); PlanTests.quiet(&$0)
                }, months: 1) == nil)
    }

    @Test("demand.growth is that of all amounts, wherever it stands among the settings")
    func growth() throws {
        let settings = ["demand.growth=5%/month", "demand.keys=2M", "demand.writes=100"]
        let demand = try DemandReader.read(overrides: settings)
        #expect(demand.keys.value == 2_000_000)
        #expect((demand.keys.after(months: 1) - 2_100_000).magnitude < 1)
        #expect(demand.writes.growth == demand.keys.growth && demand.reads.value == 0)
    }
}
