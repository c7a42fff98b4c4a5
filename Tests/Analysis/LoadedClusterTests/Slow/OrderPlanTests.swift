import Capacity
import ModelFile
import PatchFolders
import Planning
import Requests
import Rollouts
import Runbook
import ScratchModels
import Survival
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import LoadedClusterTests
@testable import Sizing

@Suite("The plan of an order")
struct OrderPlanTests {
    private func write(_ sizes: Sizes, regressions: [EventRegression] = []) throws -> [String] {
        let cluster = DrawnCluster(isApart: true, settings: ["demand.keys=100k"])
        let change = SizeChange(sizes: sizes, neededMemory: 0x1p30)
        return try cluster.withInput { input in
            let today = try #require(CapacityModel(try input.read().model))
            let option = SizeOption(
                change: change, model: try cluster.model(adding: change.words(for: today)), isReadBack: true,
                months: nil, factor: 2, regressions: regressions)
            let plan = try #require(OrderPlan(option, today: today, StudyOptions(input, runs: 2, seed: 1)))
            let folder = try ScratchModel()
            return try withExtendedLifetime(folder) { try plan.write(to: folder.path + "/fix") }
        }
    }

    @Test("An order after which an event no longer recovers gets no plan")
    func harmfulEvent() {
        let refusal = #expect(throws: NoSafeWay.self) {
            try write(
                [.shards: 4, .workers: 8], regressions: [EventRegression(kind: .drain, effect: .stopsRecovering)])
        }
        #expect(refusal?.reason.contains("no longer recover") == true)
    }

    @Test("Today's pods get no replica buffer for which they would be OOM-killed")
    func largeBuffer() {
        let refusal = #expect(throws: NoSafeWay.self) { try write([.workers: 7, .replicaBuffer: 0x1p32]) }
        #expect(refusal?.reason.contains("no room for the larger replica buffer") == true)
    }

    @Test("Pods that fit only on larger workers get a plan that asks for those first")
    func largerWorkers() throws {
        let lines: [String] = try write([.workerMemory: 0x1p35, .memoryLimit: 0x1p34, .memoryRequest: 0x1p34])
        #expect(lines[0].contains("with workers of 32Gi") && lines[1].contains("restarts 6 pods"), "\(lines)")
    }

    @Test("An order whose rollout fails is refused, and so is not followed by a step that would fail too")
    func overfullPods() throws {
        let cluster = DrawnCluster(
            workerMemory: "64Gi", memory: "62Gi", isApart: true, settings: ["data=135GB", "demand.writes=15k"])
        try cluster.withInput { input in
            var request = CapacityRequest(StudyOptions(input, runs: 2, seed: 1))
            request.simulatesEvents = false
            request.isBrief = true
            let patch: PlannedPatch = try #require(try request.answer().answer.patch)
            let folder = try ScratchModel()
            let text: String = try withExtendedLifetime(folder) { try patch.write(to: folder.path + "/fix") }.joined()
            #expect(text.contains("rehearse apply refuses") && !text.contains("To apply it"), "\(text)")
            #expect(text.contains("Look for the cause with rehearse overview"), "\(text)")
        }
    }

    @Test("An order that no plan carries out gets no empty folder")
    func impossibleShards() throws {
        let workload: [String] = ["demand.keys=28M", "demand.reads=250k", "demand.writes=2k"]
        let cluster = DrawnCluster(workerMemory: "64Gi", cpuRequest: "1", settings: workload)
        try cluster.withInput { input in
            var request = CapacityRequest(StudyOptions(input, runs: 2, seed: 1))
            request.simulatesEvents = false
            request.isBrief = true
            let patch: PlannedPatch = try #require(try request.answer().answer.patch)
            let folder = try ScratchModel()
            let error: UsageError? = #expect(throws: UsageError.self) {
                try withExtendedLifetime(folder) { try patch.write(to: folder.path + "/fix") }
            }
            #expect("\(error as Any)".contains("even with handovers"))
        }
    }

    @Test("A plan with only the sizes waits for the workers too")
    func onlySizes() throws {
        let cluster = DrawnCluster(
            workerMemory: "3Gi", isApart: true,
            settings: ["demand.keys=60M", "demand.writes=20k", "demand.prices.worker=500", "demand.prices.memory=1"])
        try cluster.withInput { input in
            var request = CapacityRequest(StudyOptions(input, runs: 2, seed: 1))
            request.simulatesEvents = false
            request.isBrief = true
            let step: RolloutStep? = try request.answer().answer.patch?.fixes.first?.steps.first?.planned.first
            guard case .awaitWorkers(let order) = try #require(step) else { throw NoSafeWay("it does not wait") }
            #expect(order.count == 6 && order.memoryBytes > 3 << 30)
        }
    }
}
