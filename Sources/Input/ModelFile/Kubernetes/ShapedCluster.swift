import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisText
import SavedText
import Settings
import SystemModel

/// The servers' pods and their roles. It is a class because every later stage keeps it.
final class ShapedCluster {
    let serverSets: ServerSets
    /// The environment, without a `--set` of the size that the cluster already has.
    let file: EnvironmentFile
    let roster: PodRoster
    let shape: ClusterShape
    /// The source of the roles.
    let roles: RoleKnowledge
    /// CLUSTER NODES, if it lists these pods.
    let listed: ListedPods?
    /// The commands that created the cluster, if they are known.
    let creation: ClusterCreation?
    /// The addresses of each pod, by name.
    let podAddresses: [String: [String]]
    /// The servers look for each other at addresses that their pods no longer have.
    let staleAddresses: StaleAddresses?
    let notes: Notes

    /// Nil, with errors logged, if the pods don't make a Redis Cluster.
    init?(_ serverSets: ServerSets) {
        let log: DiagnosticLog = serverSets.input.log
        self.serverSets = serverSets
        podAddresses = serverSets.manifests.podAddresses(in: serverSets.sets[0].namespace)
        file = serverSets.fileWithoutRedundantResize(podAddresses)
        var notes: Notes = serverSets.notes
        var reader: ShapeReader = serverSets.shapeReader(file, podAddresses, log)
        guard let cluster = reader.read(serverSets.sets, &notes), log.errors.isEmpty else { return nil }
        roster = cluster.roster
        shape = cluster.shape
        roles = reader.roles
        listed = file.isResized ? nil : reader.listed
        creation = reader.creation
        staleAddresses = reader.staleAddresses
        self.notes = notes
    }
}

extension ServerSets {
    fileprivate func shapeReader(
        _ file: EnvironmentFile, _ addresses: [String: [String]], _ log: DiagnosticLog
    ) -> ShapeReader {
        ShapeReader(
            file, input.directory, pods: manifests.podsWithRoles, addresses: addresses,
            location: location(of: sets[0]), log: log)
    }

    /// A `--set` that gives the cluster's current size changes nothing, so CLUSTER NODES still applies.
    fileprivate func fileWithoutRedundantResize(_ addresses: [String: [String]]) -> EnvironmentFile {
        guard file.isResized, input.directory.listing != nil else { return file }
        var withoutSize: EnvironmentFile = file
        withoutSize.masters = nil
        withoutSize.replicasPerMaster = nil
        var unused = Notes()
        var reader: ShapeReader = shapeReader(withoutSize, addresses, DiagnosticLog())
        guard let cluster = reader.read(sets, &unused), reader.listed != nil, file.hasSize(of: cluster.shape) else {
            return file
        }
        return withoutSize
    }
}

/// A stage that follows `ShapedCluster`, with short names for the facts that are settled by then.
protocol ClusterStage {
    var cluster: ShapedCluster { get }
}

extension ClusterStage {
    var directory: ModelDirectory { cluster.serverSets.input.directory }
    var log: DiagnosticLog { cluster.serverSets.input.log }
    var file: EnvironmentFile { cluster.file }
    var manifests: ManifestSet { cluster.serverSets.manifests }
    /// The configuration of each StatefulSet of the roster.
    var pods: [PodConfigurationReader] { cluster.serverSets.pods }
    var conf: RedisConfReader { cluster.serverSets.conf }
    var hasStaleAddresses: Bool { cluster.staleAddresses != nil }

    /// The release that the model names, or else the one that the workers report.
    var release: KubernetesRelease? {
        file.kubernetesVersion == nil
            ? KubernetesVersion.release(of: manifests.objects.nodes) : file.kubernetesRelease
    }

    func location(of set: StatefulSet) -> InputLocation { cluster.serverSets.location(of: set) }
}
