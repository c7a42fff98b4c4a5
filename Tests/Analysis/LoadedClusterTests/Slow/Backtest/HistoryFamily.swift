import Foundation
import Randomness

@testable import LoadedClusterTests

/// A kind of made-up history with a known future. Day 0 is the last recorded one, and the level is then about 1.
enum HistoryFamily: String, CaseIterable {
    case trend, weeklyCycle, monthlyPeak, quarterlyPeak, risingPeak, purge, rarePurge, cleanup, dip, step, migration
    case tenants, yearlySale, seasons, compound, launch, plateau, spikes, wandering, mixture, pause

    /// The peaks of the recorded days and of those that follow. Odd seeds add a steady growth.
    func peaks(seed: Int, recorded: Int, future: Int) -> [Double] {
        let number: Int = Self.allCases.firstIndex(of: self) ?? 0
        var random = RandomStream(seed: UInt64(100 * seed + number), runNumber: 0, purpose: .workload, entity: 0)
        let hasOwnGrowth: Bool = [.compound, .launch, .plateau, .tenants, .risingPeak, .pause].contains(self)
        let steepest: Double = min(0.003, 0.7 / Double(recorded))
        let slope: Double = seed.isMultiple(of: 2) || hasOwnGrowth ? 0 : random.between(0.0005, steepest)
        let noise: Double = 0.003 * pow(12, random.uniform())
        let shape: Shape = shape(recorded: Double(recorded), &random)
        return (1 - recorded...future).map { day in
            max(0.01, shape(Double(day), 1 + slope * Double(day))) * (1 + noise * random.bell())
        }
    }

    private typealias Shape = (_ day: Double, _ level: Double) -> Double

    private func shape(recorded: Double, _ random: inout RandomStream) -> Shape {
        let (size, offset, length) = (random.between(0.1, 0.6), random.between(1000, 2000), random.between(4, 24))
        let event: Double = -random.between(3, 0.85 * recorded)
        func phase(_ day: Double, _ period: Double) -> Double { fmod(day + offset, period) / period }
        switch self {
        case .trend: return { $1 }
        case .weeklyCycle: return { $1 * (phase($0, 7) < 2 / 7 ? 1 - size : 1) }
        case .monthlyPeak: return { $1 * (phase($0, 30.44) < 0.05 ? 1 + 1.5 * size : 1) }
        case .quarterlyPeak: return { $1 * (phase($0, 91) < 0.03 ? 1 + 1.5 * size : 1) }
        case .risingPeak: return { $1 + (phase($0, 30.44) < 0.05 ? 2 * size * (1 + $0 / 450) : 0) }
        case .purge: return { $1 + size * phase($0, length < 12 ? 14 : 30.44) }
        case .rarePurge: return { $1 + size * phase($0, min(0.8 * recorded, 30 + 3 * length)) }
        case .cleanup: return { $1 + ($0 < event ? size / 3 : 0) }
        case .dip: return { $1 * ((event / 3..<event / 3 + length).contains($0) ? 1 - size / 2 : 1) }
        case .step: return { $1 + ($0 < event ? 0 : size) }
        case .migration: return { $1 + size * min(1, max(0, ($0 - event) / length + 1)) }
        case .tenants:
            let days: [Double] = (-40...40).map { (Double($0) + random.uniform()) * (12 + length) }
            return { day, level in level + size / 5 * Double(days.count { $0 > -recorded && $0 <= day }) }
        case .yearlySale: return { $1 * (fmod($0 - event + 730, 364) < length / 2 ? 1 + 3 * size : 1) }
        case .seasons: return { $1 * (1 + size / 3 * sin(2 * .pi * phase($0, 365))) }
        case .compound: return { $1 * pow(1 + size / 5, $0 / 30.44) }
        case .launch: return { $1 + size / 100 * max(0, $0 - event / 2 + 20) }
        case .plateau: return { $1 + size / recorded * min(0, $0 - event / 2 + 20) }
        case .spikes:
            let factors: [Double] = (0..<1000).map { _ in random.uniform() < 0.04 ? 1 + size * random.uniform() : 1 }
            return { $1 * factors[Int($0 + recorded)] }
        case .wandering:
            var walk: [Double] = [0]
            for day in 0..<1000 { walk.append(0.93 * walk[day] + size / 30 * random.bell()) }
            return { $1 * (1 + walk[Int($0 + recorded)]) }
        case .mixture:
            let groups: [[HistoryFamily]] = [
                [.step, .cleanup, .dip], [.purge, .monthlyPeak, .yearlySale], [.weeklyCycle],
            ]
            let parts: [Shape] = groups.map { group in
                group[Int(random.uniform() * Double(group.count))].shape(recorded: recorded, &random)
            }
            return { day, level in parts.reduce(level) { $1(day, $0) } }
        case .pause:
            // It has the pace of `plateau`, so that the pace can't tell them apart.
            let (stop, restart) = (-random.between(14, 84), random.between(0, 84))
            return { $1 + size / recorded * (min(0, $0 - stop) + max(0, $0 - restart)) }
        }
    }
}

extension RandomStream {
    fileprivate mutating func between(_ low: Double, _ high: Double) -> Double { low + (high - low) * uniform() }

    /// A standard normal number.
    fileprivate mutating func bell() -> Double { sqrt(-2 * log(1 - uniform())) * cos(2 * .pi * uniform()) }
}
