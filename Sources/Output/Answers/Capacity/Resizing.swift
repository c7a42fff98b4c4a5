import Capacity
import ModelFile
import PatchFolders
import Planning
import Results
import Runbook
import Sizing
import SystemModel
import Wording

/// The change that raises each resource that is too small to the size that `SizeTable` recommends. It lowers none.
struct Resizing {
    private let model: CapacityModel
    /// The resources to raise, with their current and needed sizes.
    private var rows: [ResourceSize]
    private let evensSlots: Bool

    private static let mebibyte: Double = 1024 * 1024

    /// Nil if nothing has to change.
    init?(_ sizing: SizeTable, of model: CapacityModel, evensSlots: Bool = false) {
        self.model = model
        self.evensSlots = evensSlots
        // A pod without a request is evicted first. An unset limit or maxmemory stays unset, because the workload is
        // only a forecast.
        rows = SizeRows(sizing: sizing, model: model).rows.filter { row in
            let isMissingRequest = row.today == nil && row.resource == SizedResource.memoryRequest.rawValue
            return row.isShort || isMissingRequest
        }
        if rows.isEmpty, !evensSlots { return nil }
    }

    /// The memory and buffer sizes that a full resync needs, as a step of a plan. Nil if today's sizes are large
    /// enough, or if more shards are needed.
    init?(forResyncsOf cluster: SystemModel) {
        guard let workloadModel = WorkloadModel(cluster) else { return nil }
        let workload = workloadModel.workload
        guard let baseDemand = workload.isSizeKnown ? workload.demand : workloadModel.fullest else { return nil }
        // A margin of 5 % covers the small delays of a simulated resync, which the formulas leave out.
        let demand = baseDemand.scaled(by: 1.05)
        let model = CapacityModel(cluster, directives: workload.directives, volumeBytes: nil, demand: demand)
        var limitNames: [LimitUse.Name] = [.resyncBuffer]
        if !workloadModel.isSizedByMemoryLimit { limitNames.append(.memoryLimit) }
        let isShort = model.limits(demand, .server).contains { $0.isViolated && limitNames.contains($0.name) }
        guard isShort || model.limits(baseDemand, .server).worstViolation?.isFatal == true else { return nil }
        let largest = max(SizeBounds.serverMemory, model.site.memoryLimit ?? 0, model.site.memoryRequest ?? 0)
        guard model.uses(demand).allSatisfy({ $0.thread <= 1 && $0.largest.resident <= largest }) else { return nil }
        self.init(SizeTable(model, limits: [], months: 0), of: model)
        var resources: [SizedResource] = []
        // A dataset that is assumed to fill a limit would grow with it.
        if !workloadModel.isSizedByMemoryLimit { resources += [.memoryRequest, .memoryLimit] }
        if workload.isSizeKnown { resources += [.maxMemory, .backlog] }
        resources.append(.replicaBuffer)
        rows = resources.compactMap(row).filter(\.isShort)
        if rows.isEmpty { return nil }
    }

    private func row(_ resource: SizedResource) -> ResourceSize? { rows.first { $0.resource == resource.rawValue } }

    private func text(_ resource: SizedResource) -> String? {
        row(resource).map { KubernetesUnits.text($0.needed, $0.unit) }
    }

    private static func phrase(_ row: ResourceSize) -> String {
        "\(row.name) \(KubernetesUnits.text(row.needed, row.unit))"
    }

    var title: String {
        let sizes = Phrase.list(rows.map(Self.phrase))
        guard evensSlots else { return "Increase sizes: \(sizes)" }
        return rows.isEmpty ? "Rebalance the slots" : "Rebalance the slots, and increase sizes: \(sizes)"
    }

    /// The file edits, and steps that first resize and then reconfigure the running servers. Those servers need the
    /// new sizes too, because they serve the full resyncs during the rollout.
    var proposal: Proposal {
        proposal(
            volumeStep: text(.volume).map { "enlarge each server's volume to \($0); --patch writes a plan for that" })
    }

    /// The parts of the order that no patch contains; nil if there are none.
    private var manualParts: String? {
        let hasWorkers: Bool = ([SizedResource.workers] + SizedResource.ofWorker).contains { row($0) != nil }
        let parts: [String] = [
            hasWorkers ? "the new \(model.site.isBare ? "hosts" : "workers")" : nil,
            text(.shards).map { "the change to \($0) shards" }, evensSlots ? "the rebalance of the slots" : nil,
        ].compactMap(\.self)
        guard !parts.isEmpty else { return nil }
        return "The patch does not contain \(Phrase.list(parts, "or")). That work is left to you, and is in neither "
            + "the time of the rollout nor the preview."
    }

