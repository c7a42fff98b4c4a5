import Foundation
import Quantities
import Synchronization
import SystemModel
import Testing

@testable import Experiments

@Suite("A sweep in parts")
struct PartTests {
    private let folder = FileManager.default.temporaryDirectory.appending(path: "parts-\(UUID().uuidString)").path

    private static func sweep() throws -> Sweep {
        let alternatives = try ["2000", "5000"].map { value in
            let (model, scenario) = try Shipped.sixProcesses("cluster-node-timeout=\(value)")
            return Alternative(name: "timeout=\(value)", values: [value], model: model, scenario: scenario)
        }
        return Sweep(
            alternatives: alternatives, statistics: [.quantile(.anySlotUnserved, 0.5)],
            plan: RunCountPlan(runCount: 7), seed: 3)
    }

    private func file(_ part: Int) -> String { "\(folder)/\(part).jsonl" }

    private func run(_ number: Int, of count: Int, digest: String = "d", stopAfter limit: Int = .max) throws -> Bool {
        let asked = Atomic<Int>(0)
        return try PartTests.sweep().run(
            try #require(SweepPart(number: number, of: count)), into: file(number), digest: digest,
            command: ["sweep", "x"], threads: 1,
            shouldStop: { asked.wrappingAdd(1, ordering: .relaxed).newValue > limit })
    }

    @Test("Every run belongs to exactly one part, for any counts")
    func shares() {
        for (alternatives, runCount, count) in [(1, 1, 1), (2, 7, 3), (3, 5, 20), (7, 100, 40)] {
            let all = (1...count).flatMap { number in
                SweepPart(number: number, of: count)?.shares(alternatives: alternatives, runCount: runCount)
                    .flatMap { share in share.runs.map { share.alternative * runCount + $0 } } ?? []
            }
            #expect(all == Array(0..<alternatives * runCount))
        }
        #expect(SweepPart(number: 0, of: 3) == nil && SweepPart(number: 4, of: 3) == nil)
    }

    @Test("Parts merge into a single machine's journal, even if one was interrupted and one is duplicated")
    func merged() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let sweep = try PartTests.sweep()
        let journal = try SweepJournal(
            path: folder + "/whole", digest: "d", alternatives: sweep.alternatives.map(\.name))
        _ = try sweep.run(threads: 1, journal: journal)
        for number in [3, 1] { #expect(try run(number, of: 3)) }
        #expect(try !run(2, of: 3, stopAfter: 2))
        let unfinished = #expect(throws: JournalError.self) { try PartMerger([1, 2, 3].map(file)) }
        #expect("\(try #require(unfinished))".contains("2.jsonl:1:1: can't be joined: it has 2 of 5 runs"))
        #expect(try run(2, of: 3))
        let merger = try PartMerger([3, 1, 2, 1].map(file))
        try merger.write(to: folder + "/joined")
        let files = try ["joined", "whole"].map { try Data(contentsOf: URL(filePath: "\(folder)/\($0)")) }
        #expect(files[0] == files[1] && !files[0].isEmpty)
        let missing = #expect(throws: JournalError.self) { try PartMerger([file(2)]) }
        #expect("\(try #require(missing))".contains("of 3 parts these are missing: 1, 3"))
        try FileManager.default.removeItem(atPath: file(1))
        _ = try run(1, of: 3, digest: "other")
        let strange = #expect(throws: JournalError.self) { try PartMerger([2, 1, 3].map(file)) }
        #expect("\(try #require(strange))".contains("a different study"))
    }
}
