import Testing

@testable import ReportTests
@testable import Reports
@testable import Results

@Suite("Pictures of a placement")
struct PlacedClusterTests {
    private func cluster(replicaOfA machine: String) throws -> PlacedCluster {
        let servers = [("a0", "w0", true, 0), ("b0", "w1", true, 1), ("c0", "w2", true, 2), ("a1", machine, false, 0)]
            .map { AssumedPlacement.Server(server: $0.0, machine: $0.1, master: $0.2, shard: $0.3) }
        let slots = ["0-99", "100-199", "200-299"].enumerated().map { AssumedPlacement.SlotRange(shard: $0, slots: $1) }
        let placement = AssumedPlacement(
            known: true, probability: 1, trials: nil, servers: servers, slots: slots, fullCoverage: true)
        return try #require(PlacedCluster(placement, servers: servers, zones: []))
    }

    @Test("A replica on another worker takes over, one beside its master does not, and the others refuse writes")
    func losses() throws {
        let apart = try cluster(replicaOfA: "w1").losing(["w0"])
        #expect(apart.scene.slots.map(\.master) == ["a1", "b0", "c0"])
        #expect(apart.verdict == "Every slot accepts writes.")
        let together = try cluster(replicaOfA: "w0").losing(["w0"])
        #expect(together.scene.slots.map(\.reply) == ["no copy is left", "CLUSTERDOWN", "CLUSTERDOWN"])
        #expect(together.verdict.hasPrefix("Slots 0-99 have no copy left. The others refuse writes"))
    }

    @Test("Without a majority no replica is elected")
    func quorum() throws {
        let left = try cluster(replicaOfA: "w2").losing(["w0", "w1"])
        #expect(left.scene.slots.map(\.reply) == ["no election", "no copy is left", "CLUSTERDOWN"])
        #expect(left.verdict.contains("1 master of 3 left, but the quorum is 2"))
    }

    @Test("place draws the placement, and omits workers without pods")
    func today() throws {
        let servers: [ServerPlacement.Server] = [
            .init(name: "r-0", shard: 1, role: .master), .init(name: "r-1", shard: 1, role: .replica),
        ]
        var result = try Samples.placement()
        result.today = ServerPlacement(
            probability: 1, workers: [.init(name: "control", servers: []), .init(name: "w0", servers: servers)],
            unplaced: 0)
        let page = try HTMLPage([result.report(in: .file)], gnuplot: nil).text()
        #expect(
            page.contains("Shard 1 has its master and a replica on w0.") && page.contains("<b title=\"r-1\">r-1</b>"))
        #expect(!page.replacing(Stylesheet.text, with: "").contains("control") && !page.contains("<script"))
    }
}
