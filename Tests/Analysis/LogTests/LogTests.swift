import LogIncidents
import LogLines
import SavedText
import Testing

@Suite("Reading servers' logs")
struct LogScannerTests {
    @Test(arguments: [
        ("7:M 01 Jan 2027 12:00:00.000 * ", ""), ("7:M 01 Jan 12:00:00.000 # ", ""),
        ("[pod/cache-0/redis] 2027-01-01T12:00:00.000912Z 7:M 01 Jan 2027 14:00:00.000 * ", "cache-0"),
        ("\u{1B}[36mcache-1  |\u{1B}[0m 7:M 2027-01-01T13:00:00.000+01:00 * ", "cache-1"),
        ("Jan 01 12:00:00 db1 redis-server[7]: 7:M 01 Jan 2027 12:00:00.000 * ", "db1"),
        ("shop cache-2 redis 7:M 01 Jan 2027 12:00:00.000 * ", "cache-2"),
        (#"{node="w1", pod="cache-3"} 7:M 01 Jan 2027 12:00:00.000 * "#, "cache-3"),
        ("I0101 12:00:00.000756       1 log.go:16] 7:M 01 Jan 2027 12:00:00.000 * ", ""),
        ("k17,worker-0,7:M 01 Jan 2027 12:00:00.000 * ", ""),
        (#"pid=7 role=primary timestamp="1798804800000" level=notice message=""#, ""),
        (#"{"pid":7,"role":"primary","timestamp":"01 Jan 2027 12:00:00.000","level":"notice","message":""#, ""),
    ])
    func formats(prefix: String, label: String) throws {
        let long = String(repeating: "x", count: 10_000)
        let log: ProcessLog = try #require(scan(["\(long)\n\(prefix)Cluster state changed: ok\r\n"]).logs.first)
        #expect(log.source.label.name == label && log.source.pid == 7)
        #expect(log.entries.map(\.kind) == [.stateOk] && log.entries[0].time == now && log.entries[0].line == 2)
    }

    @Test func onlyRecognisedTextIsKept() {
        let text: String = log([
            "01.0 M argv[1]: secret", "02.0 M Marking node \(old) (<b>\u{1B}secret) as failing secret",
        ])
        #expect(scan([text]).logs[0].entries.map(\.message.text) == ["Marking node aaaaaaaa as failing"])
    }

    @Test(arguments: [
        "Node configuration loaded, I\u{2019}m", "Node\u{A0}configuration loaded,\u{202F}I'm",
        "Node configuration\u{200B} loaded, I\\u0027m", "Node configuration loaded, I\\u2019m",
    ])
    func lookalikeCharactersChangeNothing(message: String) {
        let entries: [LogEntry] = scan([log(["01.0 M \(message) \(old)"])]).logs[0].entries
        #expect(entries.map(\.kind) == [.loadedID] && entries.first?.message.node == old)
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func linesAreNumberedWithAnyEnding(ending: String) {
        let text: String = log(["01.0 M Cluster state changed: fail", "02.0 M Cluster state changed: ok"])
        #expect(scan([text.replacing("\n", with: ending)]).logs[0].entries.map(\.line) == [1, 2])
    }

    @Test func memoryIsLimited() {
        let scanner: LogScanner = scan([log((10..<60).map { "\($0).0 M Cluster state changed: ok" })], capacity: 10)
        #expect(scanner.droppedUntil != nil && scanner.logs[0].entries.count <= 10)
        #expect(scanner.logs[0].entries.last?.line == 50)
    }
}

@Suite("Incidents in logs")
struct IncidentFinderTests {
    private let created: [String] = [
        "00.0 M No cluster configuration found, I'm \(old)", "02.0 M Cluster state changed: ok",
    ]
    private let lost: [String] = [
        "20.0 S Connection with master lost.", "20.0 S Reconnecting to MASTER 10.0.0.1:6379",
        "20.0 S Error condition on socket for SYNC: Connection refused",
    ]
    private let election: [String] = [
        "27.0 S FAIL message received from \(new) about \(old)", "27.0 S Cluster state changed: fail",
        "28.0 S Starting a failover election for epoch 7.", "28.0 S Failover election won: I'm the new master.",
        "28.0 M Cluster state changed: ok",
    ]
    private let demotion: String = "40.0 M Configuration change detected. Reconfiguring myself as a replica of \(new)"

    private func incident(_ logs: [String]..., timeout: Int? = 5000, events: [PodEvent] = []) throws -> Incident {
        let settings = ClusterSettings(nodeTimeout: timeout)
        let all = IncidentFinder(try cluster(logs.map { log($0) }), events: events, settings: settings).incidents
        try #require(all.count == 1)
        return all[0]
    }

    @Test func creationIsNoIncident() throws { #expect(try IncidentFinder(cluster([log(created)])).incidents.isEmpty) }

    @Test func shutdownWithOverlappingFiles() throws {
        let found = try incident(created + ["19.5 M User requested shutdown..."], lost + election, election)
        #expect(found.cause == .shutdown && found.evidence.map(\.line) == [3])
        #expect(found.downtime.shortest == 8500 && found.downtime.longest == 8500)
    }

    @Test func missingLinesLeaveTheAnswerOpen() throws {
        let found = try incident(created, lost + election)
        #expect(found.cause == .processEnded && found.downtime.likely == 8000 && found.start.basis == .inferred)
        let cut = try incident(lost + election.prefix(2))
        #expect(!cut.downtime.hasEnded && cut.downtime.shortest == 7000 && cut.downtime.longest == nil)
    }

    @Test(arguments: [
        ("03.0 M DB saved on disk", "hang"), ("26.0 M Cluster state changed: fail", "cut"),
        ("20.0 M Asynchronous AOF fsync is taking too long (disk is busy?).", "slowDisk"),
    ])
    func theVictimExplainsItsSilence(line: String, cause: String) throws {
        let found = try incident(created + [line, demotion], election)
        #expect(found.cause.rawValue == cause && found.downtime.shortest <= 8000 && found.downtime.longest ?? 0 >= 8000)
    }

    @Test func aHangHasNoBeginning() throws {
        let lines: [String] = election + ["28.0 M Connection with master lost."]
        #expect(try incident(lines).cause == .unknown && incident(lines).start.basis == .fromTimeout)
        #expect(try incident(lines, timeout: nil).downtime.longest == nil)
    }

    @Test func anEventExplainsADeletedPod() throws {
        let text =
            "{kind: Event, involvedObject: {name: cache-0}, reason: Killing, lastTimestamp: '2027-01-01T12:00:19Z'}"
        let found = try incident(
            ["21.0 M Node configuration loaded, I'm \(old)", "23.0 M Cluster state changed: ok"],
            lost + ["21.1 S Master replied to PING"], events: PodEvent.read(SourceFile(path: "e", text: text)).events)
        #expect(found.cause == .shutdown && found.obstacle == .backInTime && found.downtime.longest == 4000)
    }

    @Test func staleReplicaAndResyncLoop() throws {
        let stale: String = "37.0 S Currently unable to failover: Disconnected from master for longer than allowed."
        #expect(try incident(lost + election.prefix(2) + [stale]).obstacle == .staleReplica)
        #expect(try incident((1...3).map { "\($0)0.0 S Full resync from master: x" }).cause == .resyncLoop)
    }

    @Test func anotherTimeZoneIsCorrected() throws {
        let voter: [String] = [
            "27.0 M Marking node \(old) as failing", "28.0 M Failover auth granted to \(new) for epoch 7",
        ]
        let logs: ClusterLogs = try cluster([log(lost + election, hour: 14), log(voter), log(voter)])
        #expect(logs.clockOffsets == [7_200_000, 0, 0] && IncidentFinder(logs).incidents.count == 1)
    }
}
