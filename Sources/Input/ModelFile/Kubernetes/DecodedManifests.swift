import InputFields
import Manifests
import ModelSources
import PodAnalysis
import SavedText
import Settings
import SystemModel

/// The first stage of `KubernetesModelReader`: the manifests as typed objects. Missing namespaces are filled in, and a
/// workload that the files lack is inferred from its pods.
struct DecodedManifests {
    let input: ReaderInput
    private(set) var manifests: ManifestSet
    private(set) var notes = Notes()

    private var file: EnvironmentFile { input.file }
    private var log: DiagnosticLog { input.log }

    init(_ input: ReaderInput) {
        self.input = input
        manifests = ManifestSet(notes: ManifestNotes(log: input.log))
        manifests.add(all: input.directory.manifests, edits: input.directory.edits)
        refuseProcessSettings()
        // An unreadable field now has its default, which would cause misleading errors.
        if log.errors.isEmpty { resolveObjects() }
    }

    /// Determines the manifests' namespace and the workloads of the server pods.
    private mutating func resolveObjects() {
        if let namespace = manifests.findNamespace() {
            notes.assume("namespaces", "objects without a namespace are assumed to be in \(namespace), like their pods")
        }
        for owner in manifests.adoptServerWorkloads(named: file.statefulSets.map(\.name)) {
            notes.assume(
                "pods", "\(owner), which creates them, is not among the manifests: it is inferred from the pods")
        }
    }

    private func refuseProcessSettings() {
        let why = "the manifests say where the pods run"
        if let host = file.hosts.first {
            log.error(at: host.location, "hosts in a model with manifests", why, instead: "delete the hosts")
        }
        if let count = file.zones ?? file.racksPerZone {
            log.error(
                at: count.location, "zones or racks for a model with manifests",
                "the scheduler places the pods, and their zones and racks are those of the nodes",
                instead: "label the Nodes in kubernetes/ with topology.kubernetes.io/zone, or write --set zones=3")
        }
        if let addresses = file.addresses {
            log.error(
                at: addresses.location, "cluster.addresses in a model with manifests", why, instead: "leave it out")
        }
        if let storage = file.storage {
            log.error(
                at: storage.location, "storage in a model with manifests", "the manifests define the volumes",
                instead: "to try other volumes, write --set storage=\(storage.value.rawValue) in its place")
        }
        if let directive = file.directives.first {
            log.error(
                at: directive.location, "redisConf in a model with manifests", "the ConfigMap holds the configuration",
                instead: "write \(directive.name) there, or use --set \(directive.name)=\(directive.value)")
        }
    }
}
