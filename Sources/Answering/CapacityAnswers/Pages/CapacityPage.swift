import ClusterAnswers
package import Documents
import Indirection
import Wording

/// Builds the report of `capacity` (`rehearse.capacity/v1`).
///
/// `-o wide` has a section for each resource. A limit's `factor` is the multiple of today's workload at which
/// it is reached.
struct CapacityPage {
    @Indirect private(set) var result: CapacityResult

    private var limits: [CapacityLimit] { result.limits }
    private var servers: [ServerUsage] { result.servers }
    private var pods: [CapacityResult.PodFit] { result.pods }
    /// Whether the servers are processes on hosts, so that no scheduler was asked how many pods fit.
    private var isOnHosts: Bool { pods.isEmpty }

    /// Nil for a result of an earlier release, which only `report` opens.
    var answer: ShortAnswer? {
        CapacityAnswer(
            result: result, workload: demand, settings: SettingsLine.text(of: result.set)
        )
        .answer
    }

    var report: Report {
        var report = Report(
            title: "\(result.model): capacity", question: "Does the workload fit, and which sizes does it need?",
            answer: openingLines)
        report.caption = demand
        Envelope(
            result.header, result.provenance, seed: result.seed, replications: result.replications,
            engine: result.engine, settings: result.set, advice: result.advice
        ).fill(&report)
        report.opening = [Report.Section(report.title, (openingLines + [demand]).map { .paragraph($0) })]
        let sizes = SizeSections(result: result)
        let events = BreakingPointSection(
            result.breakingPoints, failing: result.failingEvents, isOnHosts: result.pods.isEmpty
        ).section
        let notes = Report.Section("Notes", result.notes.map { .paragraph($0) })
        let trends: [Report.Section] = GrowthChart(result).isEmpty ? [sizes.trends] : []
        let sections: [[Report.Section]] = [
            [events, sizes.table, sizes.cures, notes, unsolved], trends, sizes.losses,
            [limitsSection, memory, peakMemory, workers, files, responseTimes, network, schedulablePods, checks],
        ]
        report.sections = sections.joined().filter { !$0.isEmpty }
        report.showsAssumptions = true
        let (top, cards) = (CapacityDashboard(result: result, answer: answer), CapacityCards(result: result))

        report.questions = [
            Report.Question(
                "What should we order, and what else would do?", [cards.options, cards.sizes, unsolved],
                details: [sizes.table]),
            Report.Question(
                "How does the workload grow?",
                [
                    Report.Section("", [demand, result.monthlyGrowth].compactMap(\.self).map { .paragraph($0) }),
                    result.historySection,
                ],
                details: top.growth + trends),
            Report.Question(
                "Which limits come next?", [cards.nearestLimits, cards.latency, cards.shards],
                details: [limitsSection, notes]),
            Report.Question("What happens when the cache is full?", [cards.cache]),
            Report.Question("Is there room after a failure?", [], details: [events] + sizes.losses),
            Report.Question("What fills the memory and the disks?", [], details: [memory, files]),
        ]
        return report.headed(by: top.dashboard).interrupted(if: result.interrupted)
    }

    /// An order that is needed comes before the verdict, which is its reason.
    private var openingLines: [String] {
        guard let order = result.order else { return [result.verdict] }
        let details = order.details.joined(separator: " ")
        let lines = order.outcome == .needed ? [order.summary, result.verdict] : [result.verdict, order.summary]
        return details.isEmpty ? lines : lines + [details]
    }

    private func bytes(_ value: Double?, unknown: String = "-") -> String {
        value.map(KubernetesUnits.approximate) ?? unknown
    }

    // MARK: The answer

    private var demand: String {
        let demand = result.demand
        let shards = Set(servers.map(\.shard)).count
        let growth = demand.grownSince.map { ", projected from \($0)" } ?? ""
        let clients: String = Phrase.amount(demand.connectionsPerServer)
        let targets: String = servers.count == 1 ? "1 server" : "each of \(servers.count) servers"
        let connections: String = ", \(clients) connection\(clients == "1" ? "" : "s") to \(targets)"
        let lacksConnections: Bool = demand.connectionsPerServer == 0
        let keys: String = result.lacksKeys ? "an unknown number of keys" : "\(Phrase.amount(demand.keys)) keys"
        let lacksReads: Bool = result.outcome == .unknown && demand.readsPerSecond == 0
        let reads: String = lacksReads ? "no known" : Phrase.amount(demand.readsPerSecond)
        let rates: String = "\(reads) reads and \(Phrase.amount(demand.writesPerSecond)) writes per second"
        let requests: String = result.lacksRequests ? "no known requests" : rates
        return "The workload\(demand.asOf.map { " as of \($0)" } ?? "")\(growth): \(keys), \(requests) "
            + "across \(Phrase.count(shards, "shard"))\(lacksConnections ? "" : connections)."
            + (demand.peak.map { " All sizes and limits are for a peak of \(Phrase.factor($0)) times these requests." }
                ?? "")
    }

