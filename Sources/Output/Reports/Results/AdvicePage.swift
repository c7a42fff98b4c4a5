import Results
import Wording

/// The risks and the advice (`rehearse.advise/v1`) as a report.
struct AdvicePage {
    let result: AdviseResult

    private var placement: AssumedPlacement { result.placement }
    private var zoneLosses: [ZoneLoss] { result.zones ?? [] }
    private var envelope: Envelope { Envelope(result.header, result.provenance) }
    private var workerNoun: String { envelope.isKubernetes ? "worker" : "host" }

    var report: Report {
        let map = PlacementMap(servers: placement).figure
        let pictures = pictures
        let advised = result.proposals.filter(\.alone.isAdvised)
        let notAdvised = result.proposals.map(\.alone).filter { !$0.isAdvised }
        let proposalSections = advised.enumerated().map { index, change in proposal(change, number: index + 1) }
        var report = StudyFrame(result.header, result.study, nil, result.provenance).report(
            "advice", question: "Which single failure is fatal, and what should be changed?", subject: "Advice for",
            sections: [
                Report.Section("Server placement", [map].compact, isInDrawing: true), workersSection, zonesSection,
                serversSection, faults, rescue,
            ] + proposalSections + [outcome, changesOutsidePlan(notAdvised)])
        report.drawing = pictures.isEmpty ? nil : .pictures(pictures)
        return report
    }

    // MARK: Pictures

    /// The cluster as it is, after the worst loss, and after the same loss with the whole plan applied, if that helps.
    private var pictures: [ScenePicture] {
        guard let today = PlacedCluster(placement, servers: placement.servers, zones: zoneLosses),
            let (name, lostWorkers) = worstLoss
        else { return [] }
        let afterLoss = today.losing(lostWorkers)
        let title = isPlacementKnown ? "Current state" : placementDescription.capitalizedFirst
        var pictures = [
            ScenePicture(title: title, text: today.verdict, scene: today.scene),
            ScenePicture(title: "\(name) is lost", text: afterLoss.verdict, scene: afterLoss.scene),
        ]
        let afterFixAndLoss = PlacedCluster(placement, servers: result.proposed?.servers ?? [], zones: zoneLosses)?
            .losing(lostWorkers)
        if let afterFixAndLoss, let change = result.proposed?.title,
            afterFixAndLoss.scene.unserved.count < afterLoss.scene.unserved.count
        {
            pictures.append(
                ScenePicture(
                    title: "\(name) is lost, after the fix", text: "\(change). \(afterFixAndLoss.verdict)",
                    scene: afterFixAndLoss.scene))
        }
        return pictures
    }

    /// A fatal loss, or else the loss that takes the most masters.
    private var worstLoss: (name: String, machines: [String])? {
        if let machine = result.dangerous.first { return (machine, [machine]) }
        if let name = result.dangerousZones?.first, let zone = zoneLosses.first(where: { $0.loss.name == name }) {
            return (name, zone.machines)
        }
        return result.machines.max { $0.mastersLost.count < $1.mastersLost.count }.map { ($0.name, [$0.name]) }
    }

    /// The probability of surviving any one worker's loss. Empty for a known placement, whose answer states it.
    private var overallSurvival: [String] {
        guard !isPlacementKnown, let share = result.survivesAnyMachine else { return [] }
        return [
            "Across all possible placements, the probability of surviving the loss of any one \(workerNoun) is "
                + "\(Phrase.percent(share))."
        ]
    }

    /// The files give the pods' placement, so it is not sampled.
    private var isPlacementKnown: Bool { placement.known }

    private var serverNoun: String { envelope.isKubernetes ? "pod" : "server" }

    // MARK: Losses that are judged by the quorum rules, without simulation

