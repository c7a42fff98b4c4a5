import Results
import Wording

/// The sentences of an overview that are not about one event.
extension ClusterOverview {
    private typealias Text = Event

    /// The first capacity limit, and the label at the start of its line.
    var growthNote: (label: String, text: String) {
        guard let growth else {
            return ("?", "memory or disk fills up: unknown without the number of keys: --set demand.keys=2M")
        }
        let factor = growth.factor ?? 1
        let when = growth.months.map { "in \(Phrase.small($0)) months" } ?? "no growth set"
        let text = "first limit: the \(growth.what), at \(Phrase.small(factor))x today's workload"
        return factor < 1 ? ("WARN", "\(text) (exceeded already)") : ("OK", "\(text) (\(when))")
    }

    /// The exposure and the downtime in a year.
    var yearNote: String? {
        guard let year else { return nil }
        let worker = platform == .processes ? "host" : "worker"
        let hasZones = (zones?.count ?? 0) > 1
        let zone = year.zoneExposure.flatMap { hasZones ? ", a zone for \(YearFormat.percent($0))" : nil } ?? ""
        return "a \(worker) is fatal for \(YearFormat.percent(year.workerExposure)) of the year\(zone); about "
            + "\(YearFormat.time(minutes: year.downtimeMinutes)) of downtime. Rates and ranges: rehearse availability"
    }

    /// The recovery time of each client library.
    var applicationNote: String? {
        guard !applications.isEmpty else { return nil }
        let back = applications.filter { $0.back.p50 != nil }.sorted { ($0.back.p50 ?? 0) < ($1.back.p50 ?? 0) }
        let away = applications.filter { $0.back.p50 == nil }.map(\.client)
        let texts =
            back.enumerated().map { index, row in
                "\(row.client) \(index == 0 ? "is back in " : "in ")\(Text.time(row.back.p50))"
            } + (away.isEmpty ? [] : ["\(away.joined(separator: ", ")) not in 3 min"])
        return "a master hangs: \(texts.joined(separator: ", "))"
    }

    /// Verdicts that no event shows, such as that of a zone whose name is unknown.
    var verdictNotes: [(label: String, text: String)] {
        (verdicts ?? []).compactMap { kind in kind.remark.map { (kind.verdict.verdict == .fails ? "WARN" : "?", $0) } }
    }

    /// The facts that are assumed to be normal, and the command that checks them.
    var assumptionNote: (text: String, command: String?)? {
        guard let assumed, !assumed.isEmpty else { return nil }
        return ("Assumed: \(assumed.map(\.text).joined(separator: "; ")).", assumed.lazy.compactMap(\.command).first)
    }

    /// The number of runs behind the figures, and what was not simulated.
    var methodNote: String {
        func range(_ counts: [Int]) -> String? {
            guard let least = counts.min(), let most = counts.max() else { return nil }
            return least == most ? "\(most)" : "\(least) to \(most)"
        }
        let counts = events.map(\.downtime.count)
        guard let runs = range(counts) else { return "Nothing was simulated." }
        let withFix = range(events.compactMap { $0.fix?.downtime.count }).map { " (\($0) with fixes)" } ?? ""
        var sentences = ["Forecast from \(runs) \(runs == "1" ? "run" : "runs") per event\(withFix)."]
        if events.contains(where: { $0.ends == .alone && $0.downtime.count < 100 }) {
            sentences.append("Below 100 runs, p99 is about the longest run.")
        }
        let skipped = events.filter { ($0.notSimulated ?? 0) > 0 }
            .map { "\($0.alike - ($0.notSimulated ?? 0)) of \($0.alike) for \"\($0.words)\"" }
        if !skipped.isEmpty { sentences.append("Of alike ones, only \(Phrase.list(skipped)) were simulated.") }
        if guesses > 0 { sentences.append("Latencies are estimates.") }
        return sentences.joined(separator: " ")
    }
}
