import Alternatives
import ModelFile
import Planning
import RedisCluster
import Requests
import SystemModel
import Testing

@Suite("The words of a question are understood as people type them")
struct QuestionWordTests {
    private static let reference: String = HandEditTests.path(of: "two-nodes-six-pods")

    private func meaning(of line: String) throws -> String {
        let today = try ClusterInput([Self.reference]).read()
        let question = try WhatIfQuestion.parse(line.split(separator: " ").map(String.init), about: today)
        let settings = try question.alternatives(to: today).map { $0.settings.map(\.text).joined(separator: " ") }
        let events = question.chains.map { $0.map(\.text).joined(separator: " then ") }
        return (settings + question.steps.map(\.traits.id).sorted() + events).filter { !$0.isEmpty }.joined(
            separator: " | ")
    }

    @Test(arguments: Proposal.Kind.allCases)
    func theWordOfAFixMeansItsStep(step: Proposal.Kind) throws {
        let word: String = try #require(FixChange.step(step).word)
        #expect(try meaning(of: "\(word) drain") == "\(step.traits.id) | drain")
    }

    @Test(arguments: [
        ("nodes=3", "workers=3"), ("Workers = +1", "workers=3"), ("3 workers", "workers=3"), ("wokers=3", "workers=3"),
        ("nfs.latency=20ms", "nfs-latency=20ms"), ("timeout=2000", "timeout=2s"), ("timeout 2 s", "timeout=2s"),
        ("cluster-node-timeout=-50%", "timeout=2.5s"), ("timeout=2,15s", "timeout=2s | timeout=15s"),
        ("workers=3..4", "workers=3 | workers=4"), ("workers=3,storage=local", "workers=3 storage=local"),
        ("storage=10Gi", "volume=10Gi"), ("disk=local", "storage=local"), ("valkey:8", "version=valkey:8.1"),
        ("version=7.4", "version=redis:7.4"), ("keys=1,000,000", "demand.keys=1000000"), ("dataset=20GB", "data=20G"),
        ("kill 2 masters", "kill-master count=2"), ("traffic=1,500", "traffic=1500/s"), ("aof=off", "appendonly=no"),
        ("repl-timeout=2m", "repl-timeout=120"), ("writes=2x", "demand.writes=400/s"),
        ("no anti-affinity", "anti-affinity=none"), ("preStop=true pdb drain", "hook | pdb | drain"),
        ("node-failure node2", "lose-worker node=node2"), ("drain=node1", "drain node=node1"),
        ("for=1m nfs-stall", "nfs-stall for=1m"), ("nfs-stall for 5s,1m", "nfs-stall for=5s | nfs-stall for=1m"),
        ("kill-master kill-master", "kill-master then kill-master"), ("drain kill-master", "drain | kill-master"),
        ("drain then after 20s kill master", "drain then kill-master after=20s"),
        ("traffic=5x for=4h kill-master", "demand.peak=5x demand.peakFor=4h | kill-master"),
        ("peak=5x for=4h nfs-stall for=1m", "demand.peak=5x demand.peakFor=4h | nfs-stall for=1m"),
        ("traffic=2x nfs-stall for=1m", "traffic=3400/s | nfs-stall for=1m"),
        ("packet-loss=5%", "packet-loss loss=5%"), ("5% packet loss on node2", "packet-loss loss=5% node=node2"),
        ("packet-loss=10,30%", "packet-loss loss=10% | packet-loss loss=30%"),
        ("packet-loss loss=10%..30%:20%", "packet-loss loss=10% | packet-loss loss=30%"),
        ("flapping down=3s up=1s", "flap down=3s up=1s"), ("cut-worker bus", "cut-worker only=bus"),
        ("cut-worker clients=both", "cut-worker clients=both"),
        ("cut between redis-app-0 and redis-app-3", "cut-link from=redis-app-0 to=redis-app-3"),
        ("cut-link between=redis-app-0,redis-app-3", "cut-link from=redis-app-0 to=redis-app-3"),
        ("kill-master kill-replica shard=same", "kill-master then kill-replica shard=same"),
        ("replicas are 30s behind", "replication-lag by=30s"), ("a master and its replica die", "kill-shard"),
        ("replication-lag=30s kill-master", "replication-lag by=30s then kill-master"),
        ("drain replica lag 5s", "replication-lag by=5s then drain"), ("disk hangs for 10s", "disk-stall for=10s"),
        ("prestop=failover rolling-restart", "hook | rolling-restart"), ("no liveness probe", "liveness=none"),
        ("a node goes down", "lose-worker"), ("two masters die", "kill-master count=2"),
        ("add a replica", "replicas=2"),
    ])
    func understood(line: String, expected: String) throws {
        #expect(try meaning(of: line) == expected)
    }