    private var unsolved: Report.Section {
        let lines = limits.filter { result.unsolved.contains($0.name) }.map { limit in
            "\(limit.subject.capitalizedFirst): reached \(when(limit)). Then \(limit.consequence)."
        }
        return Report.Section("Limits that resizing doesn't remove", lines.isEmpty ? [] : [.list(lines)])
    }

    // MARK: Limits

    private var limitsSection: Report.Section {
        let rows = limits.map { limit -> [String] in
            let isExceeded = limit.exceeded
            let interval = limit.interval.map { ends in
                " (\(Phrase.factor(ends.low ?? 0)) to \(Phrase.factor(ends.high ?? .infinity)))"
            }
            let name = limit.subject + (limit.kind == .agreed ? " *" : "")
            let useAndCapacity = [limit.use, limit.capacity].map { CapacityPage.amount($0?.value, limit.unit) }
            let exceededLabel = limit.kind == .eviction ? "evicts" : "exceeded"
            return [name] + useAndCapacity + [
                isExceeded ? exceededLabel : Phrase.use((limit.headroomPercent ?? .infinity) / 100),
                Phrase.factor(limit.factor ?? .infinity) + (interval ?? ""), load(at: limit), when(limit),
            ]
        }
        let numbers = Report.Table(
            header: ["limit", "used", "of", "headroom", "at x load", "workload", "when"], rows: rows)
        let hasUnenforcedLimit = limits.contains { $0.kind == .agreed }
        let meaning =
            "x load multiplies keys, reads and writes. For response times it multiplies only reads and writes, and is "
            + "simulated. A range shows how well the speed of the servers is known."
        return Report.Section(
            "Limits, nearest first",
            [
                .table(numbers),
                .paragraph(meaning + (hasUnenforcedLimit ? " * Not enforced." : "")),
            ])
    }

    /// Keys and writes when a limit is reached.
    private func load(at limit: CapacityLimit) -> String {
        guard let factor = limit.factor else { return "-" }
        let keys = result.demand.keys
        let writes = result.demand.writesPerSecond * (result.demand.peak ?? 1)
        let rate = "\(Phrase.estimate(writes * factor)) writes/s"
        return limit.unit == .seconds ? rate : "\(Phrase.estimate(keys * factor)) keys, \(rate)"
    }

    private func when(_ limit: CapacityLimit) -> String {
        guard let months = limit.months else { return "never" }
        let range: String = months > CapacityLimit.datedMonths ? "" : limit.range.map { " (\($0.text))" } ?? ""
        return PlanCalendar.when(limit.months, date: limit.date) + range
    }

    static func amount(_ value: Double?, _ unit: CapacityLimit.Unit) -> String { value.map(unit.text) ?? "-" }

    // MARK: Memory

    /// The names under which the result lists the memory of a server in each activity.
    private static let states = ["steady", "table doubling", "AOF rewrite", "snapshot", "full resync"]
    private static let measuredState = "measured peak"

    private var memory: Report.Section {
        let hasMeasuredPeak = servers.contains { $0.memory.states.contains { $0.state == Self.measuredState } }
        let states: [String] = Self.states + (hasMeasuredPeak ? [Self.measuredState] : [])
        let rows = servers.map { server in
            let resident = states.map { state in
                bytes(server.memory.states.first { $0.state == state }?.resident)
            }
            let role = "\(server.role.rawValue) on \(server.worker ?? "nowhere")"
            return [server.name, role, Phrase.amount(server.keys)] + resident
        }
        return Report.Section(
            "Resident memory per server",
            [CapacityFigures(result: result).memory].compact + [
                .table(["server", "role", "keys"] + states, rows, left: [0, 1])
            ])
    }

