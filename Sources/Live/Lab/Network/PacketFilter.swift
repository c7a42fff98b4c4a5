import Glibc
import OperatingSystem
import RedisClient
import SystemModel

/// Injects faults with nftables on the bridge of a `LabNetwork`.
///
/// One `nft --interactive` takes all changes, in about 1 ms each. On a busy host, a new process for each change would
/// take more than 100 ms.
struct PacketFilter: Sendable {
    private let process: ChildProcess
    /// The reader stays open here too, so that a write raises no SIGPIPE if nft has exited.
    private let input: (reader: OpenFile, writer: OpenFile)
    private let output: OpenFile
    private let errors: OpenFile
    private let exempt: String
    /// Waiting on a queue leaves the threads of Swift's tasks to the other trials.
    private let queue = EventQueue()

    /// nft confirms no change, so each is followed by a question that it always answers.
    private static let confirmation = (question: "describe ip ttl", answer: "payload expression")
    private static let timeoutMilliseconds: Int32 = 10_000

    /// Starts nft. `close` must be called.
    ///
    /// - Parameter exempt: an address of this machine whose packets always pass.
    init(_ nft: [String], exempt: String, _ directory: LabDirectory) throws(LabError) {
        self.exempt = exempt
        var invocation = Invocation.inLab(nft + ["--interactive"], directory: directory.path)
        // It keeps a history file in HOME.
        invocation.environment += [directory.mark, "HOME=\(directory.path)"]
        do {
            let answers = try OpenFile.pipe()
            input = try OpenFile.pipe()
            output = answers.reader
            errors = try OpenFile.inMemory()
            process = try invocation.start(input: input.reader, output: answers.writer, errors: errors)
        } catch {
            throw .system("nft can't be started", error.code)
        }
        process.inheritPriority()
    }

    /// Replaces the faults in effect, and returns the moment just after the change.
    @discardableResult
    func set(_ faults: [NetworkFault]) async throws -> Moment {
        let lines = "\(PacketFilter.commands(faults, exempt: exempt))\n\(PacketFilter.confirmation.question)\n"
        return try await queue.run {
            try input.writer.write(lines)
            let isConfirmed = awaitConfirmation()
            let time = Moment.now
            let error = errors.text().split(separator: "\n").first
            if isConfirmed, error == nil { return time }
            throw LabError(
                "nft can't drop packets", error.map(String.init) ?? "it did not answer",
                instead: "check that this kernel has nftables for bridges (CONFIG_NF_TABLES_BRIDGE)")
        }
    }

    private func awaitConfirmation() -> Bool {
        var text = ""
        var buffer = [UInt8](repeating: 0, count: 4096)
        while !text.contains(PacketFilter.confirmation.answer) {
            var descriptor = pollfd(fd: output.descriptor, events: Int16(POLLIN), revents: 0)
            let readyCount = poll(&descriptor, 1, PacketFilter.timeoutMilliseconds)
            if readyCount < 0, errno == EINTR { continue }
            let count = readyCount > 0 ? read(output.descriptor, &buffer, buffer.count) : 0
            guard count > 0 else { return false }
            text += String(decoding: buffer[..<count], as: UTF8.self)
        }
        return true
    }

    /// Ends nft. Its rules stay until the network is removed.
    func close() async {
        process.send(SIGKILL)
        await process.awaitEnd()
    }
}

// MARK: Rules

extension PacketFilter {
    /// The bridge's port to this machine.
    static let labPort = "lab"

    static func port(of process: Int) -> String { "server\(process)" }

    /// An MTU black hole passes packets of up to this many bytes, as a tunnel with its headers would.
    private static let largestSmallPacket = 1400
    private static let lossResolution = 1_000_000

    /// The line that replaces all earlier rules, in one transaction.
    private static func commands(_ faults: [NetworkFault], exempt: String) -> String {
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
        return (setup + additions).joined(separator: "; ")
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
