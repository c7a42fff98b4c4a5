import Capacity
import ModelFile
import PatchFolders
import Planning
import Results
import Rollouts
import Sizing

extension Resizing {
    /// The proposal with the larger volumes if that is possible, and what the plan leaves to the user.
    func proposal(for loaded: LoadedModel, wait: RolloutStep?) -> (proposal: Proposal, omission: String?) {
        guard let size = sizes[.volume] else { return (proposal(volumeStep: nil, wait: wait), manualParts) }
        let bytes = Int((size / 0x1p20).rounded(.up)) << 20  // Rounded up to whole MiB.
        let volumes = LargerVolumes(of: loaded, bytes: bytes)
        if let obstacle = volumes.obstacle {
            return (
                proposal(volumeStep: "enlarge each server's volume to \(KubernetesUnits.bytes(size))", wait: wait),
                "The plan can't enlarge the volumes: \(obstacle)." + (manualParts.map { " \($0)" } ?? "")
            )
        }
        var withVolumes: Proposal = proposal(volumeStep: nil, wait: wait)
        withVolumes.filesAfterSteps = volumes.files
        withVolumes.volumeBytes = bytes
        return (withVolumes, manualParts)
    }
}