    /// The proposal with the larger volumes if that is possible, and what the plan leaves to the user.
    func proposal(for loaded: LoadedModel) -> (proposal: Proposal, omission: String?) {
        guard let needed = row(.volume)?.needed, let size = text(.volume) else { return (proposal, manualParts) }
        let bytes = Int((needed / Self.mebibyte).rounded(.up)) << 20  // Rounded up to whole MiB.
        let volumes = LargerVolumes(of: loaded, bytes: bytes)
        if let obstacle = volumes.obstacle {
            return (
                proposal(volumeStep: "enlarge each server's volume to \(size)"),
                "The plan can't enlarge the volumes: \(obstacle)." + (manualParts.map { " \($0)" } ?? "")
            )
        }
        var proposalWithVolumes = proposal(volumeStep: nil)
        proposalWithVolumes.filesAfterSteps = volumes.files
        proposalWithVolumes.volumeBytes = bytes
        return (proposalWithVolumes, manualParts)
    }

    private func proposal(volumeStep: String?) -> Proposal {
        let shell = ServerShell(model.model)
        let cli = RedisCLI(model.model)
        let resizes = resizingInPlace(shell)
        let settings = (0..<model.model.shape.nodes).flatMap { server in
            directives.map { shell.configure(server, $0.name, $0.value, afterResize: !resizes.isEmpty) }
        }
        let edits =
            containerEdits + directives.map { .directive(name: cli.name(ofDirective: $0.name), value: $0.value) }
        var proposal = Proposal(
            kind: .moreMemory, title: title, files: FileChange(edits),
            steps: manualSteps(volume: volumeStep) + resizes + settings)
        proposal.settings = directives.map { "\(cli.name(ofDirective: $0.name))=\($0.value)" }
        return proposal
    }

    /// A pod's QoS class can't change in place, so a request that equals the limit rises with it.
    private func resizingInPlace(_ shell: ServerShell) -> [Step] {
        guard !model.site.isBare, let limit = text(.memoryLimit), let today = model.site.memoryLimit else { return [] }
        var request = limit
        if let current = model.site.memoryRequest, current < today { request = KubernetesUnits.bytes(current) }
        return (0..<model.model.shape.nodes).map { shell.resize($0, request: request, limit: limit) }
    }

    private var containerEdits: [FileChange.Edit] {
        func entries(cpu: SizedResource, memory: SizedResource) -> [Fragment.Entry] {
            [("cpu", cpu), ("memory", memory)].compactMap { key, resource in
                text(resource).map { Fragment.Entry(key, .string($0)) }
            }
        }
        let requests = entries(cpu: .cpuRequest, memory: .memoryRequest)
        let limits = entries(cpu: .cpuLimit, memory: .memoryLimit)
        var resources: [Fragment.Entry] = []
        if !requests.isEmpty { resources.append(Fragment.Entry("requests", .map(requests))) }
        if !limits.isEmpty { resources.append(Fragment.Entry("limits", .map(limits))) }
        return resources.isEmpty ? [] : [.container([.init("resources", .map(resources))])]
    }

    private var directives: [(name: String, value: String)] {
        let sizes = SizedResource.allCases.compactMap { resource in row(resource).map { (resource, $0.needed) } }
        return SizeChange.directives(of: Sizes(uniqueKeysWithValues: sizes), for: model)
    }

    /// Hardware and shards can't be added by a patch.
    private func manualSteps(volume: String?) -> [Step] {
        let workers = [SizedResource.workers, .workerMemory, .workerCores, .workerDisk].compactMap(row)
        var steps: [Step] = []
        if !workers.isEmpty {
            steps.append(.manual("provision for the servers: \(Phrase.list(workers.map(Self.phrase)))"))
        }
        if let volume { steps.append(.manual(volume)) }
        if evensSlots {
            steps.append(
                .manual("rebalance the slots (redis-cli --cluster rebalance); the other sizes assume even slots"))
        }
        if let shards = text(.shards) {
            let resharding = "add servers and move slots until there are \(shards) shards"
            steps.append(.manual("\(resharding); the other sizes assume this count, and new servers need them too"))
        }
        return steps
    }
}
