import Kubernetes
import Manifests
import SavedText
package import SystemModel

/// Collects what another pod must copy from a server's pod to log in: references to Secrets and ConfigMaps.
package struct ClientSpecReader {
    package private(set) var spec = ServerLogin.ClientSpec()
    private let pod: YAMLNode?
    private let container: YAMLNode?

    package init(_ pods: PodConfigurationReader, _ access: LoginReader) {
        pod =
            pods.finder.manifests.source("StatefulSet", pods.set.namespace, pods.set.name)?
            .node["spec"]?["template"]?["spec"]
        container = pod?["containers"]?.elements?.first { $0["name"]?.text == pods.container.name }
        spec.imagePullSecrets = (pod?["imagePullSecrets"]?.elements ?? []).map(Fragment.init)
        switch access.login.password {
        case .variable(let name): spec.lacksPassword = !copyVariable(name)
        case .configuration(let path), .file(let path), .rule(let path):
            spec.lacksPassword = !copyMount(over: path, pods.container)
        case nil: spec.lacksPassword = !copyVariable("REDISCLI_AUTH") && access.asksForPassword
        }
        for path in access.login.tlsOptions where path.hasPrefix("/") && !copyMount(over: path, pods.container) {
            spec.lacksCertificates = true
        }
    }

    /// Passes the server's variable `name` to the client as REDISCLI_AUTH; false if that is not possible. A literal
    /// value is never copied, because results print these entries.
    private mutating func copyVariable(_ name: String) -> Bool {
        if let entry = container?["env"]?.elements?.last(where: { $0["name"]?.text == name }) {
            guard let source = entry["valueFrom"] else { return false }
            spec.env = [["name": "REDISCLI_AUTH", "valueFrom": Fragment(source)]]
            return true
        }
        guard name != "REDISCLI_AUTH", let sources = container?["envFrom"]?.elements else { return false }
        spec.envFrom = sources.map(Fragment.init)
        spec.env = [["name": "REDISCLI_AUTH", "value": .string("$(\(name))")]]
        return true
    }

    /// Copies the mount and the volume that provide a file; false unless they come from a Secret or a ConfigMap.
    private mutating func copyMount(over path: String, _ server: Container) -> Bool {
        guard let mount = RedisSetFinder.innermostMount(over: PodManifest.path(path), in: server),
            let volume = pod?["volumes"]?.elements?.first(where: { $0["name"]?.text == mount.volume }),
            !MountedMap.allWithSecrets(of: volume).isEmpty,
            let entry = container?["volumeMounts"]?.elements?.first(where: {
                $0["mountPath"]?.text.map(PodManifest.path) == mount.path
            })
        else { return false }
        if !spec.volumes.contains(Fragment(volume)) { spec.volumes.append(Fragment(volume)) }
        if !spec.volumeMounts.contains(Fragment(entry)) { spec.volumeMounts.append(Fragment(entry)) }
        return true
    }
}
