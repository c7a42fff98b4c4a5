import Foundation
import Testing

@testable import LoadedClusterTests

@Suite("The backtest of the growth forecast")
struct BacktestTests {
    /// `make backtest` sets the variables, and gets the table for other seeds than those behind the method.
    @Test func theScoreIsKept() throws {
        let trials = HistoryFamily.allCases.flatMap { BacktestScore.trials(of: $0, seeds: 0..<8) }
        let score = BacktestScore(trials, days: 365)
        let summary: Comment = "\(score.row("all"))"
        #expect(score.missed.fraction < 0.05 && score.needless.fraction < 0.06, summary)
        #expect(score.held.fraction > 0.88 && score.flips.fraction < 0.05 && score.unknown.fraction < 0.23, summary)
        #expect(score.flat.values.map(\.fraction).reduce(0, +) / 4 >= 0.83, summary)

        let environment: [String: String] = ProcessInfo.processInfo.environment
        guard let path = environment["BACKTEST_REPORT"] else { return }
        let folder: String? = environment["BACKTEST_SERIES"].flatMap { $0.isEmpty ? nil : $0 }
        let first: Int = environment["BACKTEST_SEED"].flatMap { Int($0) } ?? 1000
        let table: String = try BacktestScore.report(seeds: first..<first + 96, folder: folder)
        try (table + "\n").write(toFile: path, atomically: true, encoding: .utf8)
    }
}
