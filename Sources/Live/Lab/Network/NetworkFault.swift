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
