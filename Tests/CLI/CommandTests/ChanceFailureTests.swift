import Randomness
import Results
import TestTraits
import Testing

/// An upgrade can leave a replica of Redis at its master's old address. Valkey does not have that fault.
@Suite("A failure on one side of a comparison is told from chance, with any seed", .slow)
struct ChanceFailureTests {
    private func upgrade(_ words: String, seed: Int) throws -> Tool.Result {
        let options: String = "upgrade-workers --set workers=3 --runs 8 --seed \(seed) --fail-on worse"
        return try Tool.run(["what-if", Tool.twoNodes] + "\(words) \(options)".spacedWords)
    }

    /// About a third of the runs fail, so most samples of eight have at most three failures.
    @Test(arguments: 1...4) func aChangeThatCausesItIsWorse(seed: Int) throws {
        let result: Tool.Result = try upgrade("version=redis:7.4 --set version=valkey:8", seed: seed)
        #expect(result.status == 2 && result.output.contains("old address"), "\(result)")
    }

    /// This cluster has the fault only with full servers, and only in a few runs. The grace period has no part in it.
    @Test func aChangeThatDoesNotCauseItIsNoChange() throws {
        var random = RandomStream(key: 9077)
        let session = try LawSession(.drawn(from: &random), seed: 9077, tally: LawTally())
        var oneSided: Int = 0
        for seed in 1...4 {
            let answer = try session.whatIf(["grace-period=60s", "upgrade-workers", "--seed", "\(seed)"])
            let row: DiffResult.Figure = try #require(answer.result.clusters[0].askedEvent)
            #expect(row.verdict == nil, "seed \(seed): \(row.before.text) to \(row.after.text)")
            guard (row.before.diagnosis?.ifFull == nil) != (row.after.diagnosis?.ifFull == nil) else { continue }
            oneSided += 1
            #expect(LawScreen(answer).mentions("that may be chance"))
        }
        #expect(oneSided > 0)
    }
}
