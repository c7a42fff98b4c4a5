import FlightRecorder
import Foundation
import Reports
import Wording

/// The recorder's page for people: how the cluster stands, what would be fatal now, and what happened.
struct StatusPage {
    let history: ClusterHistory
    /// µs on the recorder's clock.
    let now: Int64
    let forecast: FatalNow?
    /// The newest first.
    let incidents: [ClusterQuestions.Verdict]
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
        \(fatal)\(shards)\(losses)\(stories)
        <p><a href="/metrics">metrics</a> <a href="/healthz">health</a> <a href="/readyz">readiness</a></p>
        </body></html>

        """
    }

    private func escaped(_ text: String) -> String { Markup.escaped(text) }

    private var headline: String {
        let standing = history.standing
        if standing.shards.isEmpty { return "No server has answered yet" }
        if standing.isBlind { return "No server answers: is the recorder cut off?" }
        let down = standing.shards.filter { !$0.isWritable }.map { "\($0.number)" }
        if down.isEmpty { return "All \(standing.shards.count) shards take writes" }
        let list = down.prefix(10).joined(separator: ", ") + (down.count > 10 ? ", ..." : "")
        return down.count == 1 ? "Shard \(list) takes no writes" : "Shards \(list) take no writes"
    }

    private func table(_ heading: String, _ header: [String], _ rows: [[String]]) -> String {
        guard !rows.isEmpty else { return "" }
        func line(_ cells: [String], _ tag: String) -> String {
            "<tr>" + cells.map { "<\(tag)>\($0)</\(tag)>" }.joined() + "</tr>\n"
        }
        return "<h2>\(heading)</h2>\n<table>\n" + line(header, "th") + rows.map { line($0, "td") }.joined()
            + "</table>\n"
    }

    private var fatal: String {
        guard let forecast else { return "<p>What would be fatal now is not known yet.</p>\n" }
        let cures = forecast.cures.map { "<li>\(escaped($0))</li>" }.joined()
        let made = WatchLog.time(Date(timeIntervalSince1970: forecast.madeAt))
        return "<p>Right now: \(escaped(forecast.headline)).</p>\n"
            + (cures.isEmpty ? "" : "<p>What would fix it:</p>\n<ol>\(cures)</ol>\n")
            + "<p><small>Simulated \(made).</small></p>\n"
    }

    private var shards: String {
        let away = Dictionary(history.timeWithoutWrites(at: now).map { ($0.shard, $0.microseconds) }) { first, _ in
            first
        }
        return table(
            "Shards", ["", "master", "takes writes", "replicas in sync", "write downtime so far"],
            history.standing.shards.map { shard in
                [
                    "\(shard.number)", escaped(history.standing.name(of: shard.master)),
                    shard.isWritable ? "yes" : "<span class=\"bad\">no</span>", "\(shard.replicasInSync)",
                    Phrase.duration(Double(away[shard.number] ?? 0) * 1000),
                ]
            })
    }

    private var losses: String {
        let rows = (forecast?.machines ?? []).map { ("machine", $0) } + (forecast?.zones ?? []).map { ("zone", $0) }
        return table(
            "If it is lost", ["", "", "the cluster recovers by itself in"],
            rows.map { kind, loss in
                let share = Phrase.percent(loss.survival)
                return [
                    kind, escaped(loss.name),
                    (loss.survival < 0.5 ? "<span class=\"bad\">\(share)</span>" : share) + " of the cases",
                ]
            })
    }

    private var stories: String {
        let lasting =
            growing.map { "<p class=\"bad\">Incident in progress: \(escaped($0)) is being recorded.</p>\n" } ?? ""
        return lasting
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
