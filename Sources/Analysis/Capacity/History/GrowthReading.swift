import Glibc
package import SystemModel

/// Another future than the expected one, which the same history supports too.
package struct GrowthReading: Sendable {
    package enum Basis: Sendable, Equatable {
        /// The pace of so many of the last days continues.
        case pace(days: Int)
        /// The pace is nearly one standard error above the measured one.
        case hiddenByNoise
        /// The growth follows the high end of its range.
        case highEnd
        case compound
        /// The highest day of each month keeps rising faster than the other days.
        case highestDays
        case moreSteps
        /// The growth that stopped on this day has only paused.
        case resumes(CivilDate)
        /// The drop on this day was no regular purge.
        case noPurge(CivilDate)
        /// The peak of these days comes back.
        case peak(ClosedRange<CivilDate>)

        /// Whether it is another trend through the same days.
        package var isTrend: Bool {
            switch self {
            case .pace, .compound: true
            case .hiddenByNoise, .highEnd, .highestDays, .moreSteps, .resumes, .noPurge, .peak: false
            }
        }
    }

    package let basis: Basis
    /// The peak at the end of the history, and its growth.
    package var amount: Demand.Amount
    /// The days after the end of the history from which it applies.
    var start: Double = 0

    var isOfPeak: Bool { if case .peak = basis { true } else { false } }

    package func peak(afterDays days: Double) -> Double { days < start ? 0 : amount.after(days: days) }
}

extension Demand.Amount {
    /// It stays finite through decades of compound growth.
    package func after(days: Double) -> Double { min(1e30, after(months: days / SeriesForecast.daysPerMonth)) }

    /// The same relative growth from another value.
    package func rescaled(to new: Double) -> Demand.Amount {
        guard case .linear(let perMonth) = growth else { return Demand.Amount(new, growth: growth) }
        return Demand.Amount(new, growth: .linear(perMonth: value > 0 ? perMonth * new / value : 0))
    }

    /// A part of the value that has all of its increase. Compound growth agrees after a year.
    package func growthOfPart(_ part: Double) -> Demand.Amount {
        guard case .compound = growth else { return Demand.Amount(part, growth: growth) }
        return Demand.Amount(part, growth: .compound(perMonth: pow(1 + (after(months: 12) - value) / part, 1 / 12) - 1))
    }

    package func advanced(byDays days: Double) -> Demand.Amount { Demand.Amount(after(days: days), growth: growth) }

    /// The increase in the first month, as a fraction of the value.
    package var monthlyGrowth: Double { value > 0 ? after(months: 1) / value - 1 : 0 }
}
