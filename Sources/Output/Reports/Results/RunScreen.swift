import Quantities
import Results
import Wording

/// The report of `run` for one terminal screen: the answer, the remedies without their commands, and as many details as
/// fit. The texts come from `RunPage`.
struct RunScreen {
    /// The optional parts of the screen, the most important first.
    private enum Detail: CaseIterable {
        case assumptions, requests, mainStages, nextLoss, worstShard, estimates, storage, shards, reads,
            allStages
    }

    private static let maxLines = 24
    private static let columns = 100
    private static let mainStages: [Milestone] = [.failed, .promoted, .healed, .resynchronised]

    let page: RunPage

    private var result: RunResult { page.result }

    /// Adds each detail that still fits. Expectations, observations and the sensitivity don't count against the
    /// height, because the user has asked for them.
    var report: Report {
        var details: [Detail] = []
        for detail in Detail.allCases {
            let height = TerminalPage(report(with: details + [detail])).lines(width: Self.columns).count
            if height <= Self.maxLines { details.append(detail) }
        }
        var report = report(with: details)
        let verdicts = VerdictTable.sections((result.expectations ?? []).map(VerdictTable.cells))
        report.opening = verdicts.opening + (report.opening ?? [])
        let requested = verdicts.sections + [page.observed, page.sensitivity].compactMap(\.self)
        report.sections += requested.filter { !$0.isEmpty }
        return report
    }

    private func report(with details: [Detail]) -> Report {
        var report = page.frame
        report.opening = [page.heading] + page.network
        report.opensWithSettings = true
        report.sections = [Report.Section("", outcome(with: details))]
        if details.contains(.mainStages) {
            let stages = page.stages(details.contains(.allStages) ? Milestone.allCases : Self.mainStages)
            if !stages.isEmpty { report.sections.append(stages) }
        }
        if details.contains(.shards), let shards = page.shards {
            report.sections.append(Report.Section("", Array(shards.blocks.prefix(1))))
        }
        report.closing = closing(with: details).map { .line($0) }
        report.change = []
        return report
    }

    private func outcome(with details: [Detail]) -> [Report.Block] {
        let costs = RunCosts(result: result)
        var linesAboveOutcomes: [String?] = []
        if details.contains(.worstShard), page.worstShardDiffers {
            linesAboveOutcomes.append("The worst shard: \(summary(of: result.outage.worstSlot))")
        }
        linesAboveOutcomes += [page.driftText]
        linesAboveOutcomes += [page.workText, costs.dataLoss]
        var sideEffects: [String?] = []
        if details.contains(.requests) { sideEffects += result.requests.map(RequestsSection.init)?.summary ?? [] }
        if details.contains(.nextLoss), let end = result.end { sideEffects.append(EndSection(end: end).nextLoss) }
        if details.contains(.storage) { sideEffects += [costs.stalls, costs.falseFailovers] }
        if details.contains(.reads) { sideEffects.append(costs.reads) }
        if details.contains(.assumptions) { sideEffects += [costs.emptyDataset, costs.minReplicas] }
        return [downtime] + (page.causes.isEmpty ? [] : [.paragraph(page.causes.joined(separator: " "))])
            + lines(linesAboveOutcomes) + page.ends.blocks
            + lines(sideEffects)
    }

    private func lines(_ texts: [String?]) -> [Report.Block] { texts.compactMap(\.self).map { .line($0) } }

    private var downtime: Report.Block {
        guard page.hasDowntime else { return .line(lead: RunPage.noDowntime, "") }
        return .line(lead: "Write downtime", ": \(summary(of: result.outage.anySlot))")
    }

    private func summary(of outage: Downtime) -> String {
        var parts: [String] = [SummaryStatistic.p50, .p90, .p99].compactMap { quantile in
            guard let value = outage[quantile] else { return nil }
            var label = quantile.label(runs: result.replications)
            if quantile == .p50, let ends = outage.intervals[quantile], ends.low != nil, ends.high != nil {
                label += "; 95 %: \(Amounts.durations(ends))"
            }
            return "\(Amounts.duration(value)) (\(label))"
        }
        if outage.unended > 0 {
            let fraction = Phrase.percent(Double(outage.unended) / Double(result.replications))
            parts.append("no end within the simulated \(Amounts.setting(result.horizon)) in \(fraction) of runs")
        }
        return parts.joined(separator: ", ")
    }

    private func closing(with details: [Detail]) -> [String] {
        let remedies: [String] = [
            page.intervention.sentence.map { "Manual recovery: \($0)" },
            page.fixText,
        ].compactMap(\.self)
        let estimates: [String?] = details.contains(.estimates) ? [page.envelope.guesses, page.placementHint] : []
        let wideHint =
            "Add -o wide for \(remedies.isEmpty ? "" : "the commands, ")all stages, "
            + "other effects and the final placement."
        let hints: [String?] = [page.precisionText] + estimates + [wideHint, page.timelineHint]
        return remedies + hints.compactMap(\.self)
    }
}
