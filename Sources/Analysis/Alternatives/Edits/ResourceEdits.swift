import Kubernetes
import Manifests
import ModelFile
import SystemModel

/// A resource of the server's container.
enum PodResource: String, CaseIterable, Sendable {
    case memory, cpu

    /// In bytes or cores.
    struct Amounts: Sendable {
        var request: Double?
        var limit: Double?
    }

    fileprivate var unit: AmountUnit { self == .memory ? .bytes : .cores }
    fileprivate var noun: String { self == .memory ? "memory" : "CPU" }

    fileprivate func amounts(in loaded: LoadedModel) -> Amounts {
        func amount(_ resources: ContainerResources?) -> Double? {
            switch self {
            case .memory: resources?.memoryBytes.map(Double.init)
            case .cpu: resources?.cpuMilli.map { Double($0) / 1000 }
            }
        }
        let container = loaded.model.kubernetes?.containers.first
        return Amounts(request: amount(container?.requests), limit: amount(container?.limits))
    }

    func request(in loaded: LoadedModel) -> Double? { amounts(in: loaded).request }

    /// The allocatable amount of the first worker that could run a server.
    func ofWorker(in loaded: LoadedModel) -> Double? {
        if let host = loaded.model.firstHost { return self == .memory ? host.memoryBytes : host.cores }
        let name = loaded.model.kubernetes?.usableWorkers.first
        guard let node = loaded.model.kubernetes?.objects.nodes.first(where: { $0.name == name }) else { return nil }
        return self == .memory ? Double(node.allocatable.memoryBytes) : Double(node.allocatable.cpuMilli) / 1000
    }

    /// The limit, or the request if there is no limit.
    func size(in loaded: LoadedModel) -> Double? { amounts(in: loaded).limit ?? request(in: loaded) }
}

extension InputDraft {
    /// The request follows if it equals the limit today, or if it would exceed the new limit.
    mutating func setLimit(_ resource: PodResource, _ limit: Double) throws(SettingError) {
        _ = try deployment(toChange: "the \(resource.noun)")
        let old = resource.amounts(in: today)
        let request = old.request == old.limit ? limit : min(limit, old.request ?? limit)
        resources[resource] = PodResource.Amounts(request: request, limit: limit)
    }

    mutating func setRequest(_ resource: PodResource, _ request: Double) throws(SettingError) {
        _ = try deployment(toChange: "the \(resource.noun)")
        let limit = (resources[resource] ?? resource.amounts(in: today)).limit
        resources[resource] = PodResource.Amounts(request: request, limit: limit.map { max($0, request) })
    }

    mutating func setWorkerSize(_ resource: PodResource, _ amount: Double) throws(SettingError) {
        guard today.model.kubernetes == nil || today.model.evidence.workers.isKnown else {
            throw SettingError("the input has no Node objects to change")
        }
        layout.workerSizes[resource] = amount
        layout.hasNewRules = true
    }

    mutating func setHostDisk(_ bytes: Double) throws(SettingError) {
        guard today.model.kubernetes == nil else {
            throw SettingError(
                "pods keep their files on volumes", correction: ["volume=\(AmountUnit.bytes.text(bytes))"])
        }
        layout.hostDisk = bytes
    }

    mutating func finishResources() {
        for resource in PodResource.allCases {
            guard let amounts = resources[resource] else { continue }
            let request = amounts.request.map(resource.unit.manifestText)
            let limit = amounts.limit.map(resource.unit.manifestText)
            var fields: Fragment = [:]
            fields[at: ["requests", resource.rawValue]] = request.map(Fragment.string)
            fields[at: ["limits", resource.rawValue]] = limit.map(Fragment.string)
            workloads.edits.append(.container([.init("resources", fields)]))
            layout.hasNewRules = true
            let isFirstLimit = limit != nil && resource.amounts(in: today).limit == nil
            let limitText = (limit ?? "unset") + (isFirstLimit ? " (none today)" : "")
            assumptions.append("the \(resource.noun) limit is \(limitText) and the request \(request ?? "unset")")
        }
        let maxmemory = today.acceptedSizingDirectives.maxMemory
        if resources[.memory] != nil, maxmemory > 0, !overrides.contains(where: { $0.hasPrefix("maxmemory=") }) {
            assumptions.append("maxmemory stays \(AmountUnit.bytes.phrase(maxmemory))")
        }
    }
}
