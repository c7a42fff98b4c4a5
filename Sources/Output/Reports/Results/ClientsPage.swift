import Wording

/// When applications are back after a fault (`rehearse.clients/v1`) as a report.
struct ClientsPage {
    let root: ResultValue
    var room = Report.Room.file

    /// A fault with its horizon, when the servers are back, and when each client is.
    private struct Fault {
        var name: String
        var horizon: String
        var horizonInSeconds: Double
        var servers: ResultValue?
        var clients: [ResultValue] = []

        init(_ value: ResultValue) {
            name = value["scenario"]?.text ?? "a fault"
            horizon = Amounts.written(value["horizon"]?.number ?? 0)
            horizonInSeconds = (value["horizon"]?.number ?? 0) / 1e3
        }
    }

    /// The first fault is at the top level of the result; the others are in a list.
    private var faults: [Fault] {
        var first = Fault(root)
        first.servers = root["servers"]
        first.clients = root.list("clients")
        var faults = [first]
        for row in root.list("others") {
            if row["scenario"]?.text != faults[faults.count - 1].name { faults.append(Fault(row)) }
            if row["client"] == nil {
                faults[faults.count - 1].servers = row["back"]
            } else {
                faults[faults.count - 1].clients.append(row)
            }
        }
        return faults
    }

    var report: Report {
        let faults = faults
        let names = faults.map(\.name).joined(separator: ", ")
        return StudyFrame(root: root).report(
            "clients", question: "When does the application write to every slot again, by client library?",
            subject: "\(faults.count == 1 ? "Fault" : "Faults"): \(names). Clients of",
            sections: faults.map { section($0, isOnly: faults.count == 1) } + (room == .narrow ? [] : [presets]))
    }

    /// On a screen the Service has a row of its own only where it makes a difference.
    private func shown(_ fault: Fault) -> [ResultValue] {
        guard room == .narrow else { return fault.clients }
        return fault.clients.enumerated().filter { index, client in
            guard let first = fault.clients[..<index].first(where: { $0["client"]?.text == client["client"]?.text })
            else { return true }
            return differ(first["back"], client["back"])
        }.map(\.element)
    }

    /// Their medians' intervals are apart, or far more of one's runs have no end.
    private func differ(_ one: ResultValue?, _ other: ResultValue?) -> Bool {
        func share(_ back: ResultValue?) -> Double {
            (back?["unended"]?.number ?? 0) / max(1, back?["count"]?.number ?? 1)
        }
        if abs(share(one) - share(other)) > 0.5 { return true }
        guard let one = one?[path: "intervals.p50"]?.interval, let other = other?[path: "intervals.p50"]?.interval
        else { return false }
        return one.high ?? .infinity < other.low ?? 0 || other.high ?? .infinity < one.low ?? 0
    }

    private func section(_ fault: Fault, isOnly: Bool) -> Report.Section {
        let clients = shown(fault)
        let untried = untried
        func name(_ client: ResultValue) -> String {
            let name = client["client"]?.text ?? "?"
            return untried.contains(name) ? "\(name) *" : name
        }
        var rows = fault.servers.map { [["(the servers)", ""] + cells($0, fault)] } ?? []
        // No client recovers unless the servers do.
        if fault.servers.map({ $0["unended"]?.number != $0["count"]?.number }) ?? true {
            rows += clients.map { [name($0), $0.words("access")] + cells($0["back"], fault) }
        }
        var header = ["client", "entry", "p50", "p90", "p99", "not back within \(fault.horizon)"]
        // All clients connect the same way: omit that column to leave room for the times.
        if room == .narrow, Set(clients.map { $0.words("access") }).count == 1 {
            header.remove(at: 1)
            for index in rows.indices { rows[index].remove(at: 1) }
        }
        let table = Report.Table(header: header, rows: rows, left: header.count == 6 ? [0, 1] : [0])
        let figure = ClientsFigure(
            servers: fault.servers, clients: clients, horizon: fault.horizonInSeconds, name: name)
        return Report.Section(
            "Application downtime after \(isOnly ? "the fault" : fault.name): until writes succeed on every slot",
            [figure.figure(table).map(Report.Block.figure) ?? .table(table)]
                + (rows.contains { $0[0].hasSuffix(" *") } ? [.paragraph(ClientsPage.untriedWords)] : []))
    }

    private static let untriedWords = "* Modelled from the library's source code, and not measured."

    /// Presets that were not validated with the real library; older results lack this field.
    private var untried: Set<String> {
        Set(
            root.list("clients").filter { client in
                client["measured"] == nil && client.members.contains { $0.name == "measured" }
            }.compactMap { $0["client"]?.text })
    }

    private func cells(_ back: ResultValue?, _ fault: Fault) -> [String] {
        // A terminal has room for the interval of the first. Nothing is known beyond the horizon.
        ["p50", "p90", "p99"].map { name in
            guard let time = back?[name]?.number else { return "> \(fault.horizon)" }
            return room != .narrow || name == "p50" ? Amounts.estimate(back, name) : Amounts.duration(time)
        }
            + ["\(back?["unended"]?.scalar ?? "?") of \(back?["count"]?.scalar ?? "?")"]
    }

    private var presets: Report.Section {
        var rows: [[String]] = []
        for client in root.list("clients") {
            let name = client["client"]?.text ?? "?"
            guard !rows.contains(where: { $0[0] == name }) else { continue }
            let source = room == .narrow ? [] : [client["source"]?.text ?? ""]
            rows.append([name, client["summary"]?.text ?? "", trial(client)] + source)
        }
        return Report.Section(
            "The clients",
            [
                .table(
                    ["client", "what it does", "measured with the real library (kill)"]
                        + (room == .narrow ? [] : ["source"]), rows,
                    left: [0, 1, 2, 3])
            ])
    }

    /// Older results lack this field.
    private func trial(_ client: ResultValue) -> String {
        guard let trial = client["measured"], let version = trial["version"]?.text,
            let measured = trial[path: "p50.measured"]?.number, let forecast = trial[path: "p50.forecast"]?.number
        else { return "not run" }
        return "\(version): \(Amounts.duration(measured)) (forecast \(Amounts.duration(forecast)))"
    }
}
