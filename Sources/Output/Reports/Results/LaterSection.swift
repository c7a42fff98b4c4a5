import Wording

/// What a sizing says of a later demand: what to buy.
struct LaterSection {
    let root: ResultValue

    private var isBare: Bool { root.list("pods").isEmpty }

    /// Empty if no future demand was requested.
    var section: Report.Section {
        guard let later = root["later"] else { return Report.Section("", []) }
        let months = later["months"]?.number ?? 0
        let when = later["date"]?.text.map { " (\($0))" } ?? ""
        let amount = { (name: String) in later[name]?.number.map(Phrase.amount) ?? "?" }
        let demand =
            "\(amount("keys")) keys, \(amount("readsPerSecond")) reads and \(amount("writesPerSecond")) writes a second"
        let rows = [
            ["shards", shards(later)], [isBare ? "each server" : "each pod", server(later["server"])],
            [isBare ? "hosts" : "workers", workers(later["worker"])],
        ]
        return Report.Section(
            "In \(Digits.shortest(months, 1)) months\(when) you need",
            [.table([], rows, left: [0, 1]), .paragraph(demand + ".")])
    }

    private func shards(_ later: ResultValue) -> String {
        let now = Set(root.list("servers").compactMap { $0["shard"]?.integer }).count
        let shards = later["shards"]?.integer ?? 0
        let servers = Phrase.count(later["servers"]?.integer ?? 0, isBare ? "server" : "pod")
        return "\(shards), \(shards == now ? "as today" : "today \(now)"): \(servers)"
    }

    private func server(_ server: ResultValue?) -> String {
        func bytes(_ name: String) -> String? { server?[name]?.number.map(Phrase.bytes) }
        let memory =
            isBare
            ? "\(bytes("memoryLimit") ?? "?") of memory"
            : "a memory request of \(bytes("memoryRequest") ?? "?") and no limit below \(bytes("memoryLimit") ?? "?")"
        let parts = [
            memory, server?["cores"]?.number.map { "\(Digits.shortest($0, 1)) cores" },
            bytes("volume").map { "\($0) for its files" }, bytes("maxmemory").map { "maxmemory \($0)" },
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
    }

    private func workers(_ worker: ResultValue?) -> String {
        let count = worker?["count"]?.integer ?? 1
        let memory = worker?["memory"]?.number.map(Phrase.bytes) ?? "?"
        let size = "\(memory) and \(worker?["cores"]?.number.map { Digits.shortest($0, 1) } ?? "?") cores for them"
        return count == 1
            ? "1 with \(size)" : "\(count) with \(size) each, so that the others can take a lost one's pods"
    }
}
