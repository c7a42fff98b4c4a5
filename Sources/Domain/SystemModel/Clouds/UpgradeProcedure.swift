import Kubernetes

/// The way in which a cluster's workers are upgraded. The user's settings come first, and then the defaults of the
/// service that manages the workers, such as EKS or Karpenter. Times are ns.
package struct UpgradeProcedure: Sendable, Equatable {
    /// Nil if none is known, or if the workers are upgraded in place.
    package let service: WorkerService?
    package let strategy: UpgradeStrategy
    package let workersAtOnce: Int
    /// From the end of a drain until the worker, or the next surge node, is Ready.
    package let time: Int64
    /// From then until the next drain.
    package let pause: Int64

    package var blockedDrain: WorkerService.BlockedDrain { service?.rules.blockedDrain ?? .waits }
    package var hasDocumentedTimes: Bool { service?.rules.betweenDrains != nil }
    package var timeBetweenDrains: Int64 { time + pause }

    /// - Parameter chosen: the strategy of a scenario, which overrides the model's.
    package init(_ model: SystemModel, strategy chosen: UpgradeStrategy? = nil) {
        let operations = model.environment.operations
        var workers: [KubernetesNode] = []
        if case .kubernetes(let kubernetes) = model.deployment {
            workers = kubernetes.eligibleWorkers
            let isCloud = workers.contains { $0.isCloudInstance || $0.service != nil }
            let defaultStrategy: UpgradeStrategy = isCloud ? .surge : .inPlace
            strategy = chosen ?? operations.upgradeStrategy ?? defaultStrategy
        } else {
            strategy = .inPlace
        }
        // If the workers have several services, the fastest counts, because it leaves the servers the least time to
        // recover. `allCases` lists it first.
        service = strategy == .surge ? WorkerService.allCases.first(where: workers.map(\.service).contains) : nil
        let documented = service?.rules.betweenDrains ?? (operations.upgradeTime, operations.upgradePause)
        time = operations.stated.contains("upgradeTime") ? operations.upgradeTime : documented.time
        pause = operations.stated.contains("upgradePause") ? operations.upgradePause : documented.pause
        if let stated = operations.upgradeAtOnce {
            workersAtOnce = stated
        } else {
            workersAtOnce = service.map { Self.workersAtOnce($0, among: workers) } ?? 1
        }
    }

    /// Karpenter disrupts each of its pools independently. The others take one pool at a time.
    private static func workersAtOnce(_ service: WorkerService, among workers: [KubernetesNode]) -> Int {
        guard let percent = service.rules.percentAtOnce else { return 1 }
        let pools = Dictionary(grouping: workers.filter { $0.service == service }) {
            $0.labels[service.rules.poolLabel]
        }
        // The percentage of each pool, rounded up.
        let counts = pools.values.map { ($0.count * percent + 99) / 100 }
        return service == .karpenter ? counts.reduce(0, +) : counts.max() ?? 1
    }
}

extension SystemModel {
    package var upgradeStrategy: UpgradeStrategy { UpgradeProcedure(self).strategy }
}
