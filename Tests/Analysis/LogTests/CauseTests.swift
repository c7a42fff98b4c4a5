import LogIncidents
import SavedText
import Testing

/// Causes and final states that the lines must support.
extension AftermathTests {
    private func text(_ logs: [[String]], events: String = "", containers: [String] = []) throws -> [IncidentText] {
        var settings = ClusterSettings(nodeTimeout: 5000)
        settings.containers = containers
        let read: ClusterLogs = try cluster(logs.map { log($0) })
        let reported: [PodEvent] = PodEvent.read(SourceFile(path: "events", text: events)).events
        return IncidentFinder(read, events: reported, settings: settings).incidents.map { IncidentText($0, in: read) }
    }

    private var replicas: [[String]] { Array(repeating: ["02.0 S Cluster state changed: ok"], count: 2) }

    @Test(arguments: [
        ("ConfigEpoch updated after importing slot 1", "DB saved on disk"),
        ("Import task 1 completed for slots: 1-4 (imported 0 keys)", "Migrate task 1 completed for slots: 1-4"),
        ("DB saved on disk", "Slot range [1, 4] is migrated from node \(old)"),
    ])
    func aMasterThatIsResetWithoutSlotsHasLeft(target: String, source: String) throws {
        let leaving: [String] = running + ["10.0 M \(source)", "20.0 M Cluster state changed: fail"]
        let found = try finder([leaving, running + ["10.0 M \(target)"]] + replicas)
        #expect(found.incidents.isEmpty && found.finalStates[0].condition == .removed)
        let missed: [String] = running + ["10.0 M \(target)", "21.0 M Marking node \(old) as failing"]
        #expect(try !finder([leaving, missed] + replicas).incidents.isEmpty)
    }

    @Test func serversThatHaveNeverRestartedHaveNoOldAddresses() throws {
        let logs: [[String]] = (1...4).map { number in
            [
                "01.0 M No cluster configuration found, I'm \(String(repeating: "\(number)", count: 40))",
                "01.1 M Ready to accept connections", "04.0 M Cluster state changed: ok",
                "30.0 M Cluster state changed: fail",
            ]
        }
        #expect(try finder(logs).finalStates.map(\.condition) == Array(repeating: .clusterDown, count: 4))
    }

    @Test func aMasterThatImportedSlotsHasNotLeft() throws {
        let lines: [String] = [
            "10.0 M ConfigEpoch updated after importing slot 1", "20.0 M Cluster state changed: fail",
        ]
        #expect(try finder([running + lines] + replicas).finalStates[0].condition == .clusterDown)
    }

    @Test(arguments: ["Cluster reset (user request from 'id=1').", "User requested shutdown..."])
    func anEmptyMasterLeavesWithoutAnIncident(line: String) throws {
        let emptied: String = "10.0 M My last slot was migrated to node \(new). I am now an empty primary."
        let found = try finder([running + [emptied, "20.0 M \(line)"]])
        #expect(found.incidents.isEmpty && found.finalStates.map(\.condition) == [.removed])
    }

    @Test(arguments: [(10, "well"), (9, "unknown")])
    func aCancelledForkIsRoutine(signal: Int, condition: String) throws {
        let warning: String = log(["10.0 M Background SLOT MIGRATION transfer terminated by signal \(signal)"])
        let found = IncidentFinder(try cluster([log(running) + warning.replacing("*", with: "#")]))
        #expect(found.finalStates.map(\.condition.rawValue) == [condition])
    }

    @Test(arguments: [
        ("redis", "liveness", [], "master cache-0 failed its liveness probe"),
        ("redis", "startup", [], "master cache-0 failed its startup probe"),
        ("db", "liveness", ["db"], "master cache-0 failed its liveness probe"),
        ("dns", "liveness", ["db"], "The container dns of cache-0 failed its liveness probe"),
        ("log-shipper", "startup", [], "The container log-shipper of cache-0 failed its startup probe"),
        ("redis-exporter", "liveness", [], "The container redis-exporter of cache-0 failed its liveness probe"),
    ])
    func aProbeBelongsToItsContainer(name: String, probe: String, servers: [String], phrase: String) throws {
        let killing: String = event("Killing, message: Container \(name) failed \(probe) probe", pod: 0, second: 19)
        let incident: IncidentText = try text([running + start + serving], events: killing, containers: servers)[0]
        #expect(incident.summary.contains("probe") == phrase.hasPrefix("master"))
        #expect((incident.summary + incident.why).contains(phrase))
    }

