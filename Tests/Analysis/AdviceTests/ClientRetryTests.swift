import Assessment
import ClusterAnswers
import ClusterModel
import Documents
import Randomness
import Requests
import Statistics
import SystemModel
import Testing

@testable import Clients
@testable import Studies

@Suite("After a partition, clients resume at TCP's next retry")
struct ClientRetryTests {
    private static let second: Int64 = 1_000_000_000

    private struct Sampler: WorldObserver {
        let sample: (Int64, ClusterSimulation) -> Void

        func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
            sample(time, world)
            return time + 50_000_000
        }
    }

    private func cut(seconds: Double) -> Action { .cutNode(.process(0), duration: Int64(seconds * 1e9)) }

    private func preset(_ name: String) throws -> ClientBehaviour { try #require(ClientBehaviour.preset(named: name)) }

    private func row(of client: ClientBehaviour, after action: Action) throws -> ClientStudy.Row {
        let model = try Models.load("six-processes")
        let event = ClientEvent(StandardFaults(model).scenario("test", action, horizon: 90 * Self.second))
        return ClientStudy(model, event, clients: [client], Effort(runCount: 5, seed: 1, threads: 2)).rows[0]
    }

    /// The median time until the client's writes succeed again, in seconds.
    private func recovery(of client: ClientBehaviour, after action: Action) throws -> Double {
        try row(of: client, after: action).back.p50.value / 1e9
    }

    /// The median of the longest gap between writes during a grey fault of 20 s, in seconds.
    private func longestGap(of name: String, in drop: PacketDrop) throws -> Double {
        let action = Action.dropPackets(.process(0), drop, duration: 20 * Self.second)
        return try row(of: preset(name), after: action).busy.longest.p50.value / 1e9
    }

    /// Calls `sample` every 50 ms from just before the fault.
    private func observe(_ action: Action, _ sample: @escaping (Int64, ClusterSimulation) -> Void) throws {
        let model = try Models.load("six-processes")
        let scenario = StandardFaults(model).scenario("test", action, horizon: 6 * Self.second)
        var sampler = Sampler(sample: sample)
        _ = ClusterSimulation(model: model, scenario: scenario, seed: 1)
            .replicate(0, observedBy: &sampler, from: -25_000_000)
    }

    @Test(
        "An open connection waits for its retransmission, but not for a frozen server's",
        arguments: ["lettuce", "ioredis", "valkey-py", "redis-py", "node-redis", "valkey-glide"])
    func openConnection(name: String) throws {
        #expect((3...3.7).contains(try recovery(of: preset(name), after: cut(seconds: 2))))
        let freeze = Action.freeze(.process(0), duration: 2 * Self.second)
        #expect((2...2.3).contains(try recovery(of: preset(name), after: freeze)))
    }

    @Test("The intervals double, also if the master has been replaced meanwhile")
    func longerCut() throws {
        #expect((13...15.5).contains(try recovery(of: preset("valkey-py"), after: cut(seconds: 10))))
    }

    @Test("A connect succeeds with a repeated SYN, long before its timeout", arguments: [false, true])
    func repeatedSyn(inBackground: Bool) throws {
        var client = try preset(inBackground ? "node-redis-advised" : "go-redis")
        client.connectTimeout = 60 * Self.second
        if inBackground {
            client.silentServerTimeout = Self.second / 10
            client.lostConnection = .awaited(.constant(1))
        } else {
            client.answerTimeout = Self.second / 10
        }
        #expect((3...3.5).contains(try recovery(of: client, after: cut(seconds: 2.5))))
    }

    @Test("Each client loses its own packets")
    func greyFaults() throws {
        #expect((0.2...1.5).contains(try longestGap(of: "lettuce", in: PacketDrop(loss: 0.05))))
        #expect((26...30).contains(try longestGap(of: "lettuce", in: PacketDrop(only: .data))))
        #expect((20...23).contains(try longestGap(of: "redis-py-advised", in: PacketDrop(only: .data))))
        // The link is up from 2 to 3 s, but an open connection retries at 1.7 and 3.3 s.
        let flapping = PacketDrop.Flapping(down: 2 * Self.second, up: Self.second)
        #expect(try longestGap(of: "lettuce", in: PacketDrop(flapping: flapping)) > 6)
    }

    @Test("The answer for packet loss gives the longest gap, not the end of the fault")
    func headline() throws {
        let options = try StudyOptions(model: "two-hosts", runs: 2)
        let result = try ClientsResult.answer(options, scenario: "packet-loss", clients: ["lettuce"]).result
        #expect(result.study.answer.hasPrefix("In packet-loss, the longest gap between two writes to a shard is "))
    }

    @Test("Timeouts end the retries")
    func timeouts() throws {
        var rng = RandomStream(seed: 1, runNumber: 0, purpose: .client, entity: 0)
        var delays: [Int64?] = []
        var stalls: [RequestStall?] = []
        try observe(cut(seconds: 4.5)) { time, world in
            guard time > 0, delays.isEmpty else { return }
            delays = [1, 3].map {
                world.handshakeDelay(with: world.address(of: 0), at: time, timeout: 2 * Self.second, connects: $0, &rng)
            }
            stalls = [nil, 5 * Self.second].map { userTimeout in
                var socket = ClientSocket(to: 0, userTimeout: userTimeout, world)
                return socket.send(at: time, world, &rng)
            }
        }
        #expect(delays.map { $0.map { $0 / Self.second } } == [nil, 5])
        let ends = stalls.map { Double($0?.end ?? 0) / 1e9 }
        #expect((6.5...7.1).contains(ends[0]) && (5...5.1).contains(ends[1]))
        #expect(stalls.map { $0?.closesConnection } == [false, true])
    }

    /// With 1.5 s, the second SYN of the next connect gets through.
    @Test(
        "A flow of requests waits for the retry that its timeout allows",
        arguments: [(1, 2...2.001), (1.5, 2.5...2.6), (2.2, 2.199...2.201), (5, 3...3.6)]
            as [(Double, ClosedRange<Double>)])
    func requests(timeout: Double, expected: ClosedRange<Double>) throws {
        var clients = RetryingClients(timeout: timeout)
        var downtime: Double = 0
        var lastSilence: Double = 0
        try observe(cut(seconds: 2)) { time, world in
            let service = clients.service(ofPiece: 0, at: time, world)
            downtime = Double(service.downtime) / 1e9
            if service.writes == .silent { lastSilence = Double(time) / 1e9 }
        }
        #expect(expected.contains(downtime))
        #expect((0...0.05).contains(downtime - lastSilence))
    }
}
