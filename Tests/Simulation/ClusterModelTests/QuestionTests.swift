import Foundation
import ModelFile
import RedisCluster
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// Polling a server slows down its timer.
struct QuestionTests {
    private func simulation() throws -> ClusterSimulation {
        let path = Checkout.path("models/six-processes")
        let loaded = try ModelReader.read(directory: path)
        return ClusterSimulation(
            model: loaded.model, scenario: try loaded.scenario(named: "kill-master"), seed: 3)
    }

    /// PFAIL comes 50 ticks after an unanswered ping, at the first tick beyond 5 s. With a dead peer, the ticks of
    /// 7.0.15 came every 100.6 ms.
    private func clocks(askedEvery interval: Int64?) throws -> [Double] {
        let simulation = try simulation()
        var clocks: [Double] = []
        for runNumber in 0..<30 {
            _ = simulation.watch(runNumber, lead: 6_000_000_000, askedEvery: interval)
            let fault = simulation.wallClockAtFault
            for sight in simulation.watch.sights where sight.line.flags.has(.pfail) && sight.line.pingSent > fault {
                clocks.append(Double(sight.time) / 1e6 - Double(sight.line.pingSent - fault))
            }
        }
        return clocks
    }

    @Test func `questions put ticks off to whole milliseconds`() throws {
        let alone = quantile(try clocks(askedEvery: nil), 0.5)
        let asked = quantile(try clocks(askedEvery: 50_000_000), 0.5)
        #expect((5020...5045).contains(alone), "\(alone) ms")
        #expect((10...35).contains(asked - alone), "\(asked - alone) ms later")
    }

    @Test func `who only watches changes nothing`() throws {
        let simulation = try simulation()
        for runNumber in 0..<5 {
            #expect(simulation.watch(runNumber) == simulation.replicate(runNumber))
        }
    }
}
