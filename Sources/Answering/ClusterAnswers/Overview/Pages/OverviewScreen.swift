package import Documents
import Wording

/// `rehearse.overview/v1` on a terminal: the screen of one cluster, or a line for each of several.
struct OverviewScreen {
    let result: OverviewResult

    var sections: [Report.Section] {
        let context: [String] =
            [SettingsLine.text(command: result.command)].compactMap(\.self)
            + Envelope.learned(in: result.basis.assumptions)
        let list = Report.Section("", [.styled(clusterList)] + context.map { .statement($0, .plain) })
        return [result.clusters.count == 1 ? result.answer(for: result.clusters[0]).section : list, gate]
    }

    private var clusterList: [StyledLine] {
        let clusters = result.clusters
        let longest = clusters.map(\.name.count).max() ?? 0
        let margin = 2 + (clusters.map(\.status.label.count).max() ?? 0)
        let rows = clusters.sorted { $0.counts.down > $1.counts.down }.map { cluster in
            let label = cluster.status.label
            return StyledLine(label, cluster.status.style) + .blanks(margin - label.count)
                + StyledLine(cluster.name, .strong) + .blanks(longest - cluster.name.count)
                + StyledLine("  \(cluster.counts.down) DOWN, \(cluster.counts.warn) WARN  \(cluster.headline)")
        }
        let count = clusters.count { $0.counts.down > 0 }
        let hint = "To see one in full, add --set environment.redis.statefulSet=NAME"
        return [StyledLine("\(clusters.count) clusters: \(count) with DOWN. \(hint)")] + rows
    }

    /// The conditions, their limits and their results.
    private var gate: Report.Section {
        guard let conditions = result.gate?.conditions, !conditions.isEmpty else { return Report.Section("", []) }
        let met = conditions.count { $0.verdict == .passed }
        let undecided = conditions.count { $0.verdict == .undecided }
        let summary =
            "\(met) of \(Phrase.count(conditions.count, "condition")) met"
            + (undecided > 0 ? ", \(undecided) unknown" : "")
        return Report.Section("GATE", [.styled(conditions.flatMap(lines) + [StyledLine(summary, .strong)])])
    }

    private func lines(of condition: GateCondition) -> [StyledLine] {
        let columns = (result.clusters.count > 1 ? [condition.cluster] : []) + [condition.id, condition.found]
        var commands: [String] = []
        for case let command? in condition.needs.map(\.command) where !commands.contains(command) {
            commands.append(command)
        }
        let line =
            StyledLine(condition.status.label, condition.status.style)
            + StyledLine("  \(columns.joined(separator: "  "))   allowed: \(condition.allowed)")
        let remarks = commands.map { "to decide: \($0)" } + condition.slowRunLines
        return [line] + remarks.map { StyledLine("  \($0)") }
    }
}

extension ClusterOverview {
    /// The headline and the events, which can be printed before the plan is ready.
    package func eventLines(settings: [String], width: Int) -> [StyledLine] {
        let context: [String] = [SettingsLine.text(of: settings)].compactMap(\.self)
        return OverviewAnswer(cluster: self, context: context).answer.opening(width: width)
    }

    /// The worst status of its lines, and of the verdicts that no line shows. Unknown capacity does not count.
    package var status: EventStatus {
        if counts.down > 0 { return .down }
        if counts.warn > 0 { return .warn }
        // A gate simulates only its own events, but the rules give a verdict for the others too.
        let accepted = Set(events.filter { $0.accepted != nil }.map(\.id))
        let others = (verdicts ?? []).filter { kind in
            let hasNoZones = kind.id == "lose-zone" && kind.remark == nil && kind.verdict.needs == ["zones"]
            return kind.accepted == nil && !accepted.contains(kind.id) && !hasNoZones
        }.map(\.verdict.verdict)
        if others.contains(.fails) { return .warn }
        let isUndecided = !complete || events.contains { $0.status == .unknown } || others.contains(.undecided)
        return isUndecided ? .unknown : .ok
    }
}

extension GateCondition {
    /// The status that an event would have: a failed condition is only a WARN if writes resume by themselves.
    package var status: EventStatus {
        verdict == .failed && [nil, "tooSlow", "hangs"].contains(harm) ? .warn : verdict.status
    }

    /// The runs that exceed the limit, and the command that replays the slowest.
    var slowRunLines: [String] {
        guard let slowest = slowRuns.first else { return [] }
        let named = slowRuns.prefix(3).map { slow in
            let details = [slow.subject, slow.downtime.map { Phrase.duration($0 * 1e6) }].compactMap(\.self)
            return "run \(slow.run) (\(details.joined(separator: ", ")))"
        }
        let replay = slowest.command.map { ["to replay run \(slowest.run): \($0)"] } ?? []
        return ["slowest: \(named.joined(separator: ", "))"] + replay
    }
}
