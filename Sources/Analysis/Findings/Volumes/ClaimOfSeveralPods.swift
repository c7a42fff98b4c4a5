import InputFields
import Kubernetes
import SystemModel

extension ClusterVolumes {
    /// Pods of any owner that use the same claim. A claim that only the sets' own templates name is left to
    /// `SharedDirectories`.
    var claimOfSeveralPods: [Finding] {
        let templateClaims = sets.flatMap(\.template.spec.claimNames)
        let pods = objects.pods.filter { !$0.isFinished }
        return objects.persistentVolumeClaims.compactMap { claim in
            let users = pods.filter { $0.namespace == claim.namespace && $0.spec.claimNames.contains(claim.name) }
            guard users.count > 1, users.contains(where: deployment.roster.owns) else { return nil }
            if templateClaims.contains(claim.name), users.allSatisfy(deployment.roster.owns) { return nil }
            let names = users.prefix(3).map(\.name).joined(separator: ", ")
            return Finding(
                .claimOfSeveralPods, .problem, "persistentvolumeclaim/\(claim.name)",
                "\(users.count) pods use this one claim (\(names)): two servers in one directory damage each other's "
                    + "files",
                advice: "give each pod its own claim")
        }
    }
}
