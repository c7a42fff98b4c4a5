/// A node's container runtime, the main factor in container start time.
package enum ContainerRuntime: Sendable, Equatable {
    /// containerd, CRI-O and any other runtime that the kubelet calls directly.
    case cri
    /// Docker from 17.03 on, behind the dockershim or cri-dockerd.
    case docker
    /// Docker 1.x, as shipped by distributions at the time.
    case docker1

    /// - Parameter version: as nodes report it: `containerd://1.6.20`, `docker://1.13.1`; nil if it names none.
    package init?(_ version: String) {
        let parts = version.split(separator: ":", maxSplits: 1).map(String.init)
        guard parts.count == 2, parts[1].hasPrefix("//") else { return nil }
        guard parts[0] == "docker" else {
            self = .cri
            return
        }
        self = parts[1].dropFirst(2).prefix { $0 != "." } == "1" ? .docker1 : .docker
    }

    /// The default for a release whose nodes name no runtime: most used Docker until the dockershim was removed in
    /// 1.24.
    package init(usualIn release: KubernetesRelease) {
        self = release < KubernetesRelease(major: 1, minor: 24) ? .docker : .cri
    }
}
