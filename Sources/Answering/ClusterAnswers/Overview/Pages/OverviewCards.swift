import Documents
import Glibc
import Indirection
import Wording

/// The card of the overview that shows the yearly availability and the SLO, on a scale of nines.
struct AvailabilityCard {
    @Indirect private(set) var cluster: ClusterOverview

    private static let ticks = [0.9, 0.99, 0.999, 0.9999, 0.99999]

    var card: Report.Section {
        let title = "Availability in a year"
        guard let year = cluster.year else {
            let reason = cluster.slo?.sentence ?? "Not forecast here. Run rehearse availability."
            let line = Report.Block.status(cluster.slo?.status ?? .unknown, label: "SLO", reason)
            return Report.Section(title, width: .third, [line])
        }
        // Without an objective, no availability is good or bad.
        let tone = cluster.slo.map { Tone($0.status) } ?? .neutral
        let figure = Markup.text("p", class: "figure", YearFormat.availability(year.availability)) + scale(year)
        return Report.Section(
            title, width: .third, tone: tone, [.drawing(figure)] + objective + [.paragraph(cluster.yearNote ?? "")])
    }

    private var objective: [Report.Block] {
        guard let slo = cluster.slo else { return [.note("No SLO was given. To compare with one, add --slo 99.95%")] }
        let allowed = YearFormat.time(minutes: (1 - slo.target) * YearSummary.minutesPerYear)
        return [.status(slo.status, label: "SLO", slo.sentence), .note("The SLO allows \(allowed) of downtime.")]
    }

    private func scale(_ year: YearSummary) -> String {
        var marks = [BarChart.Mark.bar(Self.position(year.availability))]
        if let slo = cluster.slo { marks.append(.rule(Self.position(slo.target))) }
        let labels = Self.ticks.map { Markup.text("span", Digits.shortest($0 * 100, 3)) }
        return BarChart.track(marks) + Markup.element("div", class: "ticks", labels)
    }

    /// The position on the scale: 0 for one nine (90 %), and 1 for five nines.
    private static func position(_ availability: Double) -> Double {
        // The lower bound keeps the logarithm finite at 100 %.
        let nines = -log10(max(1 - availability, 1e-9))
        return (nines - 1) / Double(ticks.count - 1)
    }
}

/// The card of the overview's HTML page that draws zones, workers and servers as nested boxes. A box gets a badge if
/// its loss is, or may be, fatal.
struct TopologyCard {
    private typealias Mark = (status: EventStatus, label: String)

    @Indirect private(set) var cluster: ClusterOverview

    var card: Report.Section {
        guard let topology = cluster.topology else { return Report.Section("Topology", []) }
        var zoneNames: [String?] = []
        for zone in topology.workers.map(\.zone) where !zoneNames.contains(zone) { zoneNames.append(zone) }
        let zones = zoneNames.map { name in
            let workers = Markup.element(
                "div", class: "workers", topology.workers.filter { $0.zone == name }.map(worker))
            guard let name else { return workers }
            return box("area", name, mark: cluster.zones?.first { $0.name == name }.flatMap(mark), [workers])
        }
        let legend =
            "Masters are filled and replicas outlined, each with its shard number. FATAL: losing it stops writes."
        let placementNote = topology.observed ? "" : " \(Envelope.exampleNote)"
        let parts = [
            Markup.element("div", class: "areas", zones + [topology.nfs.map(storage)].compactMap(\.self)),
            Markup.text("p", class: "muted", legend + placementNote),
        ]
        return Report.Section("Topology", width: .twoThirds, [.drawing(parts.joined(separator: "\n"))])
    }

    private func worker(_ worker: ClusterOverview.Topology.Worker) -> String {
        let servers = worker.servers.map { server in
            let role = "\(server.role == .master ? "M" : "R")\(server.shard)"
            return Markup.element(
                "li", class: server.role.rawValue, [Markup.text("b", role), Markup.escaped(server.name)])
        }
        let loss = cluster.workers?.first { $0.name == worker.name }
        return box("worker", worker.name, mark: loss.flatMap(mark), [Markup.element("ul", servers)])
    }

    private func storage(_ nfs: ClusterOverview.Topology.NFS) -> String {
        let mark: Mark? =
            switch cluster.verdicts?.first(where: { $0.id == "lose-nfs" })?.verdict.verdict {
            case .fails: (.down, "FATAL")
            case .undecided: (.unknown, "UNKNOWN")
            case .survives, nil: nil
            }
        let title: String = nfs.name.map { "NFS server: \($0)" } ?? "NFS server"
        let kind: String = nfs.redundant ? "redundant" : "one host"
        let text: String = "It has the files of all servers, and is \(nfs.stated ? "" : "assumed to be ")\(kind)."
        let server: String = box("worker", title, mark: mark, [Markup.text("div", class: "muted", text)])
        return Markup.element("div", class: "workers", [server])
    }

    private func box(_ cssClass: String, _ name: String, mark: Mark?, _ parts: [String]) -> String {
        let badge = mark.map { Markup.badge($0.status, label: $0.label) } ?? ""
        let title = Markup.element("p", [Markup.text("span", name), badge])
        return Markup.element("div", class: "\(cssClass) \(mark?.status.rawValue ?? "none")", [title] + parts)
    }

    private var sampleNoun: String { cluster.topology?.observed == true ? "runs" : "placements" }

    /// The badge of a worker or zone; nil if its loss is survived. `loss.survival` is the probability of that.
    private func mark(_ loss: ClusterOverview.Loss) -> Mark? {
        switch loss.verdict.verdict {
        case .survives: nil
        case .undecided, nil: (.unknown, loss.survival < 0.5 ? "FATAL?" : "UNKNOWN")
        case .fails where loss.survival <= 0: (.down, "FATAL")
        case .fails where loss.survival < 1:
            (.down, "FATAL in \(YearFormat.percent(1 - loss.survival)) of \(sampleNoun)")
        case .fails: (.warn, "AT RISK")
        }
    }
}
