import RedisCluster
import SystemModel

/// A cluster's shape, server configuration and storage, regardless of where it runs.
struct ConfiguredCluster {
    let model: SystemModel
    /// Names of the directives that are set explicitly; the others have their defaults.
    let given: [String]

    var conf: RedisConf { model.conf }
    var shape: ClusterShape { model.shape }

    var isOnNFS: Bool {
        switch model.deployment {
        case .processes(let deployment): deployment.storage == .nfs
        case .kubernetes(let deployment): deployment.dataOnNFS
        }
    }

    var mastersWithoutReplicas: Int { model.initialState.masters(shape).count { !shape.hasReplicas($0) } }

    /// " (the default)" if the directive is not set, else empty.
    func origin(_ directive: String) -> String { given.contains(directive) ? "" : " (the default)" }
}
