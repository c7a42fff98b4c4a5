import Foundation
import RedisClient
import Testing

@testable import LiveCluster
@testable import LiveClusterTests

@Suite("Failures of a port forward")
struct TunnelTests {
    private func time(_ milliseconds: Int64) -> Instant { Instant(nanoseconds: milliseconds * 1_000_000) }

    private var connected: TunnelEvidence {
        var evidence = TunnelEvidence()
        _ = evidence.connected(at: time(0))
        return evidence
    }

    @Test("A broken forward is no death, and a death behind it has no exact time")
    func broken() {
        var evidence: TunnelEvidence = connected
        let first = evidence.failed(.reset, isTunnelBroken: true, asked: time(100), now: time(110))
        let second = evidence.failed(.refused, isTunnelBroken: false, asked: time(200), now: time(900))
        #expect(first?.failure == .tunnelLost && second?.failure == .closedBehindTunnel)
        #expect(second?.failed == time(900))
    }

    @Test("A death is dated by the first unanswered poll, with a margin for the forward's delay")
    func lateClose() {
        var evidence: TunnelEvidence = connected
        evidence.noteReply(after: .milliseconds(80))
        let report = evidence.failed(.reset, isTunnelBroken: false, asked: time(100), now: time(1100))
        #expect(report?.failure == .closedBehindTunnel && report?.failed == time(260))
    }

    @Test("A server is silent only if a second forward gets no answer either")
    func stall() {
        let timeout = RedisError.timeout(waitingFor: "reply", after: .seconds(2))
        var evidence: TunnelEvidence = connected
        let first = evidence.failed(timeout, isTunnelBroken: false, asked: time(100), now: time(2100))
        var recovered: TunnelEvidence = evidence
        let afterRecovery = recovered.connected(at: time(2400))
        let second = evidence.failed(timeout, isTunnelBroken: false, asked: time(2200), now: time(4400))
        #expect(first == nil && afterRecovery?.failure == .tunnelLost)
        #expect(second?.failure == .timeout && second?.asked == time(100))
    }

    @Test("A pod's new address uses its forward, and closing ends the process")
    func process() async throws {
        let script: String = "echo 'Forwarding from 127.0.0.1:4711 -> 6379'; exec sleep 60"
        let forwards = PodForwards(kubectl: ["sh", "-c", script], port: 6379)
        let server = ServerAddress(host: "127.0.0.9", port: 6379)
        await #expect(throws: RedisError.self) { try await forwards.entrance(to: server) }
        forwards.show([PodObservation(name: "redis-0", worker: nil, phase: "Running", addresses: [server.host])])
        #expect(try await forwards.entrance(to: server).port == 4711)
        #expect(await !forwards.hasBroken(to: server))
        forwards.close()
        #expect(await forwards.hasBroken(to: server))
    }
}
