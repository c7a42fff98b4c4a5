import Kubernetes
import Manifests
import PodAnalysis
package import RedisCluster
import RedisText
package import SavedText
package import SystemModel

/// The parts of a model that only sizing needs.
extension LoadedModel {
    package func sizingDirectives() throws(ModelError) -> SizingDirectives {
        let log = DiagnosticLog()
        let directives = SizingDirectiveReader.read(otherDirectives, log)
        try log.throwIfFailed()
        return directives
    }

    /// The sizing directives that redis-server accepts. The others are an error in sizing and ignored elsewhere.
    package var acceptedSizingDirectives: SizingDirectives {
        SizingDirectiveReader.read(otherDirectives, DiagnosticLog())
    }

    /// The size in bytes of the volume that holds each pod's files, based on the smallest claim of all StatefulSets. If
    /// the smallest volume that can serve the claim is larger, its size is used. Nil if pods have no volume of a stated
    /// size.
    package var dataVolumeBytes: Int? {
        guard case .kubernetes(let deployment) = model.deployment else { return nil }
        return deployment.roster.sets.compactMap { set in
            let data = DataVolume(of: set, in: deployment, model.conf)
            guard let template = data.template else { return nil }
            let capacities = deployment.objects.persistentVolumes.filter { volume in
                !volume.isReleased && volume.capacityBytes >= template.requestBytes
                    && volume.storageClass == (template.storageClass ?? "")
                    && template.accessModes.allSatisfy(volume.accessModes.contains)
            }
            return max(template.requestBytes, capacities.map(\.capacityBytes).min() ?? 0)
        }.min()
    }

    /// The value of a directive that the servers run with; nil if it is neither simulated nor set.
    package func value(of directive: RedisDirective) -> String? {
        if directive.isSimulated { return directive.text(model.conf) }
        let given = otherDirectives.last { RedisDirective.named($0.name)?.name == directive.name }
        return given?.arguments.joined(separator: " ")
    }

    /// The same files with another workload. Call it before the times are derived.
    package func replacingDemand(by demand: Demand) -> LoadedModel {
        var loaded = self
        loaded.demand = demand
        loaded.workloadReplies = nil
        return loaded
    }

    /// The location to report if the workload is missing.
    package var demandLocation: InputLocation { isDirectory ? .start(of: "\(directoryPath)/demand.yaml") : location }
}
