import Foundation
import Testing

@testable import CommandTests

@Suite("Answers claim only what their runs support")
struct SupportedClaimTests {
    private func ask(_ command: String, _ words: String) throws -> String {
        let result: Tool.Result = try Tool.run([command, Tool.twoNodes] + words.split(separator: " ").map(String.init))
        #expect(result.status == 0, "\(result.errors)")
        return result.output.replacing(/\s+/, with: " ")
    }

    @Test func theFirstHarmfulValueLeads() throws {
        let text: String = try ask("what-if", "nfs-latency=10ms,2s,3s freeze-master --runs 4 -o wide")
        #expect(text.hasPrefix("redis-app: with nfs-latency=2s or nfs-latency=3s, the cluster no longer"), "\(text)")
        #expect(!text.contains("trade-off") && !text.contains("0 (better)"), "\(text)")
        #expect(text.contains("blocks a server for 2 NFS round trips"), "\(text)")
    }

    @Test func aLongerTailIsNotBetter() throws {
        let text: String = try ask("what-if", "rejoin timeout=15s drain")
        #expect(text.contains("s with a longer tail") && text.contains("mixed drain"), "\(text)")
    }

    @Test func anEstimateIsNamedUntilItIsStated() throws {
        let question: String = "timeout=2s freeze-master --runs 6"
        let key: String = "environment.disturbances.copyOnWritePause"
        #expect(try ask("what-if", question).contains("An estimate decides the false failovers a month: set \(key)"))
        let stated: String = try ask("what-if", "\(question) --set \(key)=4s --set \(key)sPerMonth=20")
        #expect(stated.contains("false failovers") && !stated.contains("An estimate"), "\(stated)")
    }

    @Test func fewRunsHaveNoP99() throws {
        let text: String = try ask("run", "kill-master --runs 12")
        #expect(text.contains("(worst of 12)") && !text.contains("(p99)") && !text.contains("at p99"), "\(text)")
        #expect(try ask("run", "kill-master --runs 100").contains("(p99)"))
    }
}
