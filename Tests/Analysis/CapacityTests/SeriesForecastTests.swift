import Glibc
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
        #expect(forecast.steps.isEmpty && forecast.singlePeaks.isEmpty)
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
        let two = SeriesForecast(try series(noise: 0, weekend: 1) { $0 < 29 ? 1000 : $0 < 59 ? 1200 : 1400 })
        #expect(two.slope == 0 && two.steps.map(\.change) == [200, 200] && two.readings.map(\.basis) == [.moreSteps])
        let batches = SeriesForecast(try series(noise: 0.002, weekend: 1) { 1000 + 210 * ($0 / 21).rounded(.down) })
        #expect(batches.steps.isEmpty && (9...11).contains(batches.slope ?? 0))
        let purged = SeriesForecast(try series(noise: 0, weekend: 1) { 1000 + 10 * Double((Int($0) + 15) % 30) })
        #expect(try #require(purged.slope) < 0.5)
    }

    @Test func aClearChangeOfPaceSetsTheGrowth() throws {
        let plateau = SeriesForecast(try series(noise: 0.02) { 1000 + 20 * min($0, 55) })
        #expect(plateau.paceDays != nil && (plateau.slope ?? 20) < 2)
        let launch = SeriesForecast(try series(noise: 0.002) { 1000 + 20 * max(0, $0 - 55) })
        #expect(launch.paceDays != nil && (16...21).contains(launch.slope ?? 0))
    }

    @Test func aShortHistoryHasAPeakButNoGrowth() throws {
        let forecast = SeriesForecast(try series(days: 15) { 1000 + 20 * $0 })
        #expect(forecast.slope == nil && forecast.peak(afterDays: 365) == forecast.peak && forecast.peak > 1260)
    }

    @Test func oneSpikeIsNoGrowthButARisingMonthlyPeakMayBe() throws {
        let spike = SeriesForecast(try series(days: 60) { $0 == 51 ? 1400 : 1000 })
        #expect(!spike.readings.contains { $0.basis == .highestDays })
        let peaks: [Double: Double] = [21: 1300, 51: 1400]
        let monthly = SeriesForecast(try series(days: 60) { peaks[$0] ?? 1000 })
        #expect(monthly.readings.contains { $0.basis == .highestDays })
    }

    @Test func aSinglePeakIsNamedAndARecurringOneCounts() throws {
        let recent = try #require(SeriesForecast(try series { $0 == 77 ? 3000 : 1000 }).singlePeaks.first)
        #expect(recent.dates.lowerBound == CivilDate(days: 20_077) && recent.setsPeak)
        let old = SeriesForecast(try series { $0 == 7 ? 3000 : 1000 })
        #expect(old.singlePeaks.first?.setsPeak == false && old.peak < 1020 && old.highestPeak(afterDays: 365) > 2900)
        let quarterly = SeriesForecast(try series(days: 260) { Int($0) % 91 == 14 ? 3000 : 1000 })
        #expect(quarterly.singlePeaks.isEmpty && quarterly.peak > 2900)
    }

    @Test(arguments: [2.0, 9, 20, 45])
    func aCleanupDoesNotEndTheGrowth(daysAgo: Double) throws {
        let forecast = SeriesForecast(try series(weekend: 1) { 1000 + 3 * $0 - ($0 < 90 - daysAgo ? 0 : 60) })
        #expect((2.6...3.4).contains(try #require(forecast.slope)))
    }

    @Test(arguments: [14, 30])
    func aPurgeIsNoGrowthOnAnyDay(period: Int) throws {
        for offset in 0..<period {
            let purged = try series(weekend: 1) { 1000 + 500 * Double((Int($0) + offset) % period) / Double(period) }
            #expect(SeriesForecast(purged).peak(afterDays: 365) < 1.03 * purged.highest.peak, "\(offset)")
        }
    }

    @Test(arguments: [3, 5, 9])
    func twoPurgesShowTheGrowthThatRemains(first: Int) throws {
        func level(_ day: Double) -> Double { 1000 + 6 * Double((Int(day) + 48 - first) % 48) }
        let flat: DailySeries = try series(days: 60, noise: 0.002, level)
        #expect(SeriesForecast(flat).highestPeak(afterDays: 365) < 1.1 * flat.highest.peak)
        let leaking = SeriesForecast(try series(days: 60, noise: 0.002) { level($0) + 2 * $0 })
        #expect(leaking.highestPeak(afterDays: 365) > leaking.peak + 600)
    }

    @Test func aMigrationLeavesNoTrend() throws {
        for seed: UInt64 in 1...8 {
            let moved = try series(noise: 0.02, seed: seed) { 1000 + 40 * min(10, max(0, $0 - 40)) }
            #expect(SeriesForecast(moved).highestPeak(afterDays: 365) < 1.15 * moved.highest.peak, "\(seed)")
        }
    }

    @Test func aLaunchInTheQuietSeasonMayBeGrowth() throws {
        let launch = try series(days: 397) { 1000 + 150 * cos(2 * .pi * $0 / 365) + 2 * max(0, $0 - 330) }
        #expect(SeriesForecast(launch).highestPeak(afterDays: 365) > 1700)
    }

    @Test func aPauseOfTwoMonthsDoesNotEndTheGrowth() throws {
        let forecast = SeriesForecast(try series(days: 240) { 1000 + 3 * min($0, 180) })
        #expect(forecast.highestPeak(afterDays: 365) > 1.4 * forecast.peak)
    }

    @Test(arguments: [0, 0.01])
    func growthThatStoppedEarlyInAShortHistoryMayResume(noise: Double) throws {
        let paused = SeriesForecast(try series(noise: noise) { 1000 + 4 * min($0, 20) })
        #expect((paused.slope ?? 4) < 1 && paused.highestPeak(afterDays: 365) > 2 * paused.peak)
        let ended = SeriesForecast(try series(days: 300, noise: noise) { 1000 + 4 * min($0, 150) })
        #expect(ended.highestPeak(afterDays: 365) < 1.1 * ended.peak)
    }

    @Test(arguments: [3, 5])
    func aFewBusyDaysNearTheStartAreAPeakAndNoStep(length: Int) throws {
        for first in 0..<12 {
            let busy: Range<Int> = first..<first + length
            let forecast = SeriesForecast(try series(noise: 0, weekend: 1) { busy.contains(Int($0)) ? 3000 : 1000 })
            #expect(forecast.steps.isEmpty && forecast.singlePeaks.map(\.factor) == [3], "\(first)")
        }
    }

    @Test func noiseMayHideGrowthEvenIfNoneShows() throws {
        for seed: UInt64 in 1...8 {
            let forecast = SeriesForecast(try series(noise: 0.15, seed: seed) { _ in 1000 })
            #expect(forecast.highestPeak(afterDays: 365) > 1.1 * forecast.peak)
        }
    }

    @Test func aHighSeasonComesBackWithTheGrowthOfAYear() throws {
        func level(_ day: Double) -> Double { (1000 + 0.8 * day) * (1 + 0.15 * cos(2 * .pi * (day - 260) / 365)) }
        let forecast = SeriesForecast(try series(days: 395, weekend: 1, level))
        #expect(forecast.highestPeak(afterDays: 365) > level(640))
    }

    @Test func growthCompoundsIfItHasDoneSo() throws {
        let truth = Demand.Amount(1000, growth: .compound(perMonth: 0.1))
        let forecast = SeriesForecast(try series(days: 300, truth.after(days:)))
        #expect(abs(forecast.peak(afterDays: 365) / truth.after(days: 664) - 1) < 0.05)
    }

    @Test func aStraightLineHasANarrowerRange() throws {
        let widths: [Double] = try [0.002, 0.15].map { noise in
            let range = SeriesForecast(try series(noise: noise) { 1000 + 5 * $0 }).range(afterDays: 180)
            return range.upperBound / range.lowerBound
        }
        #expect(widths[0] < 1.25 && widths[1] > 1.6)
    }

    @Test func aCheckFindsASurprise() throws {
        #expect(try #require(ForecastCheck(try series { 1000 + 5 * $0 })).agrees)
        #expect(try !#require(ForecastCheck(try series { 1000 + 20 * max(0, $0 - 60) })).agrees)
    }

    @Test(arguments: [1, 2, 4, 9, 28, 60])
    func zerosAndGapsGiveFiniteRanges(days: Int) throws {
        let shapes: [(Double) -> Double] = [{ _ in 0 }, { max(0, $0 - 20) }, { max(0, 20 - $0) }, { $0 == 3 ? 9 : 0 }]
        for shape in shapes {
            let whole: DailySeries = try series(days: days, shape)
            for part in [whole, whole.filter { $0.day % 20 < 3 }].compactMap(\.self) {
                #expect(SeriesForecast(part).range(afterDays: 18_000).upperBound.isFinite)
            }
        }
    }
}

extension SeriesForecast {
    /// The increase per day.
    fileprivate var slope: Double? { growth.map { $0.after(days: 1) - peak } }
}
