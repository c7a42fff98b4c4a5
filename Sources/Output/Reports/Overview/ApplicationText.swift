import Results
import Wording

/// The overview's sentences about client libraries, whose downtime can be longer than that of the servers.
extension ClusterOverview {
    /// The recovery time of each client library, and the fix for each slow one.
    var applicationNotes: [String] {
        guard !applications.isEmpty else { return [] }
        let restart = restartChanges(all: true).joined(separator: ", ")
        let sentences: [String?] = [
            connectionNote,
            restart.isEmpty ? nil : "The longest wait in a rolling restart: \(restart).",
            "Time until clients write again if a master hangs: \(Self.times(of: applications)).",
        ]
        return sentences.compactMap(\.self) + applications.compactMap { $0.cure?.sentence(for: $0.client) }
    }

    /// The screen's line labelled APP. It names as many slow libraries as fit into `room` characters. Nil if no
    /// library is slow, and the library of every connection is known.
    func applicationLine(room: Int) -> String? {
        let slowInRestart = restartChanges(all: false)
        let slowAfterHang = applications.filter { $0.cure != nil }.sorted {
            ($0.back.p50 ?? .infinity) > ($1.back.p50 ?? .infinity)
        }
        func line(naming limit: Int) -> String {
            func list(_ items: [String], limit: Int) -> String {
                let rest = items.count > limit ? " and \(items.count - limit) more" : ""
                return items.prefix(limit).joined(separator: ", ") + rest
            }
            var sentences: [String] = []
            if !slowInRestart.isEmpty {
                sentences.append("Rolling restart: \(list(slowInRestart, limit: limit)).")
            }
            if !slowAfterHang.isEmpty {
                let times = slowAfterHang.map { Self.times(of: [$0]) }
                sentences.append("Hung master: \(list(times, limit: max(1, limit - 1))).")
            }
            return (sentences + ["Cures: rehearse clients"]).joined(separator: " ")
        }
        let isIncomplete = connections.map { $0.unidentified > 0 || !$0.withoutModel.isEmpty } ?? false
        guard !slowInRestart.isEmpty || !slowAfterHang.isEmpty else { return isIncomplete ? connectionNote : nil }
        // Try the longest version first. The list for a hung master names one library fewer than the limit.
        let lines = (1...max(slowInRestart.count, slowAfterHang.count + 1)).reversed().map(line(naming:))
        let slow = lines.first { $0.count <= room } ?? line(naming: 1)
        return [connectionNote, slow].compactMap(\.self).joined(separator: " ")
    }

    static func times(of applications: [Application]) -> String {
        applications.sorted { ($0.back.p50 ?? .infinity) < ($1.back.p50 ?? .infinity) }.map { row in
            let time = row.back.p50 == nil ? "stuck" : Event.time(row.back.p50)
            return "\(row.client) \(time)"
        }.joined(separator: ", ")
    }

    /// Each library's longest wait in a rolling restart, today and after the plan: "lettuce 70 s (plan: 2 s)".
    /// One library that the plan fixes is moved to the front. Without `all`, only slow libraries are listed.
    private func restartChanges(all: Bool) -> [String] {
        let today = restartWaits?.pairs ?? []
        let shown = all ? today : ClientWaitText.slow(today, downtime: 0)
        func afterPlan(_ client: String) -> ClientWait? { restartWaitsAfterPlan?.first { $0.client == client } }
        func isCured(_ client: String) -> Bool { (afterPlan(client)?.seconds ?? .infinity) <= ClientWaitText.tolerable }
        let cured = shown.filter { isCured($0.client) }.prefix(1)
        return (Array(cured) + shown.filter { $0.client != cured.first?.client }).map { wait in
            let after = afterPlan(wait.client).map { " (plan: \(ClientWaitText.time($0.seconds)))" } ?? ""
            return "\(wait.client) \(ClientWaitText.time(wait.seconds))\(after)"
        }
    }

    private var connectionNote: String? {
        guard let connections else { return nil }
        var clauses =
            connections.libraries.isEmpty ? ["no known library"] : [connections.libraries.joined(separator: ", ")]
        if connections.unidentified > 0 {
            clauses.append(Phrase.count(connections.unidentified, "unidentified connection"))
        }
        if !connections.withoutModel.isEmpty {
            clauses.append("no forecast for \(Phrase.list(connections.withoutModel))")
        }
        return "In use: \(clauses.joined(separator: "; "))."
    }
}
