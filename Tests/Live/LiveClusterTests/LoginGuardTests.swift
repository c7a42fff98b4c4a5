import RedisClient
import RedisCluster
import Testing

@testable import LiveCluster

/// Server n has the address 10.0.0.n. Server 1 answers, and lists server 2.
@Suite("The password and failed addresses")
struct LoginGuardTests {
    private static let first = ServerAddress(host: "10.0.0.1", port: 6379)
    private static let second = ServerAddress(host: "10.0.0.2", port: 6379)

    private static func view(_ flags: String, ping: Int, _ link: String) -> String {
        let ids: [String] = ["1", "2"].map { String(repeating: $0, count: 40) }
        return "\(ids[0]) 10.0.0.1:6379@16379 myself,master - 0 1 1 connected 0-99\n"
            + "\(ids[1]) 10.0.0.2:6379@16379 \(flags) - \(ping) 1 2 \(link) 100-16383\n"
    }

    private struct Recorder {
        var follower = ClusterFollower(interval: 50_000)
        var loginGuard = LoginGuard()

        init(seeds: [ServerAddress] = [first]) { _ = follower.begin(seeds: seeds) }

        mutating func hear(_ view: String) { _ = follower.answered(0, .nodes(Array(view.utf8)), sent: 1, received: 2) }

        mutating func permission(at addressID: Int = 1, seconds: Int64 = 1) -> LoginGuard.Permission {
            loginGuard.permission(at: addressID, of: follower, now: seconds * 1_000_000)
        }
    }

    @Test("An address stays barred until a member has a pong from it, even if only the ping time shows that")
    func untilReached() {
        var recorder = Recorder()
        recorder.hear(Self.view("master,fail?", ping: 5, "disconnected"))
        #expect(recorder.permission() == .afterProbe)
        recorder.hear(Self.view("master,fail", ping: 5, "disconnected"))
        #expect(recorder.permission() == .withheld)
        recorder.hear(Self.view("master,fail", ping: 5, "connected"))
        #expect(recorder.permission() == .withheld)
        recorder.hear(Self.view("master,fail", ping: 0, "connected"))
        #expect(recorder.permission() == .granted)
    }

    @Test("Without a quorum, PFAIL bars the address of a server that the recorder has lost")
    func withoutQuorum() {
        var recorder = Recorder()
        recorder.hear(Self.view("master", ping: 0, "connected"))
        let ownView: String = Self.view("myself,master", ping: 0, "connected").replacing(
            "myself,", with: "", maxReplacements: 1)
        _ = recorder.follower.answered(1, .nodes(Array(ownView.utf8)), sent: 1, received: 2)
        _ = recorder.follower.failed(1, .refused, asked: 3, failed: 4)
        #expect(recorder.permission() == .granted)
        recorder.hear(Self.view("master,fail?", ping: 5, "disconnected"))
        #expect(recorder.permission() == .withheld)
    }

    @Test("An address stays barred when the members fall silent")
    func silentMembers() {
        var recorder = Recorder()
        recorder.hear(Self.view("master,fail", ping: 5, "disconnected"))
        #expect(recorder.permission() == .withheld)
        _ = recorder.follower.failed(0, .refused, asked: 3, failed: 4)
        #expect(recorder.permission() == .withheld && recorder.permission(at: 0) == .granted)
    }

    @Test("A recent list of the pods vouches for the address of one that has not ended")
    func pods() {
        var recorder = Recorder()
        recorder.hear(Self.view("master,fail", ping: 5, "disconnected"))
        var pod = PodObservation(name: "cache-1", worker: "a", phase: "Running", addresses: [Self.second.host])
        _ = recorder.follower.show([pod], at: 0)
        #expect(recorder.permission() == .granted && recorder.permission(seconds: 60) == .withheld)
        pod.phase = "Failed"
        _ = recorder.follower.show([pod], at: 0)
        #expect(recorder.permission() == .withheld)
    }

    @Test("Before the first view, the seeds take turns")
    func seeds() {
        var recorder = Recorder(seeds: [Self.first, Self.second])
        #expect(recorder.permission(at: 0) == .afterProbe && recorder.permission() == .withheld)
        recorder.loginGuard.noteResult(at: 0)
        #expect(recorder.permission() == .afterProbe)
        recorder.hear(Self.view("master,fail", ping: 5, "disconnected"))
        #expect(recorder.permission() == .withheld)
    }

    @Test("One FAIL flag bars an address, unless a current view reaches it")
    func severalViews() throws {
        let failed = try ClusterView(parsing: Self.view("master,fail", ping: 5, "disconnected"))
        let suspected = try ClusterView(parsing: Self.view("master,fail?", ping: 5, "connected"))
        let reached = try ClusterView(parsing: Self.view("master", ping: 0, "connected"))
        #expect(FailedAddresses(in: [suspected, failed]).contains(Self.second))
        #expect(FailedAddresses(in: [failed], staleViews: [reached]).contains(Self.second))
        #expect(!FailedAddresses(in: [failed, reached]).contains(Self.second))
        #expect(!FailedAddresses(in: [suspected]).contains(Self.second))
    }
}
