import InputFields
import Manifests
import SavedText
import SystemModel

/// Joins manifests and environment into a model whose servers are pods of StatefulSets.
///
/// Each stage is made from the one before, and can't be changed afterwards. Its notes include all earlier ones.
enum KubernetesModelReader {
    /// Nil, with errors logged, if the files don't describe a Redis Cluster.
    static func read(_ input: ReaderInput, readsRevisions: Bool = true) -> LoadedModel? {
        let decoded = DecodedManifests(input)
        guard let sets = ServerSets(decoded), let cluster = ShapedCluster(sets) else {
            // A typo may be the cause of the errors.
            decoded.manifests.remarks.warnings.forEach(input.log.add)
            return nil
        }
        let objects = CompletedObjects(cluster)
        let unplaced = UnplacedPods(objects)
        let placed = PlacedPods(unplaced)
        let pods = AccountedPods(placed)
        let editable = EditableObjects(input.directory, decoded.manifests, pods.deployment)
        let outdated = OutdatedPods(input.directory, pods.deployment.roster, among: editable.listed)
        let facts = ServerFactsReader(pods.draft(setsInRollout: outdated.sets))
        let account = InputAccount(facts)
        input.directory.refuseUnrendered(beside: editable, input.log)
        let arranged = ArrangedModel(
            account, of: pods, outdated: readsRevisions ? outdated : nil, in: editable.namespace)
        return LoadedModel(
            arranged, directory: input.directory, conf: sets.conf, writtenConfiguration: sets.writtenConfiguration,
            sizeConflicts: sets.sizeConflicts(of: pods.deployment.roster), editable: editable)
    }
}
