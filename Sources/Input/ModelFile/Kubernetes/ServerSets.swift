import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisText
import SavedText
import Settings

/// The StatefulSets that run the servers, with their engine and their configuration.
struct ServerSets {
    let input: ReaderInput
    let manifests: ManifestSet
    let sets: [StatefulSet]
    /// environment.yaml. If it names no engine, the image's engine is filled in.
    private(set) var file: EnvironmentFile
    /// The pod configuration of each of `sets`.
    private(set) var pods: [PodConfigurationReader] = []
    private(set) var notes: Notes
    /// The index of a StatefulSet whose pods are masters.
    private let masterSet: Int

    private var log: DiagnosticLog { input.log }

    /// Nil, with errors logged, if the manifests have no such StatefulSets.
    init?(_ decoded: DecodedManifests) {
        guard decoded.input.log.errors.isEmpty else { return nil }
        input = decoded.input
        manifests = decoded.manifests
        file = input.file
        notes = decoded.notes
        let finder = RedisSetFinder(manifests: manifests, directory: input.directory, log: input.log)
        sets = finder.statefulSets(named: file.statefulSets)
        masterSet = sets.firstIndex { SetRole.roleHint(by: $0)?.role == .master } ?? 0
        guard !sets.isEmpty, let containers = containers(of: sets),
            ModelLimits.admit(manifests.objects.nodes.count, "Nodes", at: .start(of: input.directory.manifestRoot), log)
        else { return nil }
        noteSelection(of: sets, finder)
        resolveEngine(containers[masterSet], of: sets[masterSet])
        let podCount: Int = sets.reduce(0) { $0 + $1.replicas }
        pods = zip(sets, containers).map { PodConfigurationReader(finder, $0, $1, file.engine, ofAll: podCount) }
        for index in pods.indices { pods[index].read(input.overrides) }
        var podNotes: Notes = pods[masterSet].notes
        podNotes.findings = pods.flatMap(\.notes.findings)
        notes += podNotes
        notes += ExternalControllers(choice: finder, sets: sets).notes
    }

    /// The common configuration is that of the masters.
    var conf: RedisConfReader { pods[masterSet].conf }

    /// The configuration in the masters' files. It is marked as incomplete if other StatefulSets have another one.
    var writtenConfiguration: WrittenConfiguration? {
        var common: WrittenConfiguration? = pods[masterSet].writtenConfiguration
        if pods.contains(where: { $0.writtenConfiguration?.startup != common?.startup }) { common?.isComplete = false }
        return common
    }

    func location(of set: StatefulSet) -> InputLocation {
        manifests.source("StatefulSet", set.namespace, set.name)?.node.location ?? file.location
    }

    /// An error for each StatefulSet that `--set` has resized. They are reported only if the user asks for a starter
    /// environment.yaml, whose size would contradict the manifests.
    func sizeConflicts(of roster: PodRoster) -> [Diagnostic] {
        roster.sets.compactMap { set in
            let setInManifest = manifests.objects.statefulSets.first {
                ($0.namespace, $0.name) == (set.namespace, set.name)
            }
            guard let setInManifest, setInManifest.replicas != set.replicas else { return nil }
            return Diagnostic(
                at: location(of: set), "a starter file for \(set.replicas) pods of \([set].displayName)",
                "it has \(setInManifest.replicas) replicas, and the two would contradict each other",
                instead: "write replicas: \(set.replicas) here first, or leave the size out of --set")
        }
    }

    /// The containers that run Redis; nil, with an error logged, if a StatefulSet has none.
    private func containers(of sets: [StatefulSet]) -> [Container]? {
        let containers = sets.map(RedisSetFinder.container)
        for (set, container) in zip(sets, containers) where container == nil {
            log.error(
                at: location(of: set), "\([set].displayName) has no container", "nothing runs in its pods",
                instead: "write its template's containers")
        }
        return containers.contains(nil) ? nil : containers.compactMap(\.self)
    }

    private mutating func noteSelection(of sets: [StatefulSet], _ finder: RedisSetFinder) {
        guard file.statefulSets.isEmpty else { return warnOfPartialCluster(sets, finder) }
        if manifests.objects.statefulSets.count > 1 { noteAutomaticSelection(sets, finder) }
    }

    private mutating func noteAutomaticSelection(_ sets: [StatefulSet], _ finder: RedisSetFinder) {
        guard sets.count > 1 else {
            notes.assume(
                sets.reference,
                "assumed to run Redis; to choose another, add --set environment.redis.statefulSet=NAME")
            return
        }
        notes.assume(
            sets.reference,
            "they run one cluster: \(finder.family(of: sets[0])?.tie ?? ""); redis: {statefulSet: NAME}, or a list, in "
                + "environment.yaml selects different ones"
        )
    }

    /// Warns if only part of a cluster is selected: masters would lack replicas, or replicas would count as masters.
    private mutating func warnOfPartialCluster(_ sets: [StatefulSet], _ finder: RedisSetFinder) {
        guard let family = finder.family(of: sets[0]), !family.sets.allSatisfy(sets.contains) else { return }
        let names = family.sets.map(\.name).joined(separator: ", ")
        notes.warn(
            at: file.statefulSets[0].location, "only some of the \(family.sets.displayName)",
            "they look like one cluster: \(family.tie)",
            instead: "write statefulSet: [\(names)], or leave it out")
    }

    /// Takes the engine from the container's image, unless environment.yaml names one and the image is not changing.
    private mutating func resolveEngine(_ container: Container, of set: StatefulSet) {
        guard !file.engineIsGiven || EngineChoice.isChanging(container, of: set, in: manifests) else { return }
        file.engine = EngineChoice(of: container, in: manifests, otherwise: file.engine, log, &notes).engine
    }
}
