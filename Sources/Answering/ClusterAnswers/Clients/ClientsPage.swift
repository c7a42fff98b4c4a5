package import Documents
import Wording

/// The recovery times of applications after a fault (`rehearse.clients/v1`) as a report.
///
/// The report has a table for each fault, then the waits in planned events such as a drain, and the advised settings.
struct ClientsPage {
    let result: ClientsResult
    /// Adds the rows and intervals that differ little, and a description of each library.
    let isDetailed: Bool

    /// The recovery of one client from one fault.
    struct Row {
        var client: String
        /// Whether the client's seeds are the servers' addresses or a Service.
        var access: ClientsResult.Access?
        var accessText: String
        /// The time until the client can write to every slot again.
        var back: DurationSummary

        init(_ client: String, _ access: ClientsResult.Access?, _ phrase: String?, back: DurationSummary) {
            self.client = client
            self.access = access
            accessText = phrase ?? access?.rawValue ?? "?"
            self.back = back
        }
    }

    /// A fault with its horizon, and the recovery times of the servers and of each client.
    private struct Fault {
        var name: String
        /// The simulated time after the fault, as text.
        var horizon: String
        var horizonInSeconds: Double
        var servers: DurationSummary?
        var clients: [Row] = []

        /// - Parameter horizon: in ms.
        init(_ name: String, horizon: Double) {
            self.name = name
            self.horizon = Amounts.written(horizon)
            horizonInSeconds = horizon / 1e3
        }
    }

    /// The first fault is at the top level of the result; the others are in a flat list, grouped by fault.
    /// A row without a client has the servers' times.
    private var faults: [Fault] {
        var first = Fault(result.scenario, horizon: result.horizon)
        first.servers = result.servers
        first.clients = result.clients.map { Row($0.client, $0.access, $0.words, back: $0.back) }
        var faults = [first]
        for row in result.others ?? [] {
            if row.scenario != faults.last?.name { faults.append(Fault(row.scenario, horizon: row.horizon)) }
            if let client = row.client {
                faults[faults.count - 1].clients.append(Row(client, row.access, row.words, back: row.back))
            } else {
                faults[faults.count - 1].servers = row.back
            }
        }
        return faults
    }

    var report: Report {
        let planned = result.planned
        let faults = faults.filter { fault in !planned.contains { $0.scenario == fault.name } }
        let names = faults.map(\.name) + planned.map(\.scenario)
        var sections = faults.map {
            section($0, isOnlyFault: names.count == 1).prominent(if: $0.name == result.scenario)
        }
        sections += PlannedWaitsTable(events: planned, unmeasured: result.unmeasuredClients).sections
        sections += adviceSections + (isDetailed ? [librariesSection] : [])
        var report = StudyFrame(result.header, result.study, result.advice, result.provenance).report(
            "clients", question: "How soon can each client library write to every slot again?",
            subject: "\(names.count == 1 ? "Fault" : "Faults"): \(names.joined(separator: ", ")). Clients of")
        report.sections = sections.filter { !$0.isEmpty }
        return report
    }

    /// The rows to show. A client may have a second row for connecting through a Service. The screen shows that
    /// row only if its times differ, or if the headline quotes it as the fastest or the slowest.
    private func visibleRows(_ fault: Fault) -> [Row] {
        guard !isDetailed else { return fault.clients }
        let times = fault.clients.map { (p50: $0.back.p50 ?? Double.infinity, p90: $0.back.p90 ?? Double.infinity) }
        let fastestIndex = times.indices.min { times[$0].p50 < times[$1].p50 }
        let slowestIndex = times.indices.max { times[$0] < times[$1] }
        return fault.clients.enumerated().filter { index, client in
            if index == fastestIndex || index == slowestIndex { return true }
            guard let first = fault.clients[..<index].first(where: { $0.client == client.client })
            else { return true }
            return differ(first.back, client.back)
        }.map(\.element)
    }

    /// Whether the medians' intervals don't overlap, or the fractions of runs that never recover differ by over 0.5.
    private func differ(_ one: DurationSummary, _ other: DurationSummary) -> Bool {
        func unrecoveredFraction(_ back: DurationSummary) -> Double {
            Double(back.unended) / Double(max(1, back.count))
        }
        if abs(unrecoveredFraction(one) - unrecoveredFraction(other)) > 0.5 { return true }
        guard let one = one.intervals?.p50, let other = other.intervals?.p50 else { return false }
        return (one.high ?? .infinity) < (other.low ?? 0) || (other.high ?? .infinity) < (one.low ?? 0)
    }

