import ScratchModels
import Testing

@testable import CapacityAnswers
@testable import CommandTests
@testable import Documents

/// Deployments with a fault that the first answer must not miss.
extension FirstAnswerTests {
    @Test(arguments: ["", " --set data=100MB --set traffic=1k"])
    func capacitySaysThatNoServerStarts(workload: String) throws {
        let servers: String = Self.servers.replacing("dir /data", with: "dir /data\n    loglevel loud")
        let result: Tool.Result = try run("capacity app --runs 2 --fail-on full\(workload)", servers: servers)
        let text: String = result.output
        #expect(text.contains("As configured, its servers refuse their configuration"), "\(text)")
        #expect(!text.contains("FITS") && result.status == 3, "\(result)")
    }

    @Test(arguments: ["cluster-announce-hostname $(HOSTNAME).cache", "dbfilename /data/dump.rdb"])
    func aServerRefusesAnInvalidName(directive: String) throws {
        let servers: String = Self.servers.replacing("dir /data", with: "dir /data\n    \(directive)")
        let result: Tool.Result = try run("app --no-advice --runs 2 --fail-on kill-master", servers: servers)
        #expect(result.output.contains("its servers refuse their configuration") && result.status == 2, "\(result)")
    }

    @Test func aCacheDoesNotDoubleItsTableBeyondMaxmemory() throws {
        let directives: [String] = ["maxmemory 16gb", "maxmemory-policy allkeys-lru", "save \"\""]
        let servers: String = Self.servers.replacing(/redis:[\w.]+/, with: "redis:7.2")
            .replacing("dir /data", with: (["dir /data"] + directives).joined(separator: "\n    "))
        let json: String = try run("capacity app --runs 2 --set data=40Gi --set traffic=1k -o json", servers: servers)
            .output
        let result = try #require(SavedResult(json).result as? CapacityResult)
        let doubling = try #require(result.servers[0].memory.states.first { $0.state == "table doubling" })
        let table: Double = try #require(doubling.parts.first { $0.name == "the next hash table" }).bytes
        #expect(table > 0 && table <= 0x1p29, "the next table would take 2 GiB")
    }

    @Test(arguments: [("what-if", 600), ("what-if", 7200), ("run", 600)])
    func aRunOutlastsALongGracePeriod(command: String, seconds: Int) throws {
        let servers: String = Self.servers
            .replacing("[redis-server, /conf/redis.conf]", with: "[sh, -c, 'redis-server /conf/redis.conf; true']")
            .replacing(/( +)containers:/) { "\($0.1)terminationGracePeriodSeconds: \(seconds)\n\($0.0)" }
        let text: String = try run("\(command) app restart-all --runs 2", servers: servers).output
        #expect(text.prefix(60).contains("until you act"), "\(text)")
    }

    @Test(arguments: [
        ("CREATE", true), ("until redis-cli ping; do sleep 1; done; CREATE", true), ("CREATE; sleep infinity", false),
        ("CREATE; exec redis_exporter", false),
    ])
    func aSidecarThatExitsIsInDoubt(form: String, isInDoubt: Bool) throws {
        let script: String = form.replacing("CREATE", with: "redis-cli --cluster create a:6379 b:6379 c:6379")
        let servers: String = Self.servers.replacing(/( +)containers:\n( +)/) {
            "\($0.0)- {name: init, image: redis, command: [sh, -c, '\(script)']}\n\($0.2)"
        }
        let text: String = try run("check app -o json", servers: servers).output
        #expect(text.contains("init exits after it creates the cluster") == isInDoubt, "\(text)")
    }

    @Test(arguments: [("6.2-alpine", true), ("7.2", false)])
    func anOldClientCannotCreateAClusterFromNames(tag: String, isInDoubt: Bool) throws {
        let hosts: String = (0..<6).map { "redis-\($0).redis:6379" }.joined(separator: " ")
        let job: String = """
            kind: Job
            metadata: {name: create}
            spec:
              template:
                spec:
                  containers:
                    - name: create
                      image: redis:\(tag)
                      command: [sh, -c, "redis-cli --cluster create \(hosts) --cluster-replicas 1 --cluster-yes"]
            """
        let text: String = try run("check app -o json", beside: job).output
        #expect(text.contains("needs IP addresses") == isInDoubt, "\(text)")
    }

    @Test func podsWithoutVolumesAreNotToldToGetWorkers() throws {
        let hosts: String = (0..<6).map { "redis-\($0).redis:6379" }.joined(separator: " ")
        let job: String = """
            kind: Job
            metadata: {name: create}
            spec:
              template:
                spec:
                  containers:
                    - name: create
                      image: redis:7.2
                      command: [sh, -c, "redis-cli --cluster create \(hosts) --cluster-replicas 1 --cluster-yes"]
            """
        let servers: String = Self.servers.replacing("accessModes:", with: "storageClassName: '', accessModes:")
        let text: String = try run("check app", beside: job, servers: servers).prose
        #expect(text.contains("add a PersistentVolume, or set") && !text.contains("add a worker"), "\(text)")
    }

    @Test func valuesWithoutTheirChartAskForIt() throws {
        let scratch = try Scratch()
        try scratch.write("app/values.yaml", "cluster: {nodes: 6}\n")
        try scratch.write("app/namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n")
        let result: Tool.Result = try Tool.shell("\"$REHEARSE\" app", in: scratch.url)
        #expect(result.errors.contains("--chart PATH -f app/values.yaml"), "\(result)")
    }

    @Test func anOperatorCreatesAnEmptyClusterAgain() throws {
        let text: String = try run("what-if app restart-all --runs 4", servers: OperatorManifests.redisCluster()).output
        #expect(text.contains("All keys are lost") && !text.contains("until you act"), "\(text)")
    }

    @Test func anOperatorsClusterWithoutVolumesIsToldToGetThem() throws {
        let text: String = try run("app --runs 8", servers: OperatorManifests.valkeyCluster()).output
        let words: String = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(
            words.contains("create ValkeyCluster cache with persistence") && !words.contains("postStart"), "\(text)")
    }

    @Test func anEventThatDependsOnUnknownInputIsNotCalledHarmless() throws {
        let servers: String = Self.servers.replacing("dir /data", with: "dir /data\n    include /other/redis.conf")
        let text: String = try run("what-if app kill-master --runs 8", servers: servers).output
        #expect(text.contains("could not judge") && !text.contains("needs no change"), "\(text)")
    }

    @Test func replicasThatCannotLogInAreNotAssumedToBeInSync() throws {
        let servers: String = Self.servers.replacing("dir /data", with: "dir /data\n    requirepass secret")
        let text: String = try run("app --no-advice --runs 2", servers: servers).output
        #expect(text.contains("masterauth") && !text.contains("are in sync"), "\(text)")
    }

    @Test func aPlanThatWouldLoseTheClusterIsNotTheNextStep() throws {
        let resource: String = """
            apiVersion: redis.redis.opstreelabs.in/v1beta2
            kind: RedisCluster
            metadata: {name: cache}
            spec:
              clusterSize: 3
              persistenceEnabled: true
              kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
              storage:
                volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
            """
        let answer: Tool.Result = try run("app --runs 8", servers: resource)
        #expect(answer.prose.contains("with persistenceEnabled: true, storage.nodeConfVolume"), "\(answer.output)")
        #expect(["\nPlan", "--patch", "at least 6 workers"].allSatisfy { !answer.output.contains($0) })
        let forced: String = try run("app --runs 8 --with anti-affinity", servers: resource).output
        #expect(forced.contains("WARNING: applying this") && !forced.contains("--patch"), "\(forced)")
    }
}
