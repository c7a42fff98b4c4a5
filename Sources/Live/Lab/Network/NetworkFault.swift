import Recording
import SystemModel

/// A network fault between servers, which are given by their indices.
enum NetworkFault: Sendable, Equatable {
    /// Between these servers and all others, including the lab's client.
    case around([Int], PacketDrop)
    /// All packets between different groups.
    case between([[Int]])

    /// A fault as a recording notes it.
    struct Description: Equatable {
        var action: RecordedAction
        var processes: [Int]
        /// The packets that `dropPackets` drops.
        var packets: String?
    }

    /// The servers that it names.
    var processes: [Int] {
        switch self {
        case .around(let processes, _): processes
        case .between(let groups): groups.flatMap(\.self)
        }
    }

    var flapping: PacketDrop.Flapping? {
        if case .around(_, let drop) = self { drop.flapping } else { nil }
    }

    /// The notes for the start of the fault. A `cut` separates its servers from all others.
    func descriptions(serverCount: Int) -> [Description] {
        switch self {
        case .around(let processes, let drop):
            if drop == PacketDrop() { return [Description(action: .cut, processes: processes)] }
            return [Description(action: .dropPackets, processes: processes, packets: NetworkFault.packets(of: drop))]
        case .between(let groups):
            guard Set(processes).count == serverCount else {
                return [Description(action: .dropPackets, processes: processes, packets: "between")]
            }
            return groups.dropLast().map { Description(action: .cut, processes: $0) }
        }
    }

    /// `bus`, `30%` or `30% of bus`.
    private static func packets(of drop: PacketDrop) -> String {
        guard drop.loss < 1 else { return drop.only.rawValue }
        let number = String((drop.loss * 1e6).rounded() / 1e4)
        let percentage = (number.hasSuffix(".0") ? String(number.dropLast(2)) : number) + "%"
        return drop.only == .all ? percentage : "\(percentage) of \(drop.only.rawValue)"
    }
}

/// The nftables rules with which the bridge of a `LabNetwork` injects faults.
enum PacketFilter {
    /// The bridge's port to this machine.
    static let labPort = "lab"

    static func port(of process: Int) -> String { "server\(process)" }

    /// An MTU black hole passes packets of up to this many bytes, as a tunnel with its headers would.
    private static let largestSmallPacket = 1400
    private static let lossResolution = 1_000_000

    /// The input of `nft -f` that replaces all earlier rules.
    ///
    /// - Parameter exempt: an address of this machine whose packets always pass.
    static func script(_ faults: [NetworkFault], exempt: String) -> String {
        let exemptions: [String] = [
            "iifname \(labPort) ip saddr \(exempt) accept", "oifname \(labPort) ip daddr \(exempt) accept",
            "iifname \(labPort) ether type arp accept", "oifname \(labPort) ether type arp accept",
        ]
        let chain = "bridge rehearse faults"
        let setup: [String] = [
            "add table bridge rehearse", "add chain \(chain) { type filter hook forward priority 0; }",
            "flush chain \(chain)",
        ]
        let additions: [String] = (exemptions + faults.flatMap(rules)).map { "add rule \(chain) \($0)" }
        return (setup + additions).joined(separator: "\n") + "\n"
    }

    static func rules(_ fault: NetworkFault) -> [String] {
        switch fault {
        case .around(let processes, let drop):
            guard !processes.isEmpty else { return [] }
            let inside = ports(processes)
            var directions: [String] = []
            if drop.only != .incoming { directions.append("iifname \(inside) oifname != \(inside)") }
            if drop.only != .outgoing { directions.append("iifname != \(inside) oifname \(inside)") }
            return directions.flatMap { direction in verdicts(drop).map { "\(direction) \($0)" } }
        case .between(let groups):
            return groups.indices.compactMap { index in
                let others: [Int] = groups.indices.filter { $0 != index }.flatMap { groups[$0] }
                if groups[index].isEmpty || others.isEmpty { return nil }
                return "iifname \(ports(groups[index])) oifname \(ports(others)) drop"
            }
        }
    }

    /// The ends of the rules for one direction. No packet matches two of them, so each has one chance to be lost.
    private static func verdicts(_ drop: PacketDrop) -> [String] {
        // Only a complete cut drops ARP too, as a failed switch does.
        if drop.stopsAllConnections { return ["drop"] }
        func atEitherEnd(_ port: Int) -> [String] { ["tcp sport \(port)", "tcp dport \(port)"] }
        let matches: [String] =
            switch drop.only {
            case .all, .incoming, .outgoing: ["ip protocol tcp"]
            case .bus: atEitherEnd(LabNetwork.busPort)
            case .data: atEitherEnd(LabNetwork.port)
            case .large: ["ip length > \(largestSmallPacket)"]
            }
        let threshold = Int((drop.loss * Double(lossResolution)).rounded())
        let chance = threshold < lossResolution ? " numgen random mod \(lossResolution) < \(threshold)" : ""
        return matches.map { "\($0)\(chance) drop" }
    }

    private static func ports(_ processes: [Int]) -> String {
        "{ " + Set(processes).sorted().map(port).joined(separator: ", ") + " }"
    }
}
