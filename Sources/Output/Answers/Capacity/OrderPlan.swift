import Alternatives
import Capacity
import Kubernetes
import ModelFile
import Patching
import Requests
import Results
import Rollouts
import Runbook
import SafeChanges
import SavedText
import Sizing
import SystemModel
import Wording

/// The plan of `capacity --patch` for an order with more shards or workers. It is that of `what-if --patch`, after a
/// wait for the new hardware.
struct OrderPlan {
    private let option: SizeOption
    private let today: CapacityModel
    private let options: StudyOptions

    /// Nil if the order keeps today's shards and workers, or is not for Kubernetes.
    init?(_ option: SizeOption, today: CapacityModel, _ options: StudyOptions) {
        let sizes: Sizes = option.change.sizes
        guard !today.site.isBare, option.isReadBack, sizes[.shards] != nil || sizes[.workers] != nil else { return nil }
        self.option = option
        self.today = today
        self.options = options
    }

    /// Writes the whole folder or nothing, and returns the lines that describe it.
    ///
    /// - Throws: `NoSafeWay` if one plan can't make the change.
    func write(to path: String) throws -> [String] {
        var change: SizeChange = option.change
        guard !SizedResource.ofWorker.contains(where: { change.sizes[$0] != nil }) else {
            throw NoSafeWay("it needs larger workers; replace them first, and then run this command again")
        }
        try refuseHarm()
        // No size may fall before the slots have moved.
        let current: Sizes = today.sizes
        change.sizes = change.sizes.filter { $0 == .replicaBuffer || ($0 != .workers && $1 > current[$0, default: 0]) }
        let loaded: LoadedModel = try options.input.read()
        let hardware = OrderedHardware(for: option, today: today)
        let folder: ChangeFolder
        do {
            let settings: [Setting] = try change.words(for: today).map { word in
                let parts: [String] = word.split(separator: "=", maxSplits: 1).map(String.init)
                return try Setting(SettingName.meanings(of: parts[0], value: parts[1])[0], parts[1], for: loaded)
            }
            let draft = try InputDraft(settings, for: loaded)
            if let reason = draft.unwritable { throw NoSafeWay(reason) }
            folder = try WhatIfFolder.changeFolder(of: draft, vouched: [:], hardware: hardware, options)
        } catch let error as SettingError {
            throw NoSafeWay(error.reason)
        } catch let refusal as EditedObjects.Refusal {
            throw NoSafeWay(refusal.reason)
        } catch let error as ModelError {
            throw NoSafeWay("the edited manifests contradict the other files: \(error.diagnostics[0])")
        }
        return hardware.tasks.map { "First, \($0)." } + [folder.cost.summary, try folder.write(to: path)]
    }

    private func refuseHarm() throws {
        if option.regressions.contains(where: { $0.effect == .stopsRecovering }) {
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
struct OrderedHardware {
    /// The user's work, in the imperative.
    private(set) var tasks: [String] = []
    /// The steps before the manifests change.
    private(set) var steps: [RolloutStep] = []
    private var workers: [KubernetesNode] = []
    private var volumes: [PersistentVolume] = []

    fileprivate init(for option: SizeOption, today: CapacityModel) {
        guard let old = today.model.kubernetes, let new = option.model.model.kubernetes else { return }
        workers = new.objects.nodes.filter { node in !old.objects.nodes.contains { $0.name == node.name } }
        if !workers.isEmpty {
            let zones: [String] = Dictionary(grouping: workers.compactMap(\.zone), by: \.self).sorted {
                $0.key < $1.key
            }.map { "\($1.count) in \($0)" }
            let text: String =
                "add \(Phrase.count(workers.count, "worker")) like today's"
                + (zones.isEmpty ? "" : " (\(Phrase.list(zones)))")
            tasks.append(text)
            steps.append(.awaitWorkers(order: WorkerOrder(count: new.usableWorkers.count, text: text)))
        }
        addVolumes(of: new, besides: old)
        // Today's servers serve the full resyncs of the rollout, so they need the larger buffer first.
        for (name, value) in SizeChange.directives(
            of: option.change.sizes.filter { $0.key == .replicaBuffer }, for: today)
        {
            steps += old.roster.names.map { .configure(server: $0, directive: name, value: value, needsResize: false) }
        }
    }

    private mutating func addVolumes(of new: KubernetesDeployment, besides old: KubernetesDeployment) {
        let claims: [String] = new.roster.seats.indices.flatMap(new.claimNames)
        let added: [PersistentVolume] = new.objects.persistentVolumes.filter { volume in
            !old.objects.persistentVolumes.contains { $0.name == volume.name }
        }
        guard !new.makesVolumes, let example = added.last else { return }
        let usable: Int = old.objects.persistentVolumes.count { volume in
            guard let claim = volume.claim else {
                return volume.storageClass == example.storageClass
                    && volume.capacityBytes >= new.roster.sets[0].volumeClaimTemplates.first?.requestBytes ?? 0
            }
            return claim.namespace == new.roster.namespace && claims.contains(claim.name)
        }
        volumes = added.suffix(max(0, claims.count - usable))
        guard !volumes.isEmpty else { return }
        let storageClass: String = example.storageClass.isEmpty ? "" : " in the StorageClass \(example.storageClass)"
        let text: String =
            "create \(Phrase.count(volumes.count, "empty PersistentVolume")) of "
            + "\(KubernetesUnits.bytes(Double(example.capacityBytes)))\(storageClass) for the new pods"
        tasks.append(text)
        steps.append(.manual(text: text, details: []))
    }

    func added(to original: SystemModel) -> SystemModel {
        var model: SystemModel = original
        guard var deployment = model.kubernetes else { return model }
        let known = Set<String>(deployment.objects.nodes.map(\.name))
        deployment.objects.nodes += workers.filter { !known.contains($0.name) }
        deployment.objects.persistentVolumes += volumes
        model.deployment = .kubernetes(deployment)
        return model
    }
}