    private var workersSection: Report.Section {
        let servers = "\(serverNoun)s"
        let text =
            isPlacementKnown
            ? "According to the protocol's rules, with the \(servers) where they are now:"
            : "The scheduler decides where the pods go. This is \(placementDescription), "
                + "\(Phrase.percent(placement.probability)) likely"
                + (placement.trials.map { " (of \($0) sampled)" } ?? "") + ":"
        return Report.Section(
            "Permanent loss of a \(workerNoun)",
            [.paragraph(text), .table(lossTable(result.machines, "\(workerNoun) lost"))]
                + overallSurvival.map(Report.Block.paragraph))
    }

    private var placementDescription: String {
        placement.alike.map { "one of \($0) about equally likely placements" }
            ?? "the most likely placement"
    }

    /// Zones and other fault domains, with all their workers.
    private var zonesSection: Report.Section {
        let kind = zoneLosses.first?.kind ?? "zone"
        let article = kind.first.map("aeiou".contains) == true ? "an" : "a"
        return Report.Section(
            "Permanent loss of \(article) \(kind), with all its \(workerNoun)s",
            [.table(lossTable(zoneLosses.map(\.loss), "lost"))])
    }

    private func lossTable(_ losses: [PermanentLoss], _ noun: String) -> Report.Table {
        let rows = losses.map { row -> [String] in
            var cells = lossCells(row)
            let recoversColumn = cells.count - 1
            // If a master is already down, recovery may depend on which replica replaces it.
            if isPlacementKnown, let recovers = row.probabilities.recovers, recovers > 0, recovers < 1 {
                cells[recoversColumn] += " in \(Phrase.percent(1 - recovers))"
            }
            // `simulated` is set if the simulation contradicts the rules.
            if let simulated = row.simulated {
                cells[recoversColumn] += ", but simulated in \(Phrase.percent(simulated))"
            }
            if !isPlacementKnown { cells.append(percent(row.probabilities.recovers)) }
            return cells + [afterFailover(row)]
        }
        var header = AdvicePage.lossHeader(noun)
        if !isPlacementKnown { header.append("over all placements") }
        header.append("after the next failover")
        return Report.Table(header: header, rows: rows, left: Set(header.indices))
    }

    private var serversSection: Report.Section {
        let rows = result.servers.map(lossCells)
        return Report.Section(
            "Permanent loss of a \(serverNoun)", [.table(AdvicePage.lossHeader(serverNoun), rows, left: Set(0..<5))])
    }

    private static func lossHeader(_ noun: String) -> [String] {
        [noun, "masters lost", "majority", "shards without a copy", "recovers"]
    }

    private func lossCells(_ row: PermanentLoss) -> [String] {
        let votersLeft = row.votersLeft
        let quorum = row.quorum
        return [
            row.name, names(row.mastersLost),
            "\(votersLeft) left, \(quorum) needed: \(votersLeft >= quorum ? "yes" : "no")",
            names(row.shardsWithoutCopy), row.recovers ? "yes" : "only manually",
        ]
    }

    private func names(_ names: [String]) -> String { names.isEmpty ? "-" : names.joined(separator: ", ") }

    private func percent(_ probability: Double?) -> String { probability.map(Phrase.percent) ?? "-" }

    private func afterFailover(_ row: PermanentLoss) -> String {
        let survival = "survived in \(percent(row.probabilities.recoversAfterFailover))"
        let fatalPromotions = row.fatalAfterPromotionOf
        let replicaCount = placement.servers.count { !$0.master }
        guard !fatalPromotions.isEmpty, fatalPromotions.count < replicaCount else { return survival }
        let verb = fatalPromotions.count == 1 ? "is" : "are"
        return "\(survival); fatal once \(fatalPromotions.joined(separator: ", ")) \(verb) promoted"
    }

    // MARK: Simulated

    private var faults: Report.Section {
        let rows = result.faults.map { fault in
            [fault.fault, Amounts.share(fault.aftermath.recovered)]
                + [fault.outage.p50, fault.outage.p99].map(Amounts.downtime)
        }
        let problems = result.faults.compactMap { fault -> Report.Block? in
            let parts = [fault.why ?? "", Amounts.stillMissing(fault.aftermath)].filter { !$0.isEmpty }
            return parts.isEmpty ? nil : .paragraph("\(fault.fault) (\(parts.joined(separator: "; ")))")
        }
        let tail: String = Phrase.tail(runs: result.faults.map(\.outage.count))
        return Report.Section(
            "Simulated faults", [.table(["fault", "recovered", "write downtime, p50", tail], rows)] + problems)
    }

