import Capacity
import CapacityChecks
import Foundation
import LiveModel
import RedisClient
import RedisCluster
import Statistics
import SystemModel
import Testing

@testable import CapacityTests

/// Measurements on a real redis-server during the tests. `make capacity-checks` measures more, and for longer.
@Suite(
    "The formulas hold on a real server",
    .enabled(
        if: FileManager.default.isExecutableFile(atPath: FormulaMeasurements.defaultBinary),
        "NO SERVER BINARY: formulas are not checked; install redis-server"))
struct RealServerFormulaTests {
    static let measurements = FormulaMeasurements()

    @Test("Memory per key matches within 3 %")
    func memory() async throws {
        typealias Case = (kind: Demand.ValueClass.Kind, elements: Int, size: Int, keys: Int, expiring: Bool)
        var cases: [Case] = [10, 45, 1000].map { size in (.string, 1, size, 4000, false) }
        cases.append((.string, 1, 100, 4000, true))
        cases += [.hash, .set, .list, .zset].map { kind -> Case in (kind, 8, 40, 2000, false) }
        cases.append((.hash, 200, 40, 100, false))
        try await Self.measurements.withServer { server in
            for (kind, elements, size, keys, expiring) in cases {
                // A server that gets no CPU time releases buffers meanwhile.
                let check = try await nearest(0.03) {
                    try await Self.measurements.memory(
                        server, kind, elements: elements, size: size, keys: keys, expiring: expiring
                    ).check
                }
                #expect(check.error.magnitude < 0.03, "\(check.setting): \(check.measured), formula \(check.formula)")
            }
        }
    }

    @Test("The sizes of a snapshot and of a connection match")
    func snapshotAndConnection() async throws {
        try await Self.measurements.withServer { server in
            let snapshot = try await Self.measurements.snapshot(server, size: 1000, keys: 1000).check
            #expect(snapshot.error.magnitude < 0.01)
            // A server that gets no CPU time releases buffers meanwhile.
            let connection = try await nearest(0.1) {
                try await Self.measurements.connection(server, count: 100).check
            }
            #expect(connection.error.magnitude < 0.1, "\(connection.measured)")
        }
    }

    @Test("The AOF grows by the size of the command, and is fsynced once per second")
    func appendOnly() async throws {
        let growth = try await Self.measurements.withServer(.writingAOF) { server in
            try await Self.measurements.appendOnly(server, size: 100, writes: 500).check
        }
        #expect(growth.error.magnitude < 0.001, "\(growth.measured)")
        // Four seconds contain three to five second boundaries.
        let commits = try await nearest(0.35) {
            try await Self.measurements.commits(writes: 20, atRandom: false, seconds: 4).check
        }
        #expect(commits.error.magnitude < 0.35, "\(commits.measured)")
    }

    @Test("Cluster bus messages of six nodes match within a third")
    func bus() async throws {
        let check = try await nearest(0.33) {
            try await Self.measurements.bus(nodes: 6, nodeTimeout: 2000, seconds: 4).check
        }
        #expect(check.error.magnitude < 0.33, "\(check.measured), formula \(check.formula)")
    }

    /// Repeats a timing-dependent measurement that a busy machine may have distorted, and takes the best of five.
    private func nearest(
        _ error: Double, _ measure: () async throws -> FormulaCheck
    ) async throws -> FormulaCheck {
        var nearest = try await measure()
        for _ in 0..<4 where nearest.error.magnitude >= error {
            let again = try await measure()
            if again.error.magnitude < nearest.error.magnitude { nearest = again }
        }
        return nearest
    }

    @Test("A live server's measurements replace the workload's values")
    func live() async throws {
        let (key, reading) = try await Self.measurements.withServer { server in
            (
                try await Self.measurements.memory(server, .string, size: 100, keys: 30_000, expiring: true),
                try await ClusterReading.read(
                    [server.address], options: .init(), watch: .milliseconds(200), sample: 100)
            )
        }
        #expect(reading.problems == [])
        let live = LiveDemand(reading)
        var base = Demand()
        base.keys = .init(5, growth: .compound(perMonth: 0.1))
        let demand = live.replacing(base)
        #expect(demand.keys == .init(30_000, growth: .compound(perMonth: 0.1)))
        #expect(demand.expiring == 1)
        #expect(reading.servers[0].hasBundledAllocator == (key.server.quantum == 8))
        #expect(demand.keySize.mean == 12)
        #expect(demand.values.map(\.kind) == [.string])
        #expect(demand.values[0].size.mean == 100)
        let perKey = try #require(demand.server.bytesPerKey)
        // The reading also includes other memory that the server has allocated since its start.
        #expect((perKey / key.value - 1).magnitude < 0.1, "\(perKey), measured \(key.value)")
        #expect(live.directives.contains("cluster-node-timeout=15000"))
        #expect(demand.provenance.contains { $0.path == "keys" && $0.source.hasPrefix("live:") })
    }
}