    private var peakMemory: Report.Section {
        let serverStates = servers.flatMap { server in server.memory.states.map { (server: server, state: $0) } }
        // The first one wins a tie.
        let peak = serverStates.dropFirst().reduce(serverStates.first) { largest, candidate in
            candidate.state.resident > (largest?.state.resident ?? 0) ? candidate : largest
        }
        guard let (server, state) = peak else { return Report.Section("", []) }
        let rows = state.parts.map { [$0.name, bytes($0.bytes), Phrase.use($0.bytes / state.resident)] }
        let backlog = server.backlogSeconds.map {
            " The backlog covers \(Amounts.duration($0 * 1e3)) of disconnection. After that, a "
                + "replica needs a full resync."
        }
        let name = server.name
        return Report.Section(
            "Peak memory by component: \(name), \(state.state)",
            [
                .table(["part", "bytes", "of total"], rows),
                .paragraph(
                    "A fork pauses \(name) for \(Amounts.duration((server.forkPause ?? 0) * 1e3))."
                        + (backlog ?? "")),
            ])
    }

    private var workers: Report.Section {
        var rows: [[String]] = []
        for worker in result.workers {
            for situation in worker.situations where situation.pods != 0 || situation.lost != nil {
                rows.append(cells(of: situation, on: worker))
            }
        }
        let names = isOnHosts ? ["host", "hosts", "servers (masters)"] : ["worker", "workers", "pods (masters)"]
        let header =
            names + ["steady", "all at peak"] + (isOnHosts ? [] : ["with the lost worker's pods"])
            + ["memory", "threads", "cores", "sent"]
        return Report.Section(isOnHosts ? "Hosts" : "Workers", [.table(header, rows, left: [0, 1])])
    }

    private func cells(of situation: WorkerUsage.Situation, on worker: WorkerUsage) -> [String] {
        let shards = situation.shardsLost
        let gone = shards > 0 ? ", \(Phrase.count(shards, "shard")) gone" : ""
        var cells = [
            worker.name, situation.lost.map { "\($0) lost\(gone)" } ?? "none lost",
            "\(situation.pods) (\(situation.masters))", bytes(situation.steady), bytes(situation.largest),
        ]
        // Only Kubernetes restarts the lost servers elsewhere.
        if !isOnHosts { cells.append(bytes(situation.largestWithAll)) }
        return cells + [
            bytes(worker.memory, unknown: "unknown"), situation.threads.map(Phrase.use) ?? "-",
            worker.cores.map { Digits.shortest($0, 2) } ?? "unknown", "\(bytes(situation.sent))/s",
        ]
    }

    // MARK: Storage and traffic

    private var files: Report.Section {
        let secondsPerDay = 86_400.0
        let rows = servers.map { server in
            let files = server.files
            return [
                server.name, bytes(files.snapshot), bytes(files.growthPerSecond.map { $0 * secondsPerDay }),
                files.rewritesPerDay.map { Digits.shortest($0, 1) } ?? "-", bytes(files.largestAppendOnly),
                bytes(files.rewritePeak), bytes(files.snapshotPeak), bytes(files.volume, unknown: "unknown"),
            ]
        }
        let header = [
            "server", "snapshot", "AOF/day", "rewrites/day", "max AOF", "rewrite peak", "snapshot peak",
            "volume",
        ]
        let commits = Digits.shortest(result.storage.commitsPerSecond ?? 0, 2)
        let nfsNote = Report.Block.paragraph(
            "Together, the servers send the NFS server \(commits) commits and "
                + "\(bytes(result.storage.writtenPerSecond)) per second, including rewrites and snapshots. NFS "
                + "does not enforce volume sizes: the files grow on the export's own disk."
        )
        return Report.Section(
            "Disk usage per server",
            [CapacityFigures(result: result).files].compact + [.table(header, rows)]
                + (result.storage.nfs ? [nfsNote] : []))
    }

