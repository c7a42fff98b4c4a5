import Documents
import Wording

/// The placement and roles at the end of a scenario, and which loss would then be fatal.
struct EndSection {
    let end: FinalPlacement

    private static let maxRows = 40

    private static func plain(_ heading: String, _ blocks: [Report.Block]) -> Report.Section {
        Report.Section(heading, blocks, isPlain: true)
    }

    /// If there is only one worker, its loss is obviously fatal.
    private var hasSeveralWorkers: Bool { max(end.machines.count, end.of ?? 0) > 1 }

    /// The fraction of runs at whose end the loss of this worker would be fatal.
    private func fatalFraction(_ machine: FinalPlacement.Machine) -> Double { machine.fatal.value ?? 0 }

    var nextLoss: String? {
        guard hasSeveralWorkers else { return nil }
        return ResidualRiskText.nextLoss(end.machines.filter { fatalFraction($0) == 1 }.map(\.name))
            ?? ResidualRiskText.someLoss(end.anyFatal.value ?? 0)
    }

    /// The masters at the end, and which loss would then be fatal.
    var section: Report.Section {
        let machines = end.machines
        // The most dangerous first; ties keep their order.
        let sorted = machines.enumerated().sorted { one, other in
            let isTie = fatalFraction(one.element) == fatalFraction(other.element)
            return isTie ? one.offset < other.offset : fatalFraction(one.element) > fatalFraction(other.element)
        }
        let shown = machines.count <= Self.maxRows + 1 ? machines : sorted.prefix(Self.maxRows).map(\.element)
        guard hasSeveralWorkers else { return EndSection.plain("Placement at the end", masters) }
        var rows = shown.map { machine in
            [
                machine.name, Phrase.amount(machine.masters), Phrase.amount(machine.replicas),
                fatalFraction(machine) > 0 ? Phrase.percent(fatalFraction(machine)) : "-",
            ]
        }
        if shown.count < machines.count { rows.append([summaryOfWorkers(notIn: shown), "", "", ""]) }
        let header = ["At the end, on average", "masters", "replicas", "its loss is fatal"]
        var blocks: [Report.Block] = [.table(header, rows)] + masters
        if let nextLoss { blocks.append(.line(nextLoss)) }
        return EndSection.plain("Placement at the end, on average", blocks)
    }

    /// Compares the omitted workers with the least dangerous one that is shown: "12 others, less dangerous".
    private func summaryOfWorkers(notIn shown: [FinalPlacement.Machine]) -> String {
        let omitted = end.machines.count - shown.count
        let lowestShown = shown.map(fatalFraction).min() ?? 0
        let asDangerous = lowestShown > 0 ? end.machines.count { fatalFraction($0) >= lowestShown } - shown.count : 0
        switch asDangerous {
        case 0: return "\(omitted) others, less dangerous"
        case omitted: return "\(omitted) others, as dangerous"
        default: return "\(omitted) others, \(asDangerous) of them as dangerous, the rest less"
        }
    }

    /// The most frequent master of each slot range.
    private var masters: [Report.Block] {
        let masters = end.masters ?? []
        guard !masters.isEmpty, masters.count <= Self.maxRows else { return [] }
        let rows = masters.map { master in
            [
                master.slots, master.master ?? "no writable master",
                master.machine ?? "-", master.share.value.map(Phrase.percent) ?? "-",
            ]
        }
        return [.table(["Slots at the end", "master", "location", "runs"], rows, left: [0, 1, 2])]
    }
}
