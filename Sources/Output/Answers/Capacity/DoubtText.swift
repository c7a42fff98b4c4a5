import Capacity
import Dataset
import Results
import Statistics
import SystemModel
import Wording

/// Describes the assumptions behind the limits of the load: their ends, and the measurement or setting that decides.
struct DoubtText {
    let plan: CapacityPlan
    let undecided: UndecidedLimits
    let months: Double

    private var model: CapacityModel { plan.model }
    private var demand: Demand { plan.model.demand }

    /// Why the verdict is unknown, without a final period; nil if all limits are decided.
    var reason: String? {
        var parts: [String] = undecided.links.map { text(of: $0.link, $0.use) }
        if undecided.isThroughputUndecided, let throughput = undecided.throughput {
            parts.append(([ends(of: throughput)] + nextSteps(for: throughput)).joined(separator: ". "))
        }
        if plan.pendingPods > 0 {
            parts.append(
                "no worker takes \(Phrase.count(plan.pendingPods, "pod")) that the workload needs. Run rehearse check "
                    + "for the reason")
        }
        return parts.isEmpty ? nil : parts.joined(separator: ". Also, ")
    }

    /// Sentences on the assumptions behind the decided limits that are reached or near, and on dropped defaults.
    var caveats: [String] {
        var sentences: [String] = []
        if let throughput = undecided.throughput, throughput.range.low < throughput.needed {
            if !undecided.isThroughputUndecided { sentences += decided(throughput) }
            if undecided.isThroughputUndecided, let hot = demand.dominantShard(in: model.model) {
                sentences.append(
                    "One master gets \(Phrase.use(hot.fraction)) of the requests, so more shards may not help "
                        + "(see demand.hotKey)")
            }
            if model.assumesTLSCosts { sentences.append("TLS is assumed to double the cost of a request") }
            if demand.reconnects >= 0.05 {
                sentences.append(
                    "Clients open \(requests(throughput.needed * demand.reconnects)) connections a second; try "
                        + "persistent ones with --set demand.reconnects=0%")
            }
        }
        return (sentences + [assumedLink, droppedSize].compactMap(\.self)).map { "\($0)." }
    }

    // MARK: Throughput

    private func requests(_ factor: Double) -> String { Phrase.estimate((factor * demand.requests).rounded()) }

    private func ends(of throughput: UndecidedLimits.Throughput) -> String {
        "the latency target holds up to between \(requests(throughput.range.low)) and "
            + "\(requests(throughput.range.high)) requests a second, and the workload has "
            + requests(throughput.needed)
    }

    private func decided(_ throughput: UndecidedLimits.Throughput) -> [String] {
        let isInRange: Bool = throughput.needed < throughput.range.high
        guard throughput.range.high * demand.requests >= 1, isInRange || demand.isMeasured else {
            return model.threadAssumptions.map(text)
        }
        return [ends(of: throughput).capitalizedFirst] + nextSteps(for: throughput)
    }

    /// The open assumptions, or else the measurement that narrows the range.
    private func nextSteps(for throughput: UndecidedLimits.Throughput) -> [String] {
        let assumptions: [String] = model.threadAssumptions.map(text)
        guard assumptions.isEmpty, demand.isMeasured, !demand.hasTypedCosts else { return assumptions }
        guard let measured = model.measuredFactor else { return ["Measure at the busiest hour with --from HOST:PORT"] }
        let target: Double = min(throughput.needed, throughput.estimate)
        let hasCosts: Bool = demand.server.turnTime != nil
        if hasCosts, target < 1.1 * measured { return [] }
        // At a third of the limit, the range is nearly as narrow as it gets.
        let next: String = requests(min(target, max(target / 3, (hasCosts ? 3 : 1) * measured)))
        let basis: String = hasCosts ? "was measured at \(requests(measured)) a second" : "is a default"
        return ["The cost of a request \(basis): measure again at \(next) or more, with --from HOST:PORT"]
    }

    private func text(of assumption: LoadAssumption) -> String {
        switch assumption {
        case .ioThreads:
            "The gain from io-threads \(Int(model.directives.ioThreads)) is unknown: run a load test, and set "
                + "demand.server.requestTime to 1 s divided by one server's highest rate"
        case .pooledConnections:
            "The clients may share connections, which is far cheaper than the assumed pool: add --set "
                + "demand.sharedConnections=true or false"
        case .fsyncTime:
            "The time of an fsync is assumed: measure it with --from HOST:PORT, or set environment."
                + (model.site.onNFS ? "nfs.commit" : "disk.sync")
        case .fsyncSpread:
            "The spread of the fsyncs is assumed: measure it with --from HOST:PORT, or set "
                + "demand.server.fsyncSpread (p99 / median)"
        case .workerLink: "State its speed, as in --set demand.hardware.workerBandwidth=10Gbit/s"
        case .storageLink: "State its speed, as in --set demand.hardware.storageBandwidth=10Gbit/s"
        }
    }

    // MARK: Links and sizes

    private func gigabits(_ bytes: Double) -> String { "\(Digits.shortest(bytes / 125e6, 1)) Gbit/s" }

    private func text(of link: LoadAssumption, _ use: LimitUse) -> String {
        let need: String = "the \(use.subject) needs \(gigabits(use.use))"
        let fastest: String = gigabits(LoadAssumption.fastestLink)
        let carried: Double = demand.hardware.carriedTraffic
        guard link == .workerLink, carried > 0 else {
            return "\(need), and its link may have from \(gigabits(use.capacity)) to \(fastest). \(text(of: link))"
        }
        return "\(need). The measured traffic refutes the default link of 1 Gbit/s, so the link may have from "
            + "\(gigabits(carried)) to \(fastest). \(text(of: link))"
    }

    private var assumedLink: String? {
        for forecast in plan.limits where forecast.isReached(within: months) {
            let limit: LimitUse = forecast.limit
            guard !undecided.names.contains(limit.name), let link = model.assumedLink(behind: limit.name) else {
                continue
            }
            return "The link of \(gigabits(limit.capacity)) is assumed. \(text(of: link))"
        }
        return nil
    }

    private var droppedSize: String? {
        let sizes: [(key: String, noun: String, bytes: Double)] = [
            ("server.bytesPerWrite", "a write", model.bytes.write),
            ("server.bytesPerReply", "a reply", model.bytes.readReply),
        ]
        let dropped: [String] = sizes.filter { demand.source(of: $0.key) == WorkloadMeasurement.refutedSizeSource }
            .map { "\($0.noun) counts as \(Phrase.bytes($0.bytes))" }
        return dropped.isEmpty ? nil : "The measured traffic is too low for whole values, so \(Phrase.list(dropped))"
    }
}
