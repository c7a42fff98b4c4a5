import Results
import Wording

/// What a sizing says of a later demand: what to buy.
struct LaterSection {
    let result: CapacityResult

    private var isBare: Bool { result.pods.isEmpty }

    /// Empty if no future demand was requested.
    var section: Report.Section {
        guard let later = result.later else { return Report.Section("", []) }
        let months = later.months
        let when = later.date.map { " (\($0))" } ?? ""
        func amount(_ value: Double?) -> String { value.map(Phrase.amount) ?? "?" }
        let demand =
            "\(amount(later.keys)) keys, \(amount(later.readsPerSecond)) reads and "
            + "\(amount(later.writesPerSecond)) writes a second"
        let rows = [
            ["shards", shards(later)], [isBare ? "each server" : "each pod", server(later.server)],
            [isBare ? "hosts" : "workers", workers(later.worker)],
        ]
        return Report.Section(
            "In \(Digits.shortest(months, 1)) months\(when) you need",
            [.table([], rows, left: [0, 1]), .paragraph(demand + ".")])
    }

    private func shards(_ later: FutureCapacity) -> String {
        let now = Set(result.servers.map(\.shard)).count
        let shards = later.shards
        let servers = Phrase.count(later.servers, isBare ? "server" : "pod")
        return "\(shards), \(shards == now ? "as today" : "today \(now)"): \(servers)"
    }

    private func server(_ server: FutureCapacity.Server) -> String {
        func bytes(_ value: Double?) -> String? { value.map(Phrase.bytes) }
        let (request, limit) = (bytes(server.memoryRequest) ?? "?", bytes(server.memoryLimit) ?? "?")
        let memory = isBare ? "\(limit) of memory" : "a memory request of \(request) and no limit below \(limit)"
        let parts = [
            memory, server.cores.map { "\(Digits.shortest($0, 1)) cores" },
            bytes(server.volume).map { "\($0) for its files" }, bytes(server.maxmemory).map { "maxmemory \($0)" },
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
    }

    private func workers(_ worker: FutureCapacity.Worker) -> String {
        let count = worker.count
        let memory = worker.memory.map(Phrase.bytes) ?? "?"
        let size = "\(memory) and \(worker.cores.map { Digits.shortest($0, 1) } ?? "?") cores for them"
        return count == 1
            ? "1 with \(size)" : "\(count) with \(size) each, so that the others can take a lost one's pods"
    }
}
