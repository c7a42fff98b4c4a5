import Results
import Wording

/// The words for the downtime that applications see.
extension ClusterOverview {
    /// The recovery time of each client library, and the cure for each slow one.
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

    /// The text of the line APP, with as many slow libraries as fit into `room` characters. Nil if none is slow, and
    /// every connection is identified.
    func applicationLine(room: Int) -> String? {
        let restart = restartChanges(all: false)
        let hang = applications.filter { $0.cure != nil }.sorted { $0.back.p50 ?? .infinity > $1.back.p50 ?? .infinity }
        func line(naming most: Int) -> String {
            func list(_ items: [String], most: Int) -> String {
                let rest = items.count > most ? " and \(items.count - most) more" : ""
                return items.prefix(most).joined(separator: ", ") + rest
            }
            var sentences: [String] = []
            if !restart.isEmpty {
                sentences.append("Rolling restart: \(list(restart, most: most)).")
            }
            if !hang.isEmpty {
                let times = hang.map { Self.times(of: [$0]) }
                sentences.append("Hung master: \(list(times, most: max(1, most - 1))).")
            }
            return (sentences + ["Cures: rehearse clients"]).joined(separator: " ")
        }
        let isIncomplete = connections.map { $0.unidentified > 0 || !$0.withoutModel.isEmpty } ?? false
        guard !restart.isEmpty || !hang.isEmpty else { return isIncomplete ? connectionNote : nil }
        let lines = (1...max(restart.count, hang.count + 1)).reversed().map(line(naming:))
        let slow = lines.first { $0.count <= room } ?? line(naming: 1)
        return [connectionNote, slow].compactMap(\.self).joined(separator: " ")
    }

    static func times(of applications: [Application]) -> String {
        applications.sorted { ($0.back.p50 ?? .infinity) < ($1.back.p50 ?? .infinity) }.map { row in
            "\(row.client) \(row.back.p50 == nil ? "stuck" : Event.time(row.back.p50))"
        }.joined(separator: ", ")
    }

    /// Such as "lettuce 70 s (plan: 2 s)". The libraries that the plan cures come first, and then the slowest.
    private func restartChanges(all: Bool) -> [String] {
        let today = restartWaits?.pairs ?? []
        let shown = all ? today : ClientWaitText.slow(today, downtime: 0)
        func afterPlan(_ client: String) -> ClientWait? { restartWaitsAfterPlan?.first { $0.client == client } }
        func isCured(_ client: String) -> Bool { afterPlan(client)?.seconds ?? .infinity <= ClientWaitText.tolerable }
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
