import InputFields
import Kubernetes
import Manifests
import PodAnalysis
import RedisCluster
import RedisText
import Settings
import SystemModel

/// Describes for the user how a model's files were interpreted. Each `ModelStatement` is one line, with a subject and a
/// text. `lines`, `defaults` and `guesses` supply `understood`, `assumed` and `guessed` of `LoadedModel`.
enum ModelInterpretation {
    static func lines(of model: SystemModel, conf: RedisConfReader) -> [ModelStatement] {
        var lines: [ModelStatement] = []
        switch model.deployment {
        case .processes(let deployment): lines += processes(deployment, model.shape)
        case .kubernetes(let deployment): lines += kubernetes(deployment)
        }
        let shape = model.shape
        lines.append(
            ModelStatement(
                "cluster",
                "\(shape.displayName), \(model.engineName)"
            ))
        lines += slotsAndEpochs(model)
        return lines + directives(conf, model.engine) + sizingDirectives(conf)
    }

    private static func sizingDirectives(_ conf: RedisConfReader) -> [ModelStatement] {
        let names = withoutDuplicates(conf.others.map(\.name).filter(SizingDirectiveReader.follows))
        guard !names.isEmpty else { return [] }
        return [ModelStatement("redis.conf", "used only with a workload: \(names.joined(separator: ", "))")]
    }

    /// Keeps the first occurrence of each text.
    private static func withoutDuplicates(_ texts: [String]) -> [String] {
        var seen = Set<String>()
        return texts.filter { seen.insert($0).inserted }
    }

    /// One line for each source of configuration, with the directives that no later source overrides.
    private static func directives(_ conf: RedisConfReader, _ engine: Engine) -> [ModelStatement] {
        let origins = conf.given.map(\.origin)
        guard !origins.isEmpty else {
            return [ModelStatement("redis.conf", "nothing is set: the defaults of \(engine.server)")]
        }
        return withoutDuplicates(origins).map { origin in
            let set = conf.given.filter { $0.origin == origin }.map { "\($0.name) \($0.value)" }
            let text = set.joined(separator: ", ")
            return ModelStatement("redis.conf", origin == "redis.conf" ? text : "\(origin): \(text)")
        }
    }

    /// The slots and epochs of an existing cluster; empty if the input does not give them.
    private static func slotsAndEpochs(_ model: SystemModel) -> [ModelStatement] {
        let initialState = model.initialState
        guard initialState != InitialClusterState() else { return [] }
        let layout = initialState.layout(model.shape)
        let masters = (0..<model.shape.masters).map { master in
            let slots = initialState.part(ofMaster: master).map { layout.parts[$0] }
            let range = slots.map(initialState.slotText) ?? "none"
            return "\(range) in epoch \(initialState.configEpoch(ofMaster: master))"
        }
        let epoch = initialState.currentEpoch(model.shape)
        return [
            ModelStatement(
                "cluster/created", "masters have \(masters.joined(separator: ", ")); current epoch \(epoch)")
        ]
    }

    private static func processes(_ deployment: ProcessDeployment, _ shape: ClusterShape) -> [ModelStatement] {
        let storage = deployment.storage == .nfs ? "files on NFS" : "files on a local disk"
        let hosts = deployment.hosts.enumerated().map { index, host in
            let indices = deployment.placement.indices.filter { deployment.placement[$0] == index }
            return ModelStatement(
                "host/\(host)", "processes \(indices.map(String.init).joined(separator: ", ")); \(storage)")
        }
        guard !deployment.domains.isEmpty else { return hosts }
        let domains = HostTopology.lines(of: deployment, shape)
        guard deployment.hosts.count == shape.nodes else { return domains + hosts }
        return domains + [ModelStatement("hosts", "one for each server; \(storage)")]
    }