    private func section(_ fault: Fault, isOnlyFault: Bool) -> Report.Section {
        let clients = visibleRows(fault)
        let unmeasured = result.unmeasuredClients
        func name(_ row: Row) -> String { unmeasured.contains(row.client) ? "\(row.client) *" : row.client }
        var rows = fault.servers.map { [["(the servers)", ""] + cells($0, fault)] } ?? []
        // No client recovers unless the servers do.
        let serversNeverRecover = fault.servers.map { $0.unended == $0.count } ?? false
        let listed = serversNeverRecover ? [] : clients
        rows += listed.map { [name($0), $0.accessText] + cells($0.back, fault) }
        let tail: String = Phrase.tail(runs: clients.map(\.back.count))
        var header = ["client", "entry", "p50", "p90", tail, "not back within \(fault.horizon)"]
        // All clients connect the same way: omit that column to leave room for the times.
        let omitsAccess = !isDetailed && Set(clients.map(\.accessText)).count == 1
        if omitsAccess {
            header.remove(at: 1)
            for index in rows.indices { rows[index].remove(at: 1) }
        }
        let table = Report.Table(header: header, rows: rows, left: omitsAccess ? [0] : [0, 1])
        let figure = ClientsFigure(
            servers: fault.servers, clients: clients, horizon: fault.horizonInSeconds, name: name)
        return Report.Section(
            "Application downtime after \(isOnlyFault ? "the fault" : fault.name): until writes succeed on every slot",
            [figure.figure(table).map(Report.Block.figure) ?? .table(table)]
                + (listed.contains { unmeasured.contains($0.client) } ? [.paragraph(ClientsPage.untestedNote)] : []))
    }

    static let untestedNote = "* Modelled from the library's source code, and not measured."

    /// The cells for p50, p90, p99 and the number of runs that never recover.
    private func cells(_ back: DurationSummary, _ fault: Fault) -> [String] {
        // A terminal has room only for the first quantile's interval. Nothing is known beyond the horizon.
        let times = [SummaryStatistic.p50, .p90, .p99].map { quantile in
            guard let time = back[quantile] else { return "> \(fault.horizon)" }
            let hasInterval = isDetailed || quantile == .p50
            return hasInterval ? Amounts.estimate(back.estimate(quantile)) : Amounts.duration(time)
        }
        return times + ["\(back.unended) of \(back.count)"]
    }

    /// The advice for slow clients; empty if there is none.
    private var adviceSections: [Report.Section] {
        let usualAccess: ClientsResult.Access =
            result.clients.contains { $0.access == .service } ? .service : .addresses
        // The settings have their own paragraphs, except in results of earlier releases.
        let listed = result.clients.filter { client in
            let hasOwnParagraph = result.settings != nil && client.cure?.client != nil
            return client.access == usualAccess && !hasOwnParagraph
        }
        let items = listed.compactMap { $0.cure?.sentence(for: $0.client) }
        var blocks: [Report.Block] = items.isEmpty ? [] : [.list(items)]
        for settings in result.settings ?? [] {
            blocks += [.paragraph("\(settings.client) (\(settings.language)):"), .code(settings.code)]
        }
        return blocks.isEmpty ? [] : [Report.Section("Cures for the slow clients", blocks)]
    }

    private var librariesSection: Report.Section {
        var rows: [[String]] = []
        for client in result.clients where !rows.contains(where: { $0[0] == client.client }) {
            rows.append([client.client, client.summary, validation(client), client.source])
        }
        let header = ["client", "behavior", "measured with the real library (kill)", "source"]
        return Report.Section("Client libraries", [.table(header, rows, left: [0, 1, 2, 3])])
    }

    /// The median measured with the real library beside its forecast, or else whether the library was run at all.
    private func validation(_ client: ClientsResult.Client) -> String {
        guard let validation = client.measured?.value, let measured = validation.p50.measured,
            let forecast = validation.p50.forecast
        else { return client.runOnKubernetes == true ? "run on Kubernetes" : "not run" }
        return "\(validation.version): \(Amounts.duration(measured)) (forecast \(Amounts.duration(forecast)))"
    }
}

extension ClientsResult {
    /// The client presets that were not validated with the real library.
    var unmeasuredClients: Set<String> {
        let unmeasured = clients.filter { client in
            // Older results lack the field. In newer ones, an explicit null means that nothing was measured.
            guard let measured = client.measured else { return false }
            return measured.value == nil && client.runOnKubernetes != true
        }
        return Set(unmeasured.map(\.client))
    }
}

extension ClientCure {
    func sentence(for slowClient: String) -> String {
        let forecast = back.map { " It then writes again after \(EventTime.rounded($0.p50))." } ?? ""
        return "\(slowClient): \(advice).\(forecast)"
    }
}

extension ClientsResult: Reportable {
    package var document: Document {
        let brief: Report = ClientsPage(result: self, isDetailed: false).report
        return Document(
            screen: brief.text(around: brief.sections),
            report: ClientsPage(result: self, isDetailed: true).report.headed(by: dashboard)
                .interrupted(if: !study.complete))
    }
}
