package import Documents
import SystemModel
import Wording

/// A map of the servers on their workers. Each worker has a column, and each shard a colour and a number. Masters are
/// marked M and replicas R.
package struct PlacementMap {
    private let workers: [(name: String, servers: [Server])]
    /// The probability of this placement; nil or 1 if the placement is known.
    private let probability: Double?

    /// No chart is drawn with more workers, or more servers on one worker, because it would be unreadable.
    private static let maxWorkers = 12
    private static let maxServersPerWorker = 40

    private struct Server {
        var name: String
        var shard: Int
        var isMaster: Bool
    }

    /// From a forecast's placement, which lists workers with their servers.
    package init(placement: ServerPlacement) {
        let workers = placement.workers.map { worker -> (name: String, servers: [Server]) in
            (worker.name, worker.servers.map { Server(name: $0.name, shard: $0.shard, isMaster: $0.role == .master) })
        }
        // Omit control plane nodes and other workers without a server.
        self.workers = workers.filter { !$0.servers.isEmpty }
        probability = placement.probability
    }

    package var figure: Report.Picture? {
        let rowCount = workers.map(\.servers.count).max() ?? 0
        guard !workers.isEmpty, workers.count <= PlacementMap.maxWorkers,
            (1...PlacementMap.maxServersPerWorker).contains(rowCount)
        else { return nil }
        var boxesByShard: [Int: [Chart.Box]] = [:]
        var marks: [Chart.Mark] = []
        for (column, worker) in workers.enumerated() {
            for (row, server) in worker.servers.enumerated() {
                let x = Double(column)
                let y = Double(row)
                // Each server has a cell of 1 by 1. Its box is slightly smaller, which leaves a gap.
                boxesByShard[server.shard, default: []].append(
                    Chart.Box(x: (x - 0.45)...(x + 0.45), y: (y - 0.42)...(y + 0.42)))
                let role = server.isMaster ? "M" : "R"
                marks.append(.text("\(role)\(server.shard)  \(server.name)", at: Chart.Point(x, y), .center, .text))
            }
        }
        let shards = boxesByShard.keys.sorted()
        marks =
            shards.map { .boxes(boxesByShard[$0] ?? [], .shard($0), faint: true, name: "shard \($0)") } + marks
        let ticks = workers.enumerated().map { column, worker in Chart.Tick(Double(column), worker.name) }
        return Report.Picture(
            title: title,
            description:
                "Each column is a worker or host. M is a master, R is a replica, and the number is "
                + "the shard. \(remarks)",
            chart: Chart(
                height: 100 + 34 * rowCount,
                x: Chart.Axis("", low: -0.6, high: Double(workers.count) - 0.4, ticks: ticks),
                y: Chart.Axis("", low: -0.7, high: Double(rowCount) - 0.3, ticks: []), marks: marks),
            numbers: Report.Table(
                header: ["Location", "Server", "Role", "Shard"],
                rows: workers.flatMap { worker in
                    worker.servers.map { [worker.name, $0.name, $0.isMaster ? "master" : "replica", "\($0.shard)"] }
                }, left: [0, 1, 2]))
    }

    private var title: String {
        guard let probability = probability, probability < 1 else { return "Shard placement" }
        return "Most likely shard placement (\(Phrase.percent(probability)) of runs)"
    }

    /// A sentence for each worker whose loss leaves no quorum, and for each master on the same worker as its replica.
    /// Empty if there are none.
    package var remarks: String {
        let masterCount = workers.reduce(0) { $0 + $1.servers.count(where: \.isMaster) }
        var remarks: [String] = []
        for worker in workers {
            let mastersOnWorker = worker.servers.filter(\.isMaster)
            if !mastersOnWorker.isEmpty, !Quorum(of: masterCount).isKept(losing: mastersOnWorker.count) {
                remarks.append(
                    "\(worker.name) holds \(mastersOnWorker.count) of \(masterCount) masters: "
                        + "without it there is no quorum.")
            }
            for master in mastersOnWorker
            where worker.servers.contains(where: { !$0.isMaster && $0.shard == master.shard }) {
                remarks.append("Shard \(master.shard) has its master and a replica on \(worker.name).")
            }
        }
        return remarks.joined(separator: " ")
    }
}