    @Test func aSidecarsRestartIsNoIncident() throws {
        let starts: String = [10, 30].map { event("Started, message: Started container dns", pod: 1, second: $0) }
            .joined()
        #expect(try finder([running, ["40.0 M Cluster state changed: ok"]], events: starts).incidents.isEmpty)
    }

    @Test func aDeletionDuringTheLossOfAWorkerIsNamed() throws {
        let peer: [String] = running + ["18.0 M Cluster state changed: fail", "30.0 M Cluster state changed: ok"]
        let events: String = event("Killing", pod: 0, second: 15) + event("NodeNotReady", pod: 2, second: 50)
        #expect(
            try text([start + serving, peer], events: events).map(\.summary)
                == ["a worker died or was cut off and master cache-0 was deleted"])
    }

    @Test(arguments: [
        ("Asynchronous AOF fsync is taking too long (disk is busy?).", "cache-0 and cache-1 waited for a slow disk"),
        ("Slow script detected: still in execution after 5000 milliseconds.", "cache-0 and cache-1 ran a slow script"),
        ("Clear FAIL state for node \(old): master without slots", "cache-1 missed node aaaaaaaa"),
    ])
    func aTraceOfDowntimeIsAnIncident(line: String, summary: String) throws {
        let logs: [[String]] = ["10.0", "11.0"].map { running + ["\($0) M \(line)"] }
        #expect(try text(logs).map(\.summary) == [summary] && finder(logs).incidents[0].downtime.longest == nil)
    }

    @Test func aSecondRestartBeforeTheRecoveryIsNamed() throws {
        let earlier: [String] = start.map { $0.replacing("21.0", with: "19.0") }
        #expect(try text([running + earlier + start + serving])[0].summary.contains("cache-0 restarted again"))
        #expect(try !text([running + start + serving])[0].summary.contains("again"))
    }

    @Test(arguments: [
        ("Currently unable to failover: Failover attempt expired.", "noMaster"), ("DB saved on disk", "noMaster"),
        ("Failover election won: I'm the new master.", "well"),
        ("Successful partial resynchronization with master.", "well"),
        ("Clear FAIL state for node \(old): is reachable again and nobody is serving its slots", "well"),
    ])
    func aShardHasNoMasterUntilItsElectionEnds(line: String, condition: String) throws {
        let found = try finder([["10.0 S Starting a failover election for epoch 8.", "20.0 S \(line)"]])
        #expect(found.finalStates.map(\.condition.rawValue) == [condition])
        #expect(found.finalStates[0].mayFailOver == line.hasPrefix("DB saved"))
    }

    @Test(arguments: [(16, true), (50, false)])
    func aFailoverMayFollowTheFirstRefusals(last: Int, isOpen: Bool) throws {
        let lines: [String] = (10...last).map { "\($0).0 S Error condition on socket for SYNC: Connection refused" }
        let incident: IncidentText = try text([["09.9 S Connecting to MASTER 10.0.0.1:6379"] + lines])[0]
        #expect(incident.why.contains("too soon") == isOpen && !incident.why.contains("can't take over"))
    }

    @Test(arguments: [
        ("Client id=1 flags=S closed for overcoming of output buffer limits.", "client-output-buffer-limit"),
        ("Disconnecting timedout replica (streaming sync): 10.0.0.2:6379", "repl-timeout"),
    ])
    func aDroppedReplicaHasACauseAndAFix(line: String, directive: String) throws {
        let incidents: [IncidentText] = try text([
            ["10.0 M \(line)", "10.1 M Connection with replica 10.0.0.2:6379 lost."]
        ])
        #expect(incidents.count == 1 && incidents[0].summary.contains("dropped a replica"))
        #expect(incidents[0].nextStep?.contains(directive) == true)
    }
}
