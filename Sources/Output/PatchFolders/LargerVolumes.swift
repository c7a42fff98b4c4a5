import Kubernetes
import Manifests
package import ModelFile
import Planning
import SavedText
package import SystemModel

/// The part of a plan of fixes that raises the size of the servers' data volumes.
package struct LargerVolumes {
    let change: VolumeChange
    package private(set) var files = FileChange()
    /// Why no plan can do that, as a clause.
    package let obstacle: String?

    /// - Parameter bytes: a whole number of MiB.
    package init(of loaded: LoadedModel, bytes: Int) {
        var sets: [StatefulSet] = loaded.model.kubernetes?.roster.sets ?? []
        let size: String = bytes.isMultiple(of: 1 << 30) ? "\(bytes >> 30)Gi" : "\(bytes >> 20)Mi"
        for (index, workload) in loaded.editable.workloads.enumerated() {
            var templates = workload.node["spec"]?["volumeClaimTemplates"]?.elements?.map(Fragment.init) ?? []
            // The largest claim holds the data. If there is a second, small one, it only holds nodes.conf.
            let sizes: [Int] = sets[index].volumeClaimTemplates.map(\.requestBytes)
            guard let largest = sizes.max(), largest < bytes, let position = sizes.firstIndex(of: largest),
                position < templates.count
            else { continue }
            sets[index].volumeClaimTemplates[position].requestBytes = bytes
            templates[position][at: ["spec", "resources", "requests", "storage"]] = .string(size)
            files.edits.append(.only(workload.name, .workload([.init("volumeClaimTemplates", .list(templates))])))
        }
        change = VolumeChange(from: loaded, to: sets, storageOf: loaded)
        switch loaded.owner {
        case .resource: obstacle = "\(loaded.owner.displayName) owns the claims, so set the size there"
        case .chart:
            obstacle = "\(loaded.owner.displayName) owns the claims; edit your values, and run rehearse diff --patch"
        case .user where files.isEmpty || !sets.allSatisfy(\.isSteerable):
            obstacle = "it needs a StatefulSet with claim templates, and without a partition"
        case .user:
            obstacle =
                change.obstacle ?? loaded.model.kubernetes?.login.obstacle(toRunning: Proposal.Kind.handoverCommands)
        }
    }
}
