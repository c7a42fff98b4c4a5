import Alternatives
package import Capacity
import Documents
import Indirection
import Kubernetes
import ModelFile
import PatchFolders
import Patching
package import Requests
package import Rollouts
import Runbook
import SavedText
package import Sizing
package import SystemModel
import Wording

/// The plan of `capacity --patch` for an order with other shards or workers. It is that of `what-if --patch`, after a
/// wait for the new hardware.
package struct OrderPlan {
    @Indirect private var option: SizeOption
    private let today: CapacityModel
    private let options: StudyOptions

    /// Nil if the order keeps today's shards and workers, or is not for Kubernetes.
    package init?(_ option: SizeOption, today: CapacityModel, _ options: StudyOptions) {
        guard !today.site.isBare, option.isReadBack, option.change.changesLayout else { return nil }
        self.option = option
        self.today = today
        self.options = options
    }

    package var hardware: OrderedHardware { OrderedHardware(for: option, today: today) }

    /// Writes the whole folder or nothing, and returns the lines that describe it.
    ///
    /// - Throws: `NoSafeWay` if one plan can't make the change.
    func write(to path: String) throws -> [String] {
        var change: SizeChange = option.change
        try refuseHarm()
        // No size may fall before the slots have moved.
        let current: Sizes = today.sizes
        change.sizes = change.sizes.filter { $0 == .replicaBuffer || $1 > current[$0, default: 0] }
        for resource in [.workers] + SizedResource.ofWorker { change.sizes[resource] = nil }
        let hardware: OrderedHardware = hardware
        let folder: ChangeFolder = try DraftPlan.changeFolder(
            ofWords: change.words(for: today), hardware: hardware, options)
        if let refusal = folder.refusal { throw NoSafeWay(refusal) }
        return hardware.tasks.map { "Before you apply it, \($0)." } + [folder.cost.summary, try folder.write(to: path)]
    }

    private func refuseHarm() throws {
        if option.isHarmful {
            throw NoSafeWay("the cluster would no longer recover from some event; fix that first")
        }
        // Today's pods get the larger buffer before their memory rises.
        guard let buffer = option.change.sizes[.replicaBuffer] else { return }
        let growth: Double = buffer - today.sizes[.replicaBuffer, default: 0]
        if today.limits(today.demand).contains(where: { $0.name == .memoryLimit && $0.use + growth > $0.capacity }) {
            throw NoSafeWay("today's pods have no room for the larger replica buffer; raise their memory first")
        }
    }
}

/// The workers and volumes that an order needs, and that no plan can create.
package struct OrderedHardware {
    /// The user's work, in the imperative.
    private(set) var tasks: [String] = []
    /// The steps before the manifests change.
    private(set) var steps: [RolloutStep] = []
    /// All nodes afterwards.
    private var workers: [KubernetesNode] = []
    private var volumes: [PersistentVolume] = []

    /// The step that waits for the hardware; nil if there is nothing to provide.
    package var wait: RolloutStep? { tasks.isEmpty ? nil : steps.first }

    fileprivate init(for option: SizeOption, today: CapacityModel) {
        guard let old = today.model.kubernetes, let new = option.model.model.kubernetes else { return }
        workers = new.objects.nodes
        var order: WorkerOrder = addWorkers(of: new, besides: old, sized: option.change.sizes)
        addVolumes(of: new, besides: old)
        order.text = tasks.joined(separator: ", and ")
        // `apply` checks the volumes of any plan that has this step.
        if !tasks.isEmpty { steps.append(.awaitWorkers(order: order)) }
        // Today's servers serve the full resyncs of the rollout, so they need the larger buffer first.
        for (name, value) in SizeChange.directives(
            of: option.change.sizes.filter { $0.key == .replicaBuffer }, for: today)
        {
            steps += old.roster.names.map { .configure(server: $0, directive: name, value: value, needsResize: false) }
        }
    }

    private mutating func addWorkers(
        of new: KubernetesDeployment, besides old: KubernetesDeployment, sized sizes: Sizes
    )
        -> WorkerOrder
    {
        func countByZone(_ nodes: [KubernetesNode]) -> [String: Int] {
            Dictionary(grouping: nodes.compactMap(\.zone), by: \.self).mapValues(\.count)
        }
        let usable = Set<String>(new.usableWorkers)
        let pool: [KubernetesNode] = workers.filter { usable.contains($0.name) }
        let added: [KubernetesNode] = pool.filter { node in !old.objects.nodes.contains { $0.name == node.name } }
        let size: String? = sizes.workerSizeText
        if let size { tasks.append("replace today's workers, one at a time, with workers of \(size) allocatable") }
        if !added.isEmpty {
            let zones: [String] = countByZone(added).sorted { $0.key < $1.key }.map { "\($1) in \($0)" }
            let kind: String = size == nil ? "like today's" : "of that size"
            let place: String = zones.isEmpty ? "" : " (\(Phrase.list(zones)))"
            tasks.append("add \(Phrase.count(added.count, "worker")) \(kind)\(place)")
        }
        guard !tasks.isEmpty else { return WorkerOrder(count: 1, text: "") }
        var order = WorkerOrder(count: pool.count, text: "")
        if countByZone(pool).count > 1 { order.zones = countByZone(pool) }
        order.memoryBytes = Int(sizes[.workerMemory] ?? 0)
        order.cpuMilli = Int(1000 * (sizes[.workerCores] ?? 0))
        return order
    }

    private mutating func addVolumes(of new: KubernetesDeployment, besides old: KubernetesDeployment) {
        var spare: ClusterObjects = old.objects
        // Today's pods choose first.
        let claims: [PersistentVolumeClaim] = (old.roster.sets + new.roster.sets).flatMap { set in
            (0..<set.replicas).flatMap(set.claims(ordinal:))
        }
        var served = Set<String>(
            spare.persistentVolumes.compactMap(\.claim).filter { $0.namespace == old.roster.namespace }.map(\.name))
        for claim in claims where served.insert(claim.name).inserted {
            guard VolumeBinder.storageClass(of: claim, in: new.objects)?.provisions != true else { continue }
            if let free = VolumeBinder.candidates(for: claim, in: spare).first {
                spare.persistentVolumes.removeAll { $0.name == free.name }
            } else {
                volumes += new.objects.persistentVolumes.filter { $0.claim?.name == claim.name }.suffix(1)
            }
        }
        if let task = volumes.creationTask { tasks.append("\(task) for the new pods") }
    }

    package func added(to original: SystemModel) -> SystemModel {
        var model: SystemModel = original
        guard var deployment = model.kubernetes else { return model }
        for worker in workers {
            if let index = deployment.objects.nodes.firstIndex(where: { $0.name == worker.name }) {
                deployment.objects.nodes[index].allocatable = worker.allocatable
            } else {
                deployment.objects.nodes.append(worker)
            }
        }
        deployment.objects.persistentVolumes += volumes
        model.deployment = .kubernetes(deployment)
        return model
    }
}

extension Sizes {
    /// "32Gi and 8 cores"; nil if they include no size of a worker.
    package var workerSizeText: String? {
        let parts: [String] = [
            self[.workerMemory].map(KubernetesUnits.bytes),
            self[.workerCores].map { "\(KubernetesUnits.cores($0)) cores" },
            self[.workerDisk].map { "\(KubernetesUnits.bytes($0)) of disk" },
        ].compactMap(\.self)
        return parts.isEmpty ? nil : Phrase.list(parts)
    }
}