    private var rescue: Report.Section {
        let machine = result.rescue?.machine ?? "a \(workerNoun)"
        return InterventionSection(action: result.rescue?.intervention).section("Recovery after the loss of \(machine)")
    }

    // MARK: Proposals

    private func proposal(_ change: ProposedChange, number: Int) -> Report.Section {
        // Some steps only help together, so each is shown with the others applied.
        let proposal = change.afterEarlierSteps ?? change.alone
        // Unchanged measures are left out, unless none has changed.
        let changedMeasures = proposal.measures.filter { $0.effect != .none }
        let rows = (changedMeasures.isEmpty ? proposal.measures : changedMeasures).map { measure in
            [
                MeasureNames.of(measure.name), figure(measure.before, measure.unit),
                figure(measure.after, measure.unit),
                measure.effect == .none ? "" : measure.effect.rawValue,
            ]
        }
        let sentences = [proposal.benefit, proposal.outlook, proposal.reservation].compactMap(\.self)
        let baseline = change.afterEarlierSteps == nil ? "now" : "without this step"
        var blocks = sentences.map(Report.Block.paragraph)
        blocks.append(.table(["simulated", baseline, "after", ""], rows, left: [0, 3]))
        if !proposal.apply.isEmpty { blocks.append(.code(proposal.apply)) }
        return Report.Section(heading(proposal, number), blocks)
    }

    /// Each step assumes the earlier ones. A proposal that is not a step is an alternative to one.
    private func heading(_ proposal: ChangeTrial, _ number: Int) -> String {
        let isAlternative = number > 1 && proposal.step == nil && result.proposals.contains { $0.alone.step != nil }
        if let key = proposal.key { return "\(number). \(proposal.title) (\(key))" }
        return "\(isAlternative ? "Or:" : "\(number).") \(proposal.title): it \(verdict(proposal))"
    }

    private var outcome: Report.Section {
        let hasSteps = result.proposals.contains { $0.alone.step != nil }
        let summary = result.plan?.outcome(yearBefore: nil, hasSteps: hasSteps)
        let sentences = [summary].compactMap(\.self) + (result.plan?.remarks ?? [])
        return Report.Section("Result of the plan", sentences.map(Report.Block.paragraph))
    }

    private func changesOutsidePlan(_ proposals: [ChangeTrial]) -> Report.Section {
        let rows = proposals.map { proposal in
            let worse = proposal.measures.filter { $0.effect == .worse }.map { measure in
                "\(MeasureNames.of(measure.name)): \(figure(measure.before, measure.unit)) before, "
                    + "\(figure(measure.after, measure.unit)) after"
            }
            let problems = proposal.problems ?? []
            return [
                proposal.title + (proposal.key.map { " (--with \($0))" } ?? ""), verdict(proposal),
                (problems + worse).joined(separator: "; "),
            ]
        }
        return Report.Section(
            "Changes outside the plan",
            proposals.compactMap(\.reservation).map { .paragraph($0) }
                + [.table(["change", "verdict", "regressions"], rows, left: [0, 1, 2])])
    }

    private func verdict(_ proposal: ChangeTrial) -> String {
        proposal.verdict.replacing("no difference shown", with: "no visible difference")
    }

    private func figure(_ estimate: EstimateValue, _ unit: AdvisedChange.Unit) -> String {
        switch unit {
        case .share:
            // An exact probability has no interval to show.
            estimate.interval?.low == estimate.interval?.high ? percent(estimate.value) : Amounts.share(estimate)
        case .ms: Amounts.estimate(estimate)
        case .amount: Amounts.amount(estimate)
        }
    }
}