    private static func kubernetes(_ deployment: KubernetesDeployment) -> [ModelStatement] {
        let objects = deployment.objects
        var lines = [
            ModelStatement(
                "kubernetes", "the rules of \(deployment.version == .v117 ? "v1.17" : "the current release")")
        ]
        let assumedNodes = objects.nodes.filter(\.isAssumed)
        if !assumedNodes.isEmpty {
            let namesWithZones = assumedNodes.map { node in node.name + (node.zone.map { " (\($0))" } ?? "") }
            lines.append(
                ModelStatement("nodes", "\(namesWithZones.joined(separator: ", ")); no Node object describes them"))
        }
        for node in objects.nodes where !node.isAssumed {
            var notes = node.taints.map { "\($0.key):\($0.effect.rawValue)" }
            if node.unschedulable { notes.append("cordoned") }
            if !node.ready { notes.append("not ready") }
            let remarks = notes.isEmpty ? "" : "; " + notes.joined(separator: ", ")
            let memoryMiB = node.allocatable.memoryBytes >> 20
            let devices = node.allocatable.others.entries.filter { $0.key != ResourceAmounts.ephemeralStorage }
                .map { ", \($0.value) \($0.key)" }.joined()
            lines.append(
                ModelStatement(
                    "node/\(node.name)", "\(node.allocatable.cpuMilli)m cpu, \(memoryMiB) MiB\(devices)\(remarks)"))
        }
        lines += sets(of: deployment)
        if !objects.persistentVolumes.isEmpty {
            let usable = objects.persistentVolumes.filter { !$0.isReleased }
            let nfsServers = withoutDuplicates(usable.compactMap { $0.nfs?.server })
            let nfsSuffix = nfsServers.isEmpty ? "" : ", NFS server \(nfsServers.joined(separator: ", "))"
            lines.append(ModelStatement("volumes", "\(objects.persistentVolumes.count) PersistentVolumes\(nfsSuffix)"))
        }
        for service in objects.services {
            let nodePorts = service.ports.compactMap(\.nodePort).map { " \($0)" }.joined()
            let kind = service.isHeadless ? "headless" : service.kind.rawValue + nodePorts
            lines.append(ModelStatement("service/\(service.name)", kind))
        }
        let placedPodCount = objects.pods.filter { $0.nodeName != nil }.count
        if placedPodCount > 0 { lines.append(ModelStatement("pods", "\(placedPodCount) already placed")) }
        return lines
    }

    private static func sets(of deployment: KubernetesDeployment) -> [ModelStatement] {
        let roster = deployment.roster
        var lines: [ModelStatement] = []
        // Consecutive single-server workloads with the same description share one line.
        var groups: [(sets: [StatefulSet], text: String)] = []
        for set in roster.sets {
            let policy = set.controller == .deployment ? "recreated at once" : set.podManagementPolicy.rawValue
            let text =
                "\(policy), grace period \(set.template.spec.terminationGraceSeconds) s, data "
                + "\(deployment.dataOnNFS ? "" : "not ")on NFS"
            if set.isOneServer, let last = groups.last, last.text == text, last.sets[0].isOneServer {
                groups[groups.count - 1].sets.append(set)
            } else {
                groups.append(([set], text))
            }
        }
        for (sets, text) in groups {
            let first = sets[0]
            let last = sets[sets.count - 1]
            let pods = "\(first.replicas) pod\(first.replicas == 1 ? "" : "s")"
            switch sets.count {
            case 1: lines.append(ModelStatement(sets.reference, "\(pods), \(text)"))
            case 2: lines.append(ModelStatement(sets.reference, "\(pods) each, \(text)"))
            default:
                let range = "\(first.name) to \(last.name)"
                lines.append(ModelStatement("\(sets.count) \(sets.kind)", "\(range), \(pods) each, \(text)"))
            }
        }
        if roster.sets.count > 1 {
            let names = roster.names.enumerated().map { "\($0.offset) \($0.element)" }
            lines.append(ModelStatement("cluster/pods", "by number: \(names.joined(separator: ", "))"))
        }
        // One line per StatefulSet if they differ.
        let isSameInAllSets = deployment.stops.allSatisfy { $0 == deployment.stops[0] }
        let subjects = isSameInAllSets ? ["a pod"] : roster.sets.map { "a pod of \($0.name)" }
        for (pod, stop) in zip(subjects, deployment.stops) {
            var steps = stop.hook.map(\.displayName)
            if !stop.signalReachesServer { steps.append("waits for SIGKILL") }
            if let sidecar = stop.lingeringSidecar { steps.append("waits until \(sidecar) is killed") }
            if !steps.isEmpty { lines.append(ModelStatement("stopping \(pod)", steps.joined(separator: ", then "))) }
        }
        return lines + probes(of: deployment)
    }

    private static func probes(of deployment: KubernetesDeployment) -> [ModelStatement] {
        let kinds = [("startup", \Container.startupProbe), ("liveness", \Container.livenessProbe)]
        return kinds.flatMap { name, probe in
            let probesBySet = deployment.containers.map { $0[keyPath: probe] }
            let isSameInAllSets = probesBySet.allSatisfy { $0 == probesBySet[0] }
            let suffixes = isSameInAllSets ? [""] : deployment.roster.sets.map { " of \($0.name)" }
            return zip(suffixes, probesBySet).compactMap { suffix, probe in
                probe.map { ModelStatement("\(name) probe\(suffix)", $0.displayName) }
            }
        }
    }

    /// Settings that the environment leaves at their defaults, of the sections that matter to the model.
    static func defaults(of model: SystemModel) -> [ModelStatement] {
        model.environment.provenance
            .filter { $0.source == Environment.Provenance.defaultSource && SettingPath.isRelevant($0.path, model) }
            .map { ModelStatement($0.path, $0.value) }
    }

    static func guesses(of model: SystemModel) -> [ModelStatement] {
        model.environment.provenance.filter { $0.isGuess && SettingPath.isRelevant($0.path, model) }
            .map { ModelStatement($0.path, "\($0.value) (\($0.source))") }
    }
}
