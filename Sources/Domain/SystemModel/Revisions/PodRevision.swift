package import Kubernetes
package import RedisCluster

/// Everything that a pod keeps from the template that it was created from, until it is replaced.
package struct PodRevision: Sendable, Equatable {
    package var engine: Engine
    package var conf: RedisConf
    package var formatOptions: DataFormat.Options
    package var container: Container
    package var stop: ContainerStop
    package var files: ServerFiles
    package var graceSeconds: Int
    package var hasRejoinHook: Bool

    /// The revision of a set's current template.
    package init(ofSet set: Int, in deployment: KubernetesDeployment, of model: SystemModel) {
        engine = model.engine
        conf = model.conf
        formatOptions = model.formatOptions
        container = deployment.containers[set]
        stop = deployment.stops[set]
        files = deployment.files[set]
        graceSeconds = Int(deployment.roster.sets[set].template.spec.terminationGraceSeconds)
        hasRejoinHook = deployment.hasRejoinHook
    }

    package var dataFormat: DataFormat { DataFormat(engine.version, conf: conf, options: formatOptions) }
}

extension SystemModel {
    /// Nil if the server's pod has the current template.
    package func outdatedRevision(of server: Int) -> PodRevision? {
        outdatedPods.isEmpty ? nil : outdatedPods[name(ofProcess: server)]
    }

    /// The revisions that the pods of another version of this cluster run today, by name. A pod that does not exist
    /// yet would get its set's template.
    package func revisions(forPodsOf roster: PodRoster) -> [String: PodRevision] {
        guard let deployment = kubernetes else { return [:] }
        var revisions: [String: PodRevision] = [:]
        for (pod, name) in roster.names.enumerated() {
            let setName = roster.set(of: pod).name
            guard let set = deployment.roster.sets.firstIndex(where: { $0.name == setName }) else { continue }
            var revision = outdatedPods[name] ?? PodRevision(ofSet: set, in: deployment, of: self)
            if let server = deployment.roster.number(ofPod: name) { revision.conf = conf(of: server) }
            revisions[name] = revision
        }
        return revisions
    }

    /// Every pod gets the current template, and no partition holds back the next rollout.
    package mutating func finishRollout() {
        guard var pods = kubernetes else { return }
        pods.changeRoster { roster in
            roster.changeSets { set in
                if case .rollingUpdate = set.updateStrategy { set.updateStrategy = .rollingUpdate(partition: 0) }
            }
        }
        deployment = .kubernetes(pods)
        outdatedPods = [:]
    }
}
