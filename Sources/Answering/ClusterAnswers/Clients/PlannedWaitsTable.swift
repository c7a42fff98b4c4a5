import Documents
import Wording

/// A table of how long clients wait during planned events, such as a rolling restart. Each library is simulated
/// as a busy client, which writes continuously, and as a quiet one, which writes only now and then.
struct PlannedWaitsTable {
    let events: [ClientsResult.PlannedEvent]
    /// The presets that were not measured.
    let unmeasured: Set<String>

    var sections: [Report.Section] {
        guard let first = events.first else { return [] }
        let header = ["client"] + events.flatMap { ["\($0.scenario)", "quiet"] }
        let servers = events.flatMap { event in [Self.time(event.downtime.p50), ""] }
        let rows = first.clients.map { client -> [String] in
            let cells = events.flatMap { event -> [String] in
                let waits = event.clients.first { $0.client == client.client }
                return [Self.cell(waits?.busy), Self.cell(waits?.quiet)]
            }
            return [unmeasured.contains(client.client) ? "\(client.client) *" : client.client] + cells
        }
        let legend =
            "Each event has the median of a busy client's longest gap, and then that of a quiet client's longest wait. "
            + "The mean number of errors is in brackets. A stuck client has not recovered 3 min after the servers."
        let table = Report.Table(header: header, rows: [["(the servers)"] + servers] + rows, left: [0])
        return [Report.Section("Application downtime in planned events", [.table(table), .paragraph(legend)])]
    }

    private static func time(_ milliseconds: Double?) -> String { ClientWaitText.time(milliseconds.map { $0 / 1000 }) }

    private static func cell(_ waits: ClientsResult.Waits?) -> String {
        guard let waits else { return "" }
        let longest = waits.longest
        guard longest.p50 != nil else { return "stuck" }
        // A median must not hide the clients that never recover.
        if longest.unended != 0 {
            let stuckPercent = max(1, 100 * longest.unended / max(1, longest.count))
            return "\(stuckPercent)% stuck"
        }
        return waits.errors < 0.5 ? time(longest.p50) : "\(time(longest.p50)) (\(Digits.fixed(waits.errors, 0)))"
    }
}
