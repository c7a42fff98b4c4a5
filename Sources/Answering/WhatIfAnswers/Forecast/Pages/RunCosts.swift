import Documents
import Quantities
import Wording

/// The costs of a fault besides write downtime: lost data, failed reads, frozen servers and elections.
/// Each optional property is one line of the section, and is nil if it does not apply.
struct RunCosts {
    let result: RunResult

    private var figures: FigureSpreads { result.figures }
    private var atTail: String { Phrase.atTail(runs: result.replications) }

    var section: Report.Section {
        let lines = [dataLoss, emptyDataset, minReplicas, stalls, reads, elections, falseFailovers]
        return Report.Section("Other effects", lines.compactMap { $0.map { .line($0) } }, isPlain: true)
    }

    private func amount(_ value: Double?) -> String { value.map(Phrase.estimate) ?? "-" }
    private func duration(_ value: Double?) -> String { value.map(Amounts.duration) ?? "-" }
    private func occurs(_ figure: Figure) -> Bool { (figures[figure]?.mean ?? 0) > 0 }

    /// The value that the simulation used for a setting, as text.
    private func assumedValue(_ subject: String) -> String? {
        result.provenance.assumptions.first { $0.subject == subject }?.value
    }

    private var dataLoss: String {
        if let lostKeys { return "Keys lost: \(lostKeys)" }
        let writeLoad = assumedValue("environment.load").flatMap(Double.init) ?? 0
        guard writeLoad > 0 || occurs(.writesLost) else {
            return "Data loss: not counted, because no write load is set (\(loadHint))"
        }
        return "Data loss: \(amount(figures[.writesLost]?.mean)) acknowledged writes on average, "
            + "\(amount(figures[.writesLost]?.p99)) \(atTail)"
    }

    /// Nil if no shard loses all its keys.
    var lostKeys: String? {
        guard let shards = figures[.shardsEmptied]?.mean, shards > 0 else { return nil }
        guard let keys = result.keys, keys.shards > 0 else { return "all of \(amount(shards)) shards on average" }
        return "\(amount(keys.count * shards / Double(keys.shards))) of \(amount(keys.count)) on average"
    }

    var lostWrites: String? {
        guard occurs(.writesLost) else { return nil }
        return "\(amount(figures[.writesLost]?.mean)) on average, \(amount(figures[.writesLost]?.p99)) \(atTail)"
    }

    /// The option that sets the write load, with one master's writes per second if the workload is known.
    private var loadHint: String {
        guard let keys = result.keys, keys.writesPerSecond > 0, keys.shards > 0 else {
            return "--set environment.load=WRITES-PER-SECOND-PER-MASTER"
        }
        let writes = (keys.writesPerSecond / Double(keys.shards)).rounded(.up)
        return "for your workload, add --set environment.load=\(Digits.fixed(writes, 0))"
    }

    var emptyDataset: String? {
        guard assumedValue("environment.process.loading") == "0s", (result.keys?.count ?? 0) == 0 else { return nil }
        return "Dataset: assumed empty, so a server needs no time to load it "
            + "(--set environment.process.loading=20s, or demand.yaml)"
    }

    private var minReplicas: String? {
        guard let wanted = result.minReplicas, result.outage.anySlot.p99 != 0 else { return nil }
        let lacking = wanted == 1 ? "without a replica" : "with fewer than \(wanted) replicas"
        return "A master \(lacking) in sync refuses writes too: --set min-replicas-to-write=0 shows what that costs"
    }

    private var stalls: String? {
        guard occurs(.stalledServers) else { return nil }
        let longest = figures[.longestStall]
        return "Servers frozen by storage: \(amount(figures[.stalledServers]?.mean)) on average, the longest for "
            + "\(duration(longest?.p50)) (p50), \(duration(longest?.p90)) (p90)"
    }

    private var reads: String? {
        guard let outage = figures[.readOutage]?.p50, outage > 0 else { return nil }
        let replicas =
            occurs(.readOutageWithReplicas)
            ? "and for \(duration(figures[.readOutageWithReplicas]?.p50)) not from its replicas either"
            : "but its replicas stay readable"
        return "Reads: for \(duration(outage)) some slot can't be read from its master, \(replicas) (p50)"
    }

    private var elections: String? {
        guard occurs(.elections) else { return nil }
        let most = (figures[.elections]?.p99 ?? 0).rounded(.up)
        return "Elections: \(amount(figures[.elections]?.mean)) on average, \(amount(most)) \(atTail)"
    }

    private var falseFailovers: String? {
        guard occurs(.falseFailovers) else { return nil }
        return "Healthy servers marked as failed: \(amount(figures[.falseFailovers]?.mean)) on average"
    }
}
