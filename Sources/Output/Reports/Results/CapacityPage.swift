import Wording

/// A sizing (`rehearse.capacity/v1`) as a report.
package struct CapacityPage {
    let root: ResultValue
    var room = Report.Room.file

    private var limits: [ResultValue] { root.list("limits") }
    private var servers: [ResultValue] { root.list("servers") }
    private var pods: [ResultValue] { root.list("pods") }
    /// The servers are processes on hosts: no scheduler was asked how many pods fit.
    private var isBare: Bool { pods.isEmpty }

    var report: Report {
        let verdict = root["verdict"]?.text ?? "The result names no verdict."
        var report = Report(
            title: "\(root["model"]?.text ?? "A model"): capacity",
            question: "Does the demand fit, which limit comes first and when, and how much memory should be requested?",
            answer: [verdict] + enforced + memoryInWords)
        report.caption = demand
        Envelope(root: root).fill(&report)
        report.opening = [Report.Section(report.title, [.paragraph(verdict), .paragraph(demand)])]
        guard room != .narrow else {
            report.sections = [LaterSection(root: root).section, reached].filter { !$0.isEmpty }
            report.closing = [.paragraph("Details of each server, its files and its traffic: -o wide")]
            return report
        }
        report.sections = [
            LaterSection(root: root).section, reached, memory, largest, workers, files, answers, network, fit, checks,
        ].filter {
            !$0.isEmpty
        }
        report.isBasisTold = true
        return report
    }

    private func bytes(_ value: ResultValue?, unknown: String = "-") -> String {
        value?.number.map(Phrase.bytes) ?? unknown
    }

    // MARK: The answer

    private var demand: String {
        let demand = root["demand"]
        func amount(_ name: String) -> String { demand?[name]?.number.map(Phrase.amount) ?? "?" }
        let shards = Set(servers.compactMap { $0["shard"]?.integer }).count
        return "The demand\(demand?["asOf"]?.text.map { " as of \($0)" } ?? ""): \(amount("keys")) keys, "
            + "\(amount("readsPerSecond")) reads and \(amount("writesPerSecond")) writes a second over \(shards) "
            + "shards, \(amount("connectionsPerServer")) connections to each of \(servers.count) servers."
    }

    /// The first limit that stops something, where the answer is about one that nothing enforces.
    private var enforced: [String] {
        guard limits.first?["kind"]?.text == "agreed", let hard = limits.first(where: { $0["kind"]?.text == "hard" }),
            let factor = hard["factor"]?.number, let consequence = hard["consequence"]?.text
        else { return [] }
        return [
            "The first hard limit: \(hard["subject"]?.text ?? "?"), at \(Phrase.factor(factor)) "
                + "times today's demand; then \(consequence)."
        ]
    }

    /// What a request and a limit do, and what they should be.
    private var memoryInWords: [String] {
        guard let needed = root["memoryNeeded"], let request = needed["request"]?.number,
            let limit = needed["limit"]?.number
        else { return [] }
        let server = servers.first { $0["name"]?.text == needed["server"]?.text }
        let has = [("requests", "request"), ("limits it to", "limit")].map { verb, name in
            server?[path: "memory.\(name)"]?.number.map { "\(verb) \(Phrase.bytes($0))" } ?? "sets no \(name)"
        }
        let use =
            "Memory: \(needed["server"]?.text ?? "the largest server") has \(Phrase.bytes(request)) in use at its "
            + "largest (\(needed["state"]?.text ?? "?"))."
        if isBare { return [use] }
        return [
            "\(use) Request that much: it reserves room on the worker and protects the pod from eviction. A "
                + "limit causes an OOM kill when the server needs more, so set no limit, or "
                + "\(Phrase.bytes(limit)), which is enough even if a fork copies every page. The manifest "
                + "\(has.joined(separator: " and "))."
        ]
    }

    // MARK: Limits

    static func name(of limit: ResultValue) -> String {
        (limit["subject"] ?? limit["name"])?.text?.capitalizedFirst ?? "?"
    }

    /// A screen shows only the nearest limits: one that allows 50 times the demand is irrelevant.
    private var shown: [ResultValue] {
        guard room == .narrow else { return limits }
        let near = limits.filter { $0["exceeded"]?.boolean == true || $0["factor"]?.number ?? .infinity < 50 }
        return Array((near.isEmpty ? limits : near).prefix(6))
    }

    private var reached: Report.Section {
        let rows = shown.map { limit -> [String] in
            let unit = limit["unit"]?.text
            let isExceeded = limit["exceeded"]?.boolean == true
            let interval = limit["interval"]?.interval.map { ends in
                " (\(Phrase.factor(ends.low ?? 0)) to \(Phrase.factor(ends.high ?? .infinity)))"
            }
            let name =
                ((limit["subject"] ?? limit["name"])?.text ?? "?") + (limit["kind"]?.text == "agreed" ? " *" : "")
            let use = [
                CapacityPage.amount(limit["use"]?.number, unit), CapacityPage.amount(limit["capacity"]?.number, unit),
            ]
            let factor = isExceeded ? "exceeded" : Phrase.factor(limit["factor"]?.number ?? .infinity)
            guard room != .narrow else { return [name] + use + [factor, when(limit)] }
            return [name] + use + [
                isExceeded ? "exceeded" : Phrase.use((limit["headroomPercent"]?.number ?? .infinity) / 100),
                Phrase.factor(limit["factor"]?.number ?? .infinity) + (interval ?? ""), load(at: limit), when(limit),
            ]
        }
        let numbers = Report.Table(
            header: room == .narrow
                ? ["limit", "used", "of", "at x load", "when"]
                : ["limit", "used", "of", "headroom", "at x load", "that is", "when"], rows: rows)
        let isAgreed = shown.contains { $0["kind"]?.text == "agreed" }
        let meaning =
            "x load multiplies keys, reads and writes"
            + (room == .narrow
                ? "." : ". For response times it multiplies only reads and writes, and is simulated (95 % interval).")
        return Report.Section(
            "Limits, the nearest first",
            [
                CapacityFigures(root: root).headroom(numbers: numbers).map { .figure($0) } ?? .table(numbers),
                .paragraph(meaning + (isAgreed ? " * Nothing enforces it." : "")),
            ])
    }

    /// Keys and writes when a limit is reached.
    private func load(at limit: ResultValue) -> String {
        guard let factor = limit["factor"]?.number, let keys = root[path: "demand.keys"]?.number,
            let writes = root[path: "demand.writesPerSecond"]?.number
        else { return "-" }
        let rate = "\(Phrase.amount(writes * factor)) writes/s"
        return limit["unit"]?.text == "seconds" ? rate : "\(Phrase.amount(keys * factor)) keys, \(rate)"
    }

    private func when(_ limit: ResultValue) -> String {
        guard let months = limit["months"]?.number else { return "never" }
        if months <= 0 { return "now" }
        return limit["date"]?.text ?? "in \(Digits.shortest(months, 1)) months"
    }

    package static func amount(_ value: Double?, _ unit: String?) -> String {
        guard let value else { return "-" }
        switch unit {
        case "bytes": return Phrase.bytes(value)
        case "bytesPerSecond": return "\(Phrase.bytes(value))/s"
        case "share": return Phrase.use(value)
        case "seconds": return Amounts.duration(value * 1e3)
        default: return Phrase.amount(value)
        }
    }

    // MARK: Memory

    private static let states = ["steady", "table doubling", "AOF rewrite", "snapshot", "full resync"]

    private func states(_ server: ResultValue) -> [ResultValue] { server.list("memory.states") }

    private var memory: Report.Section {
        let rows = servers.map { server in
            [
                server["name"]?.text ?? "?",
                "\(server["role"]?.text ?? "?") on \(server["worker"]?.text ?? "nowhere")",
                server["keys"]?.number.map(Phrase.amount) ?? "-",
            ]
                + CapacityPage.states.map { state in
                    bytes(states(server).first { $0["state"]?.text == state }?["resident"])
                }
        }
        return Report.Section(
            "Memory of each server (resident)",
            [CapacityFigures(root: root).memory].compact + [
                .table(["server", "role", "keys"] + CapacityPage.states, rows, left: [0, 1]), .paragraph(statedMemory),
            ])
    }

    /// What manifests and redis.conf say of memory.
    private var statedMemory: String {
        let memory = servers.first?["memory"]
        let bound = "maxmemory: \(bytes(memory?["maxmemory"], unknown: "not set"))."
        guard !isBare else { return "redis.conf: \(bound)" }
        let stated = ["request", "limit"].map { name in
            memory?[name]?.number.map { "\(name) \(Phrase.bytes($0))" } ?? "no \(name)"
        }
        return "The manifest: \(stated.joined(separator: ", ")); \(bound)"
    }

    private var largest: Report.Section {
        let stacks = servers.flatMap { server in states(server).map { (server: server, state: $0) } }
        // The first one wins a tie.
        let most = stacks.dropFirst().reduce(stacks.first) { largest, stack in
            let resident = largest?.state["resident"]?.number ?? 0
            return stack.state["resident"]?.number ?? 0 > resident ? stack : largest
        }
        guard let (server, state) = most else { return Report.Section("", []) }
        let total = state["resident"]?.number ?? 0
        let rows = state.list("parts").map { part in
            [part["name"]?.text ?? "?", bytes(part["bytes"]), Phrase.use((part["bytes"]?.number ?? 0) / total)]
        }
        let backlog = server["backlogSeconds"]?.number.map {
            " The backlog covers \(Amounts.duration($0 * 1e3)) without a link; after a longer break a replica needs a "
                + "full copy."
        }
        let name = server["name"]?.text ?? "?"
        return Report.Section(
            "Peak memory in parts: \(name), \(state["state"]?.text ?? "?")",
            [
                .table(["part", "bytes", "share"], rows),
                .paragraph(
                    "A fork stops \(name) for \(Amounts.duration((server["forkPause"]?.number ?? 0) * 1e3))."
                        + (backlog ?? "")),
            ])
    }

    private var workers: Report.Section {
        var rows: [[String]] = []
        for worker in root.list("workers") {
            for situation in worker.list("situations")
            where situation["pods"]?.integer != 0 || situation["lost"] != nil {
                rows.append(cells(of: situation, on: worker))
            }
        }
        let names = isBare ? ["host", "hosts", "processes (masters)"] : ["worker", "workers", "pods (masters)"]
        let header =
            names + ["at rest", "all at their largest"] + (isBare ? [] : ["with the lost worker's pods"])
            + ["memory", "threads", "cores", "sent"]
        return Report.Section(isBare ? "Hosts" : "Workers", [.table(header, rows, left: [0, 1])])
    }

    private func cells(of situation: ResultValue, on worker: ResultValue) -> [String] {
        let shards = situation["shardsLost"]?.integer ?? 0
        let gone = shards > 0 ? ", \(Phrase.count(shards, "shard")) gone" : ""
        return [
            worker["name"]?.text ?? "?", situation["lost"]?.text.map { "\($0) lost\(gone)" } ?? "all there",
            "\(situation["pods"]?.scalar ?? "?") (\(situation["masters"]?.scalar ?? "?"))",
            bytes(situation["steady"]), bytes(situation["largest"]),
            // Processes are started on no other host.
        ] + (isBare ? [] : [bytes(situation["largestWithAll"])]) + [
            bytes(worker["memory"], unknown: "unknown"), situation["threads"]?.number.map(Phrase.use) ?? "-",
            worker["cores"]?.number.map { Digits.shortest($0, 2) } ?? "unknown", "\(bytes(situation["sent"]))/s",
        ]
    }

    // MARK: Storage and traffic

    private var files: Report.Section {
        let rows = servers.map { server in
            let files = server["files"]
            return [
                server["name"]?.text ?? "?", bytes(files?["snapshot"]),
                files?["growthPerSecond"]?.number.map { Phrase.bytes($0 * 86_400) } ?? "-",
                files?["rewritesPerDay"]?.number.map { Digits.shortest($0, 1) } ?? "-",
                bytes(files?["largestAppendOnly"]), bytes(files?["rewritePeak"]), bytes(files?["snapshotPeak"]),
                bytes(files?["volume"], unknown: "unknown"),
            ]
        }
        let header = [
            "server", "snapshot", "AOF a day", "rewrites a day", "AOF at most", "rewrite peak", "snapshot peak",
            "volume",
        ]
        let commits = Digits.shortest(root[path: "storage.commitsPerSecond"]?.number ?? 0, 2)
        let export = Report.Block.paragraph(
            "All servers together ask the NFS server for \(commits) commits and "
                + "\(bytes(root[path: "storage.writtenPerSecond"])) a second, rewrites and snapshots included. It does "
                + "not enforce a volume's size: the files grow on the export's own disk.")
        return Report.Section(
            "Files of each server",
            [CapacityFigures(root: root).files].compact + [.table(header, rows)]
                + (root[path: "storage.nfs"]?.boolean == true ? [export] : []))
    }

    private var answers: Report.Section {
        let answers = root.list("answers")
        guard let first = answers.first else { return Report.Section("", []) }
        func duration(_ seconds: ResultValue?) -> String {
            Phrase.duration((seconds?.number ?? .infinity) * 1e9)
        }
        let names = (first["quantiles"]?.members ?? []).map(\.name)
        let rows = answers.map { answer in
            [answer["situation"]?.text ?? "?"] + names.map { duration(answer["quantiles"]?[$0]?["seconds"]) } + [
                answer["failedShare"]?.number.map(Phrase.percent) ?? "-", duration(answer["longestFreeze"]),
                answer["commitsPerSecond"]?.number.map { Digits.shortest($0, 1) } ?? "-",
                answer["storageBusy"]?.number.map(Phrase.percent) ?? "-",
            ]
        }
        let expected = root[path: "demand.expectations"]
        func percent(_ name: String, _ decimals: Int) -> String {
            "\(Digits.shortest((expected?[name]?.number ?? 0) * 100, decimals)) %"
        }
        let simulated =
            "Simulated: \(Phrase.count(root["replications"]?.integer ?? 0, "run")) of "
            + "\(Digits.shortest(first["simulatedSeconds"]?.number ?? 0, 0)) s, "
            + "\(Phrase.count(first["requests"]?.integer ?? 0, "request")), seed \(root["seed"]?.scalar ?? "?"). "
            + "Expected: the \(percent("quantile", 2)) quantile at most \(duration(expected?["latency"])), "
            + "\(percent("availability", 3)) answered within \(duration(expected?["timeout"]))."
        let quota = root["coreLimit"]?.number.map { limit in
            Report.Block.paragraph(
                "The CPU limit lets a server and its child run for \(Phrase.duration(limit * 100e6)) together in each "
                    + "100 ms; then both stand still until the next.")
        }
        return Report.Section(
            "Response times of the busiest master, at its socket",
            [
                .table(
                    ["situation"] + names.map { $0 == "p999" ? "p99.9" : $0 }
                        + ["failed", "longest freeze", "commits/s", "storage busy"], rows), .paragraph(simulated),
            ] + [quota].compactMap(\.self))
    }

    private var network: Report.Section {
        let rows = servers.map { server in
            let wire = server["network"]
            return [server["name"]?.text ?? "?"]
                + ["clients", "replication", "bus"].map { "\(bytes(wire?["\($0)In"])) / \(bytes(wire?["\($0)Out"]))" }
                + [bytes(server[path: "files.writtenPerSecond"])]
        }
        return Report.Section(
            "Network of each server",
            [.table(["server, in / out a second", "clients", "replication", "cluster bus", "to storage"], rows)])
    }

    // MARK: Scheduling

    private var fit: Report.Section {
        func text(_ count: ResultValue?) -> String {
            let (least, most) = (count?["least"]?.scalar ?? "-", count?["most"]?.scalar ?? "-")
            // Without a reason, no limit was hit, so more pods may fit.
            return (least == most ? most : "\(least) to \(most)") + (count?["reason"] == nil ? " and more" : "")
        }
        func most(_ fit: ResultValue) -> Int { fit[path: "asTheyAre.most"]?.integer ?? 0 }
        let rows = pods.map { fit in
            [fit["lost"]?.text.map { "\($0) lost" } ?? "all there", text(fit["asTheyAre"]), text(fit["withVolumes"])]
        }
        let subjects = [("The next pod", "asTheyAre"), ("With volumes for all, the next pod", "withVolumes")]
        let next = subjects.compactMap { what, name in
            pods.first?["\(name)"]?["reason"]?.text.map { "\(what) stays Pending: \($0)" }
        }
        let without = pods.compactMap { fit -> String? in
            guard let lost = fit["lost"]?.text, let reason = fit[path: "asTheyAre.reason"]?.text,
                most(fit) < min(servers.count, pods.first.map(most) ?? 0)
            else { return nil }
            return "Without \(lost) the first pod that does not fit stays Pending: \(reason)"
        }
        return Report.Section(
            "How many such pods the scheduler can place",
            [.table(["workers", "pods", "with volumes for all"], rows)] + (next + without).map { .paragraph($0) })
    }

    private var checks: Report.Section {
        let rows = root.list("checks").map { check in
            let unit = check["unit"]?.text ?? ""
            let error = Digits.fixed(check["errorPercent"]?.number ?? 0, 1)
            return [check["formula"]?.text ?? "?", check["case"]?.text ?? "?"]
                + ["measured", "predicted"].map { "\(check[$0]?.number.map(Phrase.amount) ?? "-") \(unit)" }
                + ["\((check["errorPercent"]?.number ?? 0) > 0 ? "+" : "")\(error) %"]
        }
        return Report.Section(
            "Checked against \(root["checkedAgainst"]?.text ?? "a real server"): error of each formula",
            [.table(["formula", "case", "measured", "formula says", "error"], rows, left: [0, 1])])
    }
}
