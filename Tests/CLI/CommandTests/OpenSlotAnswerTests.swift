import Foundation
import Testing

@Suite("A failover during a resharding")
struct OpenSlotAnswerTests {
    private func run(_ steps: String..., move: String = "", engine: String = "redis:7.0") throws -> Tool.Result {
        let scratch = try Scratch()
        try scratch.write(
            "environment.yaml",
            """
            apiVersion: rehearse/v1
            kind: Environment
            metadata: {name: test}
            spec:
              engine: \(engine)
              cluster: {masters: 3, replicasPerMaster: 1}
              redisConf: {cluster-node-timeout: 2000}
            """)
        try scratch.write(
            "scenarios/resharding.yaml",
            """
            apiVersion: rehearse/v1
            kind: Scenario
            metadata: {name: resharding}
            spec:
              timeline:
                - {at: 0s, moveSlots: {from: process/0, to: process/1, slots: 100, over: 20s\(move)}}
            \(steps.map { "    - \($0)" }.joined(separator: "\n"))
            """)
        return try Tool.run("run", scratch.url.path, "resharding", "--runs", "2")
    }

    @Test("On Redis, it lasts until somebody reopens the slot", arguments: [0, 1])
    func keyByKey(victim: Int) throws {
        let result = try run("{at: 5s, kill: {process: \(victim)}}")
        for words in ["stops writes until you act", "stays half open", "SLOT=$(", "IMPORTING", "MIGRATING"] {
            #expect(result.prose.contains(words), "\(words): \(result)")
        }
    }

    @Test("If both masters were replaced, the repair asks for the slot's number")
    func bothReplaced() throws {
        let result = try run("{at: 5s, failover: {process: 3}}", "{at: 8s, failover: {process: 4}}")
        #expect(result.prose.contains("${SLOT:?") && !result.prose.contains("SLOT=$("), "\(result)")
    }

    @Test("An atomic migration has no open slot, and needs a version that has it")
    func atomic() throws {
        let kill: String = "{at: 5s, kill: {process: 0}}"
        let result = try run(kill, move: ", atomic: true", engine: "redis:8.8")
        #expect(result.prose.contains(/resharding stops writes for \d\.\d s/), "\(result)")
        let refused = try run(kill, move: ", atomic: true")
        #expect(refused.status != 0 && refused.errors.contains("needs Redis 8.4 or Valkey 9"), "\(refused)")
    }
}
