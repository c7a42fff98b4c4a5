import Capacity
import Kubernetes
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// The reasons why no plan can change a StatefulSet's immutable fields or its volumes, as clauses.
extension MergeStudy {
    var obstacleToRecreation: String? {
        for set in today.model.kubernetes?.roster.sets ?? [] {
            let changed = recreated[set.name] ?? []
            if changed.contains("serviceName") {
                return "another serviceName changes the DNS name of every pod, which servers and clients may use"
            }
            let selector = after.editable.workloads.first { $0.name == set.name }?.node["spec"]?["selector"]
            if changed.contains("selector"), let selector, !LabelSelector(selector).matches(set.template.labels) {
                return "the new selector does not match the running pods; add the labels in an earlier change"
            }
        }
        return nil
    }

    var obstacleToVolumes: String? {
        let volumes = builder.volumes
        let replaces = !volumes.replacedWorkloads.isEmpty
        let separatesDataFromNodesConf = change.files.contains { old, new in
            old.datasetLocation != nil && new.findsDataset(of: old) && !new.findsIdentity(of: old)
        }
        if !replaces, separatesDataFromNodesConf {
            return
                "a server that finds its data without its nodes.conf claims the slots of its keys; move both or neither"
        }
        guard volumes.obstacle == nil, replaces || volumes.addsClaims else { return volumes.obstacle }
        if change.changesSize || builder.changesVersion {
            return "new volumes need a change of their own, without another version or number of pods"
        }
        // NFS enforces no size, so the files may not fit even if the size stays.
        guard let workload = after.model.workload, workload.isSizeKnown,
            let model = CapacityModel(after.model, placesPods: false)
        else {
            guard volumes.shrinks else { return nil }
            return "the input does not show whether the data fits on a smaller volume; add --set demand.keys=N"
        }
        let isFull = model.limits(workload.demand, .storage).contains { $0.name == .volume && $0.isViolated }
        return isFull
            ? "the servers' files don't fit on the new volumes; rehearse capacity shows the size they need" : nil
    }
}
