import Results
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

    private func isFatal(_ machine: FinalPlacement.Machine) -> Double { machine.fatal.value ?? 0 }

    var nextLoss: String? {
        guard hasSeveralWorkers else { return nil }
        return ResidualRiskText.nextLoss(end.machines.filter { isFatal($0) == 1 }.map(\.name))
            ?? ResidualRiskText.someLoss(end.anyFatal.value ?? 0)
    }

    /// The masters at the end, and which loss would then be fatal.
    var section: Report.Section {
        let machines = end.machines
        // The most dangerous first; ties keep their order.
        let sorted = machines.enumerated().sorted {
            (isFatal($1.element), $0.offset) < (isFatal($0.element), $1.offset)
        }
        let shown = machines.count <= Self.maxRows + 1 ? machines : sorted.prefix(Self.maxRows).map(\.element)
        guard hasSeveralWorkers else { return EndSection.plain("Placement at the end", masters) }
        let others = machines.count - shown.count
        let least = shown.map(isFatal).min() ?? 0
        let equals = least > 0 ? machines.count { isFatal($0) >= least } - shown.count : 0
        let alike = equals == others ? "as dangerous" : "\(equals) of them as dangerous, the rest less"
        let comparison = equals == 0 ? "less dangerous" : alike
        let rows = shown.map { machine in
            [
                machine.name, Phrase.amount(machine.masters), Phrase.amount(machine.replicas),
                isFatal(machine) > 0 ? Phrase.percent(isFatal(machine)) : "-",
            ]
        }
        return EndSection.plain(
            "Placement at the end, on average",
            [
                .table(
                    ["At the end, on average", "masters", "replicas", "its loss is fatal"],
                    others > 0 ? rows + [["\(others) others, \(comparison)", "", "", ""]] : rows)
            ] + masters + [nextLoss].compactMap { $0.map { .line($0) } })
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
