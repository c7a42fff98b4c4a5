import Assessment
import Availability
import ClusterModel
import DiscreteEvent
import Quantities
import Statistics
import Studies
import SystemModel

/// Measures for changes whose benefit the standard faults don't show.
struct ExtraMeasures {
    let before: SystemModel
    let after: SystemModel
    let effort: Effort

    func of(_ kind: Proposal.Kind) throws(Interrupted) -> [Measure] {
        let measures: [Measure]? =
            switch kind {
            case .minReplicas: writesLost
            case .moreProcessor: returns
            case .connection: repairs
            default: []
            }
        guard let measures else { throw Interrupted() }
        return measures
    }

    /// The exposure and the downtime in a year, as far as they differ.
    static func ofYear(_ now: YearForecast, _ then: YearForecast, hasZones: Bool) -> [Measure] {
        func exposure(_ place: String, _ before: Estimate?, _ after: Estimate?) -> Measure? {
            guard let before, let after, abs(before.value - after.value) > 0.01 else { return nil }
            return Measure(
                name: "fraction of the year with a fatal \(place)", unit: .share, isBetterWhenSmaller: true,
                affectsSurvival: true, dependsOn: "rates", before: before, after: after)
        }
        func nanoseconds(_ time: Estimate) -> Estimate {
            Estimate(
                value: time.value * 1e9,
                interval: Interval(low: time.interval.low * 1e9, high: time.interval.high * 1e9))
        }
        let downtime = Measure(
            name: "downtime in a year", unit: .duration, isBetterWhenSmaller: true, dependsOn: "rates",
            before: nanoseconds(now.downtime), after: nanoseconds(then.downtime))
        return [
            exposure("worker", now.workerExposure, then.workerExposure),
            hasZones ? exposure("zone", now.zoneExposure, then.zoneExposure) : nil,
            downtime.effect == .none ? nil : downtime,
        ].compactMap(\.self)
    }

    /// A repair is a gain by itself, even if every fault stays fatal without further steps.
    private var repairs: [Measure] {
        func count(_ name: String, _ servers: (SystemModel) -> Int) -> Measure {
            Measure(
                name: name, unit: .amount, isBetterWhenSmaller: true, affectsSurvival: true,
                before: Estimate(exactly: Double(servers(before))),
                after: Estimate(exactly: Double(servers(after))))
        }
        return [
            count("servers that are down") { $0.servers.down.count },
            count("slot migrations that are open") { model in
                (0..<model.shape.masters).count { !model.blockingImports(of: $0).isEmpty }
            },
            count("servers that refuse writes as masters") { model in
                (0..<model.shape.nodes).count { model.writeRefusal(of: $0) != nil }
            },
            count("replicas that can't take over") { $0.impairedReplicas.count },
        ].filter { $0.effect != .none }
    }

    private var writesLost: [Measure]? {
        let faults = StandardFaults(before)
        guard let worker = faults.workers.first, faults.workers.count > 1 else { return [] }
        let cut = faults.scenario(
            "cut off \(worker) for 1 min", .cutNode(.node(worker), duration: 60_000_000_000))
        func lost(_ model: SystemModel) -> Estimate? {
            effort.settledOutcomes(model.underLoad, cut).flatMap { Summary($0.map(\.writesLost)) }?.meanEstimate()
        }
        guard let before = lost(before), let after = lost(after) else { return nil }
        return [
            Measure(
                name: "writes lost when \(worker) is cut off for 1 min", unit: .amount, isBetterWhenSmaller: true,
                before: before, after: after)
        ]
    }

    /// The time until a master whose pod is deleted is useful again: its slots accept writes and it has their data,
    /// whichever server is master by then.
    private var returns: [Measure]? {
        func time(_ model: SystemModel) -> Durations? {
            var deletion = StandardFaults(model).lose(.masters(count: 1), named: "a master")
            // The restarted server loads its own data, and then a full resync from the new master.
            let process = model.environment.process
            deletion.horizon += Int64(2 * (process.loading.quantile(0.99) + process.fullCopy.quantile(0.99)))
            return effort.outcomes(model, deletion).flatMap { outcomes in
                Durations(
                    outcomes.map { outcome in
                        let isBack = !outcome.promoted || outcome[.resynchronised] >= 0
                        return isBack ? max(outcome.anySlotOutage, Double(outcome[.resynchronised])) : .infinity
                    })
            }
        }
        guard let before = time(before), let after = time(after) else { return nil }
        return [
            Measure(
                name: "a deleted master's pod has its data again, p50", unit: .duration, isBetterWhenSmaller: true,
                before: before.p50, after: after.p50)
        ]
    }
}
