import Documents
package import Wording

/// The overview's sentences about client libraries, whose downtime can be longer than that of the servers.
extension ClusterOverview {
    /// The recovery time of each client library, and the fix for each slow one.
    var applicationNotes: [String] {
        guard !applications.isEmpty else { return [] }
        let restart = restartChanges.joined(separator: ", ")
        let sentences: [String?] = [
            connectionNote,
            restart.isEmpty ? nil : "The longest wait in a rolling restart: \(restart).",
            "Time until clients write again if a master hangs: \(Self.times(of: applications)).",
        ]
        return sentences.compactMap(\.self) + applications.compactMap { $0.cure?.sentence(for: $0.client) }
    }

    /// The libraries that fare worst. Nil if none is slow, and the library of every connection is known.
    var applicationLine: String? {
        let worst: String? = ClientWaitText.worst((restartWaits?.pairs ?? []) + applications.slowWaits, downtime: 0)
        let isIncomplete = connections.map { $0.unidentified > 0 || !$0.withoutModel.isEmpty } ?? false
        guard let worst else { return isIncomplete ? connectionNote : nil }
        return [connectionNote, "Today, \(worst): see rehearse clients."].compactMap(\.self).joined(separator: " ")
    }

    package static func times(of applications: [Application]) -> String {
        applications.sorted { ($0.back.p50 ?? .infinity) < ($1.back.p50 ?? .infinity) }.map { row in
            let time = row.back.p50 == nil ? "stuck" : EventTime.rounded(row.back.p50)
            return "\(row.client) \(time)"
        }.joined(separator: ", ")
    }

    /// Each library's longest wait in a rolling restart, today and after the plan: "lettuce 70 s (plan: 2 s)".
    /// One library that the plan fixes is moved to the front.
    private var restartChanges: [String] {
        let shown = restartWaits?.pairs ?? []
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

extension [ClusterOverview.Application] {
    /// The median waits of the libraries that need another setting.
    package var slowWaits: [ClientWaitText.Wait] {
        filter { $0.cure != nil }.map { ($0.client, $0.back.p50.map { $0 / 1000 }) }
    }
}
