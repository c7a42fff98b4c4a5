import Wording

/// The workers that the user must provide before a plan begins, whatever their names are.
package struct WorkerOrder: Sendable, Hashable, Codable {
    /// The number of workers that can run the servers, including today's.
    package var count: Int
    /// The same for each zone; empty if zones don't matter.
    package var zones: [String: Int] = [:]
    /// The least allocatable size of every such worker; 0 if any will do.
    package var memoryBytes: Int = 0
    package var cpuMilli: Int = 0
    /// The user's task, in the imperative.
    package var text: String

    package init(count: Int, text: String) {
        self.count = count
        self.text = text
    }

    /// The reason why these workers don't fill the order yet; nil if they do.
    package func shortfall(among workers: [ObservedCluster.Worker]) -> String? {
        let usable: [ObservedCluster.Worker] = workers.filter { $0.isReady && !$0.isCordoned && $0.admitsServers }
        let condition: String = "Ready, uncordoned and allowed by the pods' node selectors and tolerations"
        guard usable.count >= count else {
            return "the plan needs \(Phrase.count(count, "worker")), and found \(usable.count) (\(condition))"
        }
        for (zone, needed) in zones.sorted(by: { $0.key < $1.key }) {
            let found: Int = usable.count { $0.zone == zone }
            guard found < needed else { continue }
            return "the plan needs \(Phrase.count(needed, "worker")) in \(zone), and found \(found) (\(condition))"
        }
        return usable.first(where: isTooSmall).map { "the pods can still run on \($0.name), which is too small" }
    }

    private func isTooSmall(_ worker: ObservedCluster.Worker) -> Bool {
        guard let size = worker.allocatable else { return false }
        return size.memory < memoryBytes || size.cpuMilli < cpuMilli
    }
}
