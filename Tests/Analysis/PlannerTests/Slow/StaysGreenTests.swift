import Assessment
import Foundation
import InputFields
import ModelFile
import Randomness
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import PlannerTests
@testable import Planning
@testable import Requests
@testable import Studies

/// Each event begins with the placement and the roles that the last one left, after the failback job has run.
/// `PLAN_SEEDS=200` draws more clusters, and `PLAN_SEEDS=101-200` a part of them.
@Suite("A green cluster stays green")
struct StaysGreenTests {
    @Test(arguments: DrawnCluster.seeds)
    func fiveEvents(seed: Int) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-green-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let cluster = DrawnCluster(seed: seed)
        let input = try ClusterInput(cluster.write(into: folder), overrides: cluster.overrides)
        let loaded = try input.read()
        let today = Assessment(ClusterState(loaded.model), Effort(runCount: 12, seed: 1, threads: 1))
        let reader = input.patchReader(of: loaded)
        let plan = try Planner(today, reader: reader).plan()
        #expect(reader.read(plan.fixes)?.newFindings() == [], "\(cluster)")

        let left = plan.left.compactMap(\.deficit.kind)
        let green = FaultKind.allCases.filter { kind in !left.contains(kind) && plan.events.contains { $0.kind == kind }
        }
        try #require(!green.isEmpty, "\(cluster)")
        print("measured: seed \(seed): \(plan.fixes.map(\.kind.traits.id)) leaves \(left.map(\.rawValue)); \(cluster)")
        var (random, state) = (RandomStream(key: UInt64(seed)), plan.after.state)
        var history: [Fault] = []
        for step in 0..<5 {
            let faults = state.faults(of: green[random.below(green.count)])
            history.append(faults[random.below(faults.count)])
            let effort = Effort(runCount: 1, seed: UInt64(5 * seed + step), threads: 1)
            let run = try Assessment(state, effort).runs(of: history[step], count: 1)[0]
            try #require(run.harm == nil, "\(history): \(cluster)")
            state = ClusterState(state.model.placed(state.afterFailback(try #require(run.situations.last))))
            let fatal = green.filter { state.severity(byRulesOf: $0) >= .down }
            try #require(fatal.isEmpty, "\(history): \(cluster)")
        }
    }
}
