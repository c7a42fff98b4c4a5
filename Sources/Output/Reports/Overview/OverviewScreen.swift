package import Results
import Wording

/// A cluster on one screen: the verdict, the events that need attention, the plan and the next command. `-o wide` has
/// the rest. Verdicts are ASCII words, so that the text means the same without colour.
package struct OverviewScreen {
    private typealias Event = ClusterOverview.Event

    /// The lines of one screen.
    private static let height: Int = 36

    private let cluster: ClusterOverview
    private let width: Int
    private let patch: String?

    /// - Parameters:
    ///   - width: characters per line.
    ///   - patch: the folder to which the fixes are written.
    package init(_ cluster: ClusterOverview, width: Int, patch: String? = nil) {
        self.cluster = cluster
        self.patch = patch
        self.width = min(max(width, 60), 110)
    }

    package var lines: [StyledLine] { eventLines + laterLines }

    /// The headline and the events, which can be printed before the plan is ready.
    package var eventLines: [StyledLine] {
        // `keepGreen`, the command for CI, is set only if nothing is left to fix.
        let style: StyledLine.Style = cluster.keepGreen == nil ? .strong : .good
        let heading = missingEvidence + paragraph("\(cluster.name): \(cluster.headline)", style) + [counts]
        // The other events get notes instead of table rows: see `otherEvents`.
        let urgent = cluster.eventsByStatus.filter { $0.accepted == nil && $0.status != .ok && $0.onlyDrifts != true }
        let table = EventTable(events: urgent, shards: cluster.masters, labelWidth: labelWidth, width: width).lines
        let notes = otherEvents + cluster.verdictNotes + [capacity]
        return heading + table + notes.flatMap { labelled($0.label, $0.style, $0.text) }
    }

    /// The forecasts, the plan and the next command. If the screen is full, the clients and then the risks that the
    /// plan leaves are shown only by `-o wide`.
    var laterLines: [StyledLine] {
        let room: Int = Self.height - eventLines.count
        func lines(hasClients: Bool = false, risks: [ClusterOverview.Status]) -> [StyledLine] {
            let forecastLines = forecasts(hasClients: hasClients)
            let closingLines = plan(risks: risks) + assumptions + samplingCaveat + nextSteps
            let hasRoomForBlankLine = forecastLines.count + closingLines.count < room
            return forecastLines + (hasRoomForBlankLine ? [StyledLine()] : []) + closingLines
        }
        let all: [ClusterOverview.Status] = ClusterOverview.Status.allCases
        let versions: [[StyledLine]] = [
            lines(hasClients: true, risks: all), lines(risks: all), lines(risks: [.down]), lines(risks: []),
        ]
        return versions.first { $0.count <= room } ?? lines(risks: [.down])
    }

    static func whereFilesAre(_ patch: String?) -> String {
        patch.map { "The files are in \(Phrase.shellQuoted($0))." } ?? "To write the plan as files, add --patch fix."
    }

    /// The width of the label column, which must be wider if UNKNOWN occurs.
    private var labelWidth: Int { cluster.counts.unknown > 0 ? 8 : 6 }

    private func paragraph(_ text: String, _ style: StyledLine.Style = .plain) -> [StyledLine] {
        StyledLine.paragraph(text, style, width: width)
    }

    /// A paragraph with a label in its left margin; empty if `text` is nil.
    private func labelled(_ label: String, _ style: StyledLine.Style, _ text: String?, indent: Int? = nil)
        -> [StyledLine]
    {
        let margin = max(indent ?? labelWidth, label.count + 1)
        guard let text else { return [] }
        return StyledLine.paragraph(text, label: StyledLine(label, style), indent: margin, width: width)
    }

    private var missingEvidence: [StyledLine] {
        (cluster.missing ?? []).flatMap { gap in
            guard let command = gap.command else { return labelled("*", .unknown, "Unknown: \(gap.text).", indent: 2) }
            // A command is never wrapped, so that it can be copied.
            return labelled("*", .unknown, "Unknown: \(gap.text). To find out:", indent: 2) + [
                StyledLine("  \(command)")
            ]
        }
    }

    /// The number of lines with each status, followed by the size of the cluster.
    private var counts: StyledLine {
        let counts = cluster.statusCounts.map { status, count in
            StyledLine("\(count) \(status.label)", count > 0 ? status.style : .plain)
        }
        let accepted = cluster.counts.accepted.map { ", \($0) accepted" } ?? ""
        return counts.dropFirst().reduce(counts[0]) { $0 + StyledLine(", ") + $1 }
            + StyledLine("\(accepted). \(cluster.sizeNote)")
    }

    /// One note for the events that only leave a fatal layout, one for each accepted risk, and one for the OK events.
    private var otherEvents: [ClusterOverview.Note] {
        // Several events may have the same ID. Only the first is named, which is the worst.
        let worstPerID = cluster.eventsByStatus.reduce(into: [Event]()) { kept, event in
            if !kept.contains(where: { $0.id == event.id }) { kept.append(event) }
        }
        // An event "only drifts" if its sole problem is a layout in which the next loss would be fatal.
        let drifting = worstPerID.filter { $0.onlyDrifts == true && $0.accepted == nil }
        let domainNoun = drifting.contains { $0.drift?.loss == "lose-worker" } ? cluster.workerNoun : "zone"
        let drift =
            "\(drifting.map(\.id).joined(separator: ", ")): afterwards, the loss of a \(domainNoun) can be fatal"
        var notes: [ClusterOverview.Note] = drifting.isEmpty ? [] : [.init(status: .warn, text: drift)]
        for event in worstPerID {
            guard let reason = event.accepted else { continue }
            let text = "\(event.id) \(event.downtimeText); \(ClusterOverview.acceptance(reason))"
            notes.append(.init(status: event.status, text: text, isAccepted: true))
        }
        var okTexts = worstPerID.filter { $0.status == .ok }.map { event in
            let exceedsLimit = (event.downtime.p50 ?? 0) > event.limit
            return "\(event.id) \(event.downtimeText)" + (exceedsLimit ? " (unavoidable)" : "")
        }
        let unnamedCount = cluster.events.count { $0.status == .ok } - okTexts.count
        if unnamedCount > 0 { okTexts.append(Phrase.count(unnamedCount, "milder case")) }
        return notes + (okTexts.isEmpty ? [] : [.init(status: .ok, text: okTexts.joined(separator: ", "))])
    }

    /// The first capacity limit, in a shorter form if its status is OK.
    private var capacity: ClusterOverview.Note {
        guard let growth = cluster.growth, growth.status == .ok, growth.isReachable else { return cluster.growthNote }
        let when =
            growth.months.map(Phrase.inMonths)
            ?? "at \(Phrase.small(growth.factor ?? 1))x this workload"
        var state: String = ["thread", "cpu", "network"].contains(growth.resource) ? "saturated" : "full"
        if growth.resource == "other" { state = "reached" }
        let caveat = growth.enforced == false ? " (not enforced)" : ""
        return .init(status: .ok, text: "capacity: the \(growth.what) is \(state) \(when)\(caveat)")
    }

    private func forecasts(hasClients: Bool) -> [StyledLine] {
        let year = cluster.year.map {
            "\(YearFormat.time(minutes: $0.downtimeMinutes)) of downtime (\(YearFormat.availability($0.availability)) "
                + "available)\($0.estimateClause).\(hasClients ? " More: rehearse availability" : "")"
        }
        // Two lines, less the room that wrapping wastes.
        let clients = hasClients ? cluster.applicationLine(room: 2 * (width - labelWidth) - 12) : nil
        let problems = cluster.problems.map {
            "\(Phrase.count($0.count, "problem")) in the input. More: rehearse check"
        }
        return [
            labelled("YEAR", .strong, year), cluster.slo.map { labelled("SLO", $0.status.style, $0.sentence) } ?? [],
            labelled("CACHE", .strong, cluster.cache), labelled("APP", .warning, clients),
            labelled("CHECK", .warning, problems),
        ].flatMap(\.self)
    }

    private func plan(risks: [ClusterOverview.Status]) -> [StyledLine] {
        guard var plan = cluster.plan else { return [] }
        let outcome = plan.outcome(yearBefore: cluster.year, hasSteps: !cluster.fixes.isEmpty)
        let steps = cluster.fixes.flatMap {
            labelled("[\($0.id)]", .good, cluster.line(for: $0, width: width - 4), indent: 4)
        }
        plan.left.removeAll { !risks.contains($0.status) }
        var remarks = (plan.cautions ?? []) + plan.leftovers
        if !isRolloutCheap, let rollout = plan.rollout { remarks.append(rollout) }
        remarks += plan.notes
        return labelled("PLAN", .strong, outcome, indent: 6) + steps + remarks.flatMap { paragraph($0) }
    }

    private var assumptions: [StyledLine] {
        guard let assumed = cluster.assumed, !assumed.isEmpty else { return [] }
        return paragraph("Assumed: \(assumed.map(\.text).joined(separator: "; ")).", .muted)
    }

    /// With more than 24 servers, the default runs are so few that an event can be OK although its real p99 exceeds the
    /// limit; see `SampleSize`.
    private var samplingCaveat: [StyledLine] {
        let fewestRuns: Int? = cluster.events.filter { $0.status == .ok }.map(\.downtime.count).filter { $0 > 0 }.min()
        guard cluster.servers > 24, let fewestRuns, fewestRuns < 100 else { return [] }
        return paragraph(
            "With as few as \(Phrase.count(fewestRuns, "run")) per event, a rare slow recovery can be missed. "
                + "To check an event, pass its ID and a higher --runs to rehearse what-if.", .muted)
    }

    /// Whether applying the plan stops writes for at most 2 s. If so, `briefCost` replaces the full description.
    private var isRolloutCheap: Bool { (cluster.plan?.rolloutDowntimeSeconds ?? .infinity) <= 2 }

    /// The rollout's duration and downtime, and the client libraries that wait longer. Nil unless `isRolloutCheap`.
    private var briefCost: String? {
        guard isRolloutCheap, let plan = cluster.plan, let seconds = plan.rolloutSeconds,
            let downtime = plan.rolloutDowntimeSeconds
        else { return nil }
        let slowClients = ClientWaitText.slow(plan.rolloutClients?.pairs ?? [], downtime: downtime).map(\.client)
        let minutes = Int(max(1, seconds / 60).rounded(.up))
        return "Applying this takes about \(minutes) min, with "
            + "\(ClientWaitText.time(downtime)) of downtime on the servers"
            + (slowClients.isEmpty ? "." : ", more for \(slowClients.joined(separator: ", ")).")
    }

    private var nextSteps: [StyledLine] {
        guard let ciCommand = cluster.keepGreen else {
            let acceptanceHint = cluster.plan?.acceptanceHint.map { "\($0)." }
            guard !cluster.fixes.isEmpty else {
                let details = "For details, add -o wide or --report FILE.html."
                return paragraph([acceptanceHint, details].compactMap(\.self).joined(separator: " "))
            }
            let files = patch == nil ? "To write it: --patch fix." : Self.whereFilesAre(patch)
            return paragraph(
                [briefCost, files, acceptanceHint, "More: -o wide"].compactMap(\.self).joined(
                    separator: " "))
        }
        // A command is never wrapped, so that it can be copied.
        return paragraph("The servers have nothing left to fix. To catch regressions, run this in CI:", .good)
            + [StyledLine("  \(ciCommand)")]
    }
}
