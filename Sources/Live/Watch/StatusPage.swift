import Documents
import FlightRecorder
import FoundationEssentials
import Recording
import Wording

/// The status page: the state of the cluster, the losses that it would not survive, and past incidents.
struct StatusPage {
    let history: ClusterHistory
    /// µs on the recorder's clock.
    let now: Int64
    let status: RecorderStatus
    /// The newest first.
    let incidents: [SimulationRunner.Verdict]
    /// The name of the incident that is being recorded.
    let growing: String?

    var text: String {
        """
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><title>rehearse watch</title>
        <meta name="viewport" content="width=device-width"><meta http-equiv="refresh" content="10">
        <style>
        :root { color-scheme: light dark; } body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem;
        margin: 2rem auto; padding: 0 1rem; } table { border-collapse: collapse; } th, td { text-align: left;
        padding: .2rem 1.2rem .2rem 0; vertical-align: top; } .bad { color: #c62828; font-weight: 600; }
        </style></head><body>
        <h1>\(escaped(headline))</h1>
        \(readiness)\(forecastSection)\(shardSection)\(lossSection)\(incidentSection)
        <p><a href="/metrics">metrics</a> <a href="/healthz">health</a> <a href="/readyz">readiness</a></p>
        </body></html>

        """
    }

    private func escaped(_ text: String) -> String { Markup.escaped(text) }

    private var headline: String {
        let liveState = history.liveState
        if liveState.shards.isEmpty { return "No server has answered yet" }
        if liveState.isBlind { return "No server answers: is the recorder cut off?" }
        let shards = status.shownShards(of: liveState)
        let downNumbers = shards.filter(\.isDown).map { "\($0.number)" }
        let unknownCount = shards.count { $0.writes == .unknown }
        if downNumbers.isEmpty, unknownCount > 0 {
            return "The state of \(unknownCount) of \(shards.count) shards is unknown"
        }
        if downNumbers.isEmpty { return "All \(shards.count) shards accept writes" }
        let list = downNumbers.prefix(10).joined(separator: ", ") + (downNumbers.count > 10 ? ", ..." : "")
        return downNumbers.count == 1 ? "Shard \(list) is down for writes" : "Shards \(list) are down for writes"
    }

    /// A heading and a table; empty without rows. The cells must already be escaped.
    private func table(_ heading: String, _ header: [String], _ rows: [[String]]) -> String {
        guard !rows.isEmpty else { return "" }
        func line(_ cells: [String], _ tag: String) -> String {
            "<tr>" + cells.map { "<\(tag)>\($0)</\(tag)>" }.joined() + "</tr>\n"
        }
        return "<h2>\(heading)</h2>\n<table>\n" + line(header, "th") + rows.map { line($0, "td") }.joined()
            + "</table>\n"
    }

    private func warning(_ text: String) -> String { "<span class=\"bad\">\(escaped(text))</span>" }

    private func warningParagraph(_ text: String) -> String { "<p>\(warning(text))</p>\n" }

    private func cell(_ writes: LiveClusterState.Writes) -> String {
        switch writes {
        case .accepted: "yes"
        case .unavailable: warning("no")
        case .refused(let error): warning("no: \(error.rawValue)")
        case .unknown: warning("unknown")
        }
    }

    private var readiness: String {
        guard let reason = status.reasonNotReady(history.liveState) else { return "" }
        return warningParagraph("The recorder is not ready: \(reason).")
    }

    private var forecastSection: String {
        guard let latest = status.forecast else { return "<p>There is no forecast yet.</p>\n" }
        let madeAt = WatchLog.time(Date(timeIntervalSince1970: latest.madeAt))
        guard let forecast = status.currentForecast else {
            return warningParagraph("The forecast of \(madeAt) is out of date: the cluster has changed since.")
        }
        let fixes = forecast.fixes.map { "<li>\(escaped($0))</li>" }.joined()
        return "<p>Right now: \(escaped(forecast.headline)).</p>\n"
            + (fixes.isEmpty ? "" : "<p>Fixes:</p>\n<ol>\(fixes)</ol>\n")
            + "<p><small>Simulated \(madeAt).</small></p>\n"
    }

    private var shardSection: String {
        let downtimes = history.timeWithoutWrites(at: now).map { ($0.shard, $0.microseconds) }
        let microsecondsByShard = Dictionary(downtimes) { first, _ in first }
        return table(
            "Shards", ["", "master", "accepts writes", "replicas in sync", "write downtime so far"],
            status.shownShards(of: history.liveState).map { shard in
                [
                    "\(shard.number)", escaped(history.liveState.name(of: shard.master)),
                    cell(shard.writes), "\(shard.replicasInSync)",
                    Phrase.duration(Double(microsecondsByShard[shard.number] ?? 0) * 1000),
                ]
            })
    }

    private var lossSection: String {
        let survival = status.shownSurvival
        let unknownReason = survival.unknownReason.map {
            warningParagraph("The outcome of some losses is unknown: \($0).")
        }
        let rows = survival.workers.map { ("worker", $0) } + survival.zones.map { ("zone", $0) }
        return (unknownReason ?? "")
            + table(
                "If a worker or zone is lost now", ["", "", "writes resume without help"],
                rows.map { kind, loss in
                    switch loss.survival {
                    case 1: [kind, escaped(loss.name), "yes"]
                    case 0: [kind, escaped(loss.name), warning("no")]
                    default: [kind, escaped(loss.name), warning("in \(Phrase.percent(loss.survival)) of the runs")]
                    }
                })
    }

    private var incidentSection: String {
        let ongoingNotice =
            growing.map { "<p class=\"bad\">Incident in progress: \(escaped($0)) is being recorded.</p>\n" } ?? ""
        return ongoingNotice
            + table(
                "Incidents", ["", "", "forecast"],
                incidents.map { incident in
                    let name = escaped(incident.name)
                    return [
                        "<a href=\"/incidents/\(name).html\">\(name)</a>", escaped(incident.sentence), incident.word,
                    ]
                })
    }
}
