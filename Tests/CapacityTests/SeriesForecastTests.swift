import Randomness
import SystemModel
import Testing

@testable import Capacity

@Suite("The forecast of a series")
struct SeriesForecastTests {
    /// Daily peaks with a weekly cycle, and with uniform noise of up to this fraction.
    private func series(
        days: Int = 90, noise: Double = 0.01, seed: UInt64 = 1, weekend: Double = 0.8, _ level: (Double) -> Double
    ) throws
        -> DailySeries
    {
        var random = RandomStream(seed: seed, runNumber: 0, purpose: .workload, entity: 0)
        let figures = (0..<days).map { day in
            let peak = level(Double(day)) * (day % 7 < 5 ? 1 : weekend) * (1 + noise * (2 * random.uniform() - 1))
            return LoadHistory.Day(date: CivilDate(days: 20_000 + day), figures: [.reads: .init(peak: peak)])
        }
        return try #require(DailySeries(.reads, in: figures))
    }

    @Test func aTrendIsFoundBehindAWeeklyCycle() throws {
        let forecast = SeriesForecast(try series { 1000 + 5 * $0 })
        #expect((4...5.5).contains(try #require(forecast.slope)) && (1420...1460).contains(forecast.peak))
        #expect(forecast.steps.isEmpty && forecast.outlier == nil)
    }

    @Test func noiseAndDeclineAreNoGrowth() throws {
        let slopes = try (1...60).map { SeriesForecast(try series(noise: 0.1, seed: $0) { _ in 1000 }).slope }
        #expect(slopes.count { $0 == 0 } >= 54)
        #expect(SeriesForecast(try series { 1000 - 5 * $0 }).slope == 0)
    }

    @Test(arguments: [30.0, 60, 80])
    func aStepIsNoTrend(day: Double) throws {
        let forecast = SeriesForecast(try series { $0 < day ? 1000 : 1400 })
        let step = try #require(forecast.steps.first)
        #expect(try #require(forecast.slope) < 0.2 && forecast.peak > 1390)
        #expect(abs(step.date.days - 20_000 - Int(day)) <= 1 && (1.3...1.45).contains(step.factor))
    }

    @Test func twoStepsAreNoTrendButRegularOnesAre() throws {
        let two = SeriesForecast(try series(days: 30, noise: 0, weekend: 1) { $0 < 9 ? 1000 : $0 < 19 ? 1200 : 1400 })
        #expect(two.slope == 0 && two.steps.map(\.change) == [200, 200])
        let batches = SeriesForecast(try series(noise: 0.002, weekend: 1) { 1000 + 210 * ($0 / 21).rounded(.down) })
        #expect(batches.stepsRecur && (9...11).contains(batches.slope ?? 0))
        let purged = SeriesForecast(try series(noise: 0, weekend: 1) { 1000 + 10 * Double((Int($0) + 15) % 30) })
        #expect(try #require(purged.slope) < 0.5)
    }

    @Test func aClearChangeOfPaceSetsTheGrowth() throws {
        let plateau = SeriesForecast(try series(noise: 0.02) { 1000 + 20 * min($0, 55) })
        #expect(plateau.hasNewPace && (plateau.slope ?? 20) < 2)
        let launch = SeriesForecast(try series(noise: 0.002) { 1000 + 20 * max(0, $0 - 55) })
        #expect(launch.hasNewPace && (16...21).contains(launch.slope ?? 0))
    }

    @Test func aShortHistoryHasAPeakButNoGrowth() throws {
        let forecast = SeriesForecast(try series(days: 15) { 1000 + 20 * $0 })
        #expect(forecast.slope == nil && forecast.peak(afterDays: 365) == forecast.peak && forecast.peak > 1260)
    }

    @Test func onlyASingleEventIsAnOutlier() throws {
        let recent = try #require(SeriesForecast(try series { $0 == 77 ? 3000 : 1000 }).outlier)
        #expect(recent.dates == [CivilDate(days: 20_077)] && recent.setsPeak)
        let old = SeriesForecast(try series { $0 == 7 ? 3000 : 1000 })
        #expect(old.outlier?.setsPeak == false && old.peak < 1020)
        #expect(SeriesForecast(try series { Int($0) % 28 == 14 ? 3000 : 1000 }).outlier == nil)
    }

    @Test func aFailedCheckWidensTheSideThatItMissed() throws {
        #expect(try #require(ForecastCheck(try series { 1000 + 5 * $0 })).agrees)
        let check = try #require(ForecastCheck(try series { 1000 + 20 * max(0, $0 - 60) }))
        var range = ForecastRange()
        range.include(check)
        let (usual, widened) = (ForecastRange().factors(afterDays: 30), range.factors(afterDays: 30))
        #expect(!check.agrees && abs(widened.upperBound - check.ratio) < 1e-6 && widened.lowerBound == usual.lowerBound)
    }
}