    @Test func aTypoIsCorrectedAndReported() throws {
        let today = try ClusterInput([Self.reference]).read()
        let question = try WhatIfQuestion.parse(["wokers=3", "lose-wroker"], about: today)
        #expect(question.words == ["workers=3", "lose-worker"])
        #expect(question.hints == ["You meant workers, not wokers.", "You meant lose-worker, not lose-wroker."])
    }

    @Test(arguments: [
        ("kill-master then kill-master aftr=20s", "after=20s"), ("kill-master cont=2", "count=2"),
        ("then", "kill-master"), ("workers=3 then", "kill-master"),
    ])
    func aWrongLastWordGetsASuggestion(question: String, suggestion: String) throws {
        let today = try ClusterInput([Self.reference]).read()
        let error = #expect(throws: QuestionError.self) {
            try WhatIfQuestion.parse(question.split(separator: " ").map(String.init), about: today)
        }
        #expect(error?.correctedWords.last == suggestion)
    }

    @Test func timeoutWithoutAUnitIsTheDirective() throws {
        #expect(try ClusterInput([Self.reference], overrides: ["timeout=300"]).read().model.conf.nodeTimeout == 5000)
    }

    @Test(arguments: ["workers=3", "cluster.workers=3"])
    func newWorkersGetPods(option: String) throws {
        let model = try ClusterInput([Self.reference], overrides: [option]).read().model
        #expect(model.workerCount == 3 && Set(model.kubernetes?.placement ?? []).count == 3)
    }

    @Test func theLastOfAWordAndItsKeyWins() throws {
        let options = ["timeout=2s", "cluster-node-timeout=3000"]
        #expect(try ClusterInput([Self.reference], overrides: options).read().model.conf.nodeTimeout == 3000)
        #expect(try ClusterInput([Self.reference], overrides: options.reversed()).read().model.conf.nodeTimeout == 2000)
    }

    @Test func wordsReferToTheClusterWithAllKeys() throws {
        let options = ["writes=500", "maxmemory=1gb", "maxmemory=2x", "traffic=10x"]
        let workload = try #require(try ClusterInput([Self.reference], overrides: options).read().model.workload)
        #expect(workload.demand.writes.value == 5000 && workload.directives.maxMemory == 0x1p31)
    }

    @Test(arguments: ["count=2", "pod=redis-app-0"])
    func theSuggestedEventKeepsTheParameter(word: String) {
        let error = #expect(throws: QuestionError.self) { try meaning(of: word) }
        #expect(error?.correctedWords == ["kill-master", word])
    }

    @Test(arguments: [
        ("cut-worker port=16379", "cut-worker only=bus"), ("cut-worker port=6379", "cut-worker only=data"),
        ("loss=2%", "packet-loss loss=2%"), ("mtu=1400", "cut-worker only=large"),
        ("packet-corruption=1%", "packet-loss=1%"), ("block-bus", "cut-worker only=bus"),
    ])
    func aNearMissLeadsToTheNetworkFault(line: String, corrected: String) {
        let error = #expect(throws: QuestionError.self) { try meaning(of: line) }
        #expect(error?.correctedWords.joined(separator: " ") == corrected)
    }

    @Test(arguments: [
        ("kill-master during drain", "drain then kill-master after=5s"), ("slow nfs drain", "nfs-latency=50ms drain"),
        ("drain then timeout=2s kill-master", "drain timeout=2s then kill-master"), ("prestop=sleep drain", ""),
        ("bananas=3 drain", ""), ("drain then dns-outage", ""), ("traffic=2x writes=5 drain", ""),
    ])
    func aHintKeepsTheWholeQuestionOrIsLeftOut(line: String, corrected: String) {
        let error = #expect(throws: QuestionError.self) { try meaning(of: line) }
        #expect(error?.correctedWords.joined(separator: " ") == corrected)
    }

    @Test func noShardHasMoreThanAllRequests() throws {
        let error = #expect(throws: (any Error).self) {
            try ClusterInput([Self.reference], overrides: ["hot-key=30"]).read()
        }
        #expect("\(error as Any)".contains("hot-key=30%"))
        let model = try ClusterInput([Self.reference], overrides: ["shards=5", "hot-key=4"]).read().model
        #expect(model.workload?.demand.hottestLoad == 4)
    }

    @Test(arguments: ShortKey.all)
    func aShortKeyTakesItsExample(key: ShortKey) throws {
        #expect(try meaning(of: "\(key.name)=\(key.example)").contains(/^(demand|environment)\./))
    }

    @Test func aNewShardLeavesTheOthersAlone() throws {
        let model = try ClusterInput([Self.reference], overrides: ["shards=4"]).read().model
        let situation = try #require(model.placedPods)
        let ordinals = situation.shards.map { $0.map { model.name(ofProcess: $0).suffix(1) }.joined() }
        #expect(ordinals.prefix(3) == ["03", "14", "25"] && ordinals[3].sorted() == ["6", "7"])
        #expect(!situation.workers.contains(nil) && model.servers.down.isEmpty)
    }
}