    private var responseTimes: Report.Section {
        let situations = result.answers
        guard let first = situations.first else { return Report.Section("", []) }
        func duration(_ seconds: Double?) -> String { Phrase.duration((seconds ?? .infinity) * 1e9) }
        let quantileNames = first.quantiles.keys
        let rows = situations.map { latencies in
            [latencies.situation] + quantileNames.map { duration(latencies.quantiles[$0]?.seconds) } + [
                latencies.failedShare.map(Phrase.percent) ?? "-", duration(latencies.longestFreeze),
                latencies.commitsPerSecond.map { Digits.shortest($0, 1) } ?? "-",
                latencies.storageBusy.map(Phrase.percent) ?? "-",
            ]
        }
        let expected = result.demand.expectations
        func percent(_ value: Double?, _ decimals: Int) -> String {
            "\(Digits.shortest((value ?? 0) * 100, decimals)) %"
        }
        let simulated =
            "Simulated: \(Phrase.count(result.replications, "run")) of "
            + "\(Digits.shortest(first.simulatedSeconds ?? 0, 0)) s, "
            + "\(Phrase.count(first.requests, "request")), seed \(result.seed). "
            + "Expected: the \(percent(expected.quantile, 2)) quantile at most \(duration(expected.latency)), "
            + "\(percent(expected.availability, 3)) answered within \(duration(expected.timeout))."
        let periodNanoseconds = 100e6
        let throttlingNote = result.coreLimit.map { limit in
            Report.Block.paragraph(
                "The CPU limit lets a server and its child run for \(Phrase.duration(limit * periodNanoseconds)) "
                    + "together in each 100 ms period. Then both are throttled until the next period.")
        }
        return Report.Section(
            "Response times of the busiest master, at its socket",
            [
                .table(
                    ["situation"] + quantileNames.map { $0 == "p999" ? "p99.9" : $0 }
                        + ["failed", "longest freeze", "commits/s", "storage busy"], rows), .paragraph(simulated),
            ] + [throttlingNote].compactMap(\.self))
    }

    private var network: Report.Section {
        let rows = servers.map { server in
            let traffic = server.network
            return [
                server.name, "\(bytes(traffic.clientsIn)) / \(bytes(traffic.clientsOut))",
                "\(bytes(traffic.replicationIn)) / \(bytes(traffic.replicationOut))",
                "\(bytes(traffic.busIn)) / \(bytes(traffic.busOut))", bytes(server.files.writtenPerSecond),
            ]
        }
        return Report.Section(
            "Network traffic per server",
            [.table(["server, in / out per second", "clients", "replication", "cluster bus", "to storage"], rows)])
    }

    // MARK: Scheduling

    /// The first entry of `pods` is for all workers, and each other one for the loss of a worker.
    private var schedulablePods: Report.Section {
        func text(_ count: CapacityResult.PodFit.Count) -> String {
            let range = count.least == count.most ? "\(count.most)" : "\(count.least) to \(count.most)"
            // Without a reason, no limit was hit, so more pods may fit.
            return range + (count.reason == nil ? " or more" : "")
        }
        let rows = pods.map { fit in
            [fit.lost.map { "\($0) lost" } ?? "none lost", text(fit.asTheyAre), text(fit.withVolumes)]
        }
        let subjects = [
            ("The next pod", pods.first?.asTheyAre), ("With volumes for all, the next pod", pods.first?.withVolumes),
        ]
        let nextPodNotes = subjects.compactMap { subject, count in
            count?.reason.map { "\(subject) stays Pending: \($0)" }
        }
        let workerLossNotes = pods.compactMap { fit -> String? in
            let podsBeforeLoss = min(servers.count, pods.first?.asTheyAre.most ?? 0)
            guard let lost = fit.lost, let reason = fit.asTheyAre.reason, fit.asTheyAre.most < podsBeforeLoss else {
                return nil
            }
            return "Without \(lost), the first pod that does not fit stays Pending: \(reason)"
        }
        return Report.Section(
            "Schedulable pods of this size",
            [.table(["workers", "pods", "with volumes for all"], rows)]
                + (nextPodNotes + workerLossNotes).map { .paragraph($0) })
    }

    private var checks: Report.Section {
        let rows = result.checks.map { check in
            let amounts = [check.measured, check.predicted].map { "\($0.map(Phrase.amount) ?? "-") \(check.unit)" }
            let error = check.errorPercent ?? 0
            return [check.formula, check.case] + amounts + ["\(error > 0 ? "+" : "")\(Digits.fixed(error, 1)) %"]
        }
        return Report.Section(
            "Formula errors, validated against \(result.checkedAgainst)",
            [.table(["formula", "case", "measured", "predicted", "error"], rows, left: [0, 1])])
    }
}

extension CapacityResult: Reportable {
    package var document: Document {
        let page = CapacityPage(result: self)
        return Document(screen: page.answer.map { [$0.section] } ?? page.report.text(around: []), report: page.report)
    }
}
