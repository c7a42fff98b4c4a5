import ContainerScripts
import InputFields
package import Kubernetes
import Manifests
import SavedText

/// The user that a container runs as, and the paths that it can write.
struct ContainerRights {
    let container: Container
    /// The container's entry in the manifest.
    let node: YAMLNode
    /// The pod's `spec` in the manifest.
    let pod: YAMLNode
    /// OpenShift gives each pod a user other than root.
    let isOnOpenShift: Bool
    /// A script or the image's entrypoint has switched to the server's own user.
    var hasLeftRoot = false

    /// The directories that the official images have, whether they are based on Debian or on Alpine Linux.
    private static let imageDirectories =
        worldWritableDirectories + [
            "/", "/data", "/etc", "/home", "/mnt", "/opt", "/root", "/run", "/srv", "/usr/local", "/usr/local/bin",
            "/var",
            "/var/cache", "/var/lib", "/var/log", "/var/run",
        ]
    private static let worldWritableDirectories = ["/tmp", "/var/tmp"]
    /// Parts of the names of images that state a numeric user other than root.
    private static let nonRootImages = ["bitnami", "opstree/", "exporter", "chainguard/", "nonroot"]

    /// A field of the container's securityContext, or else of the pod's.
    func setting(_ name: String) -> String? {
        node["securityContext"]?[name]?.text ?? pod["securityContext"]?[name]?.text
    }

    private static func isTrue(_ text: String?) -> Bool { ["true", "yes", "on"].contains(text?.lowercased()) }

    /// Whether the container runs as root; nil if that depends on an unknown image.
    var isRoot: Bool? {
        if hasLeftRoot { return false }
        if let user = setting("runAsUser") { return user == "0" }
        if isOnOpenShift || Self.nonRootImages.contains(where: container.image.contains) { return false }
        return container.hasOfficialImage || container.hasBaseImage ? true : nil
    }

    func drops(_ capability: String) -> Bool {
        func lists(_ key: String) -> Bool {
            let names = node["securityContext"]?["capabilities"]?[key]?.elements ?? []
            return names.contains { ["ALL", capability].contains($0.text?.uppercased()) }
        }
        return lists("drop") && !lists("add")
    }

    /// Whether the kubelet creates the container (verifyRunAsNonRoot).
    var creation: AccessResult {
        guard Self.isTrue(setting("runAsNonRoot")), isRoot != false else { return .works }
        let subject = "the container \(YAMLNode.shortened(container.name)) has runAsNonRoot"
        guard isRoot == true else { return .unknown("\(subject) without runAsUser, and its image may start as root") }
        return .fails(
            "\(subject) but would run as root, so the kubelet refuses it",
            advice: node["securityContext"]?["runAsUser"]?.text == "0"
                ? "remove runAsUser: 0 from \(YAMLNode.shortened(container.name)), or give it runAsNonRoot: false"
                : "set runAsUser and fsGroup to a user other than root, such as 999")
    }

    /// A field that the Pod Security level restricted requires, and that is not set.
    var missingRestriction: String? {
        let hasProfile = [node, pod].contains { $0["securityContext"]?["seccompProfile"] != nil }
        let fields: [(name: String, isSet: Bool)] = [
            ("runAsNonRoot", Self.isTrue(setting("runAsNonRoot"))), ("seccompProfile", hasProfile),
            ("allowPrivilegeEscalation: false", !Self.isTrue(setting("allowPrivilegeEscalation") ?? "true")),
            ("capabilities.drop: [ALL]", drops("ALL")),
        ]
        return fields.first { !$0.isSet }?.name
    }

    // MARK: Paths

    /// Whether a directory is known to exist before any script runs.
    func has(directory: String) -> Bool {
        let createdByRuntime = container.mounts.map(\.path) + [container.workingDirectory].compactMap(\.self)
        return Self.imageDirectories.contains(directory) || createdByRuntime.contains { $0.isPath(within: directory) }
    }

    /// Why a write would or may fail in this container; nil if no obstacle is known, or the path is relative.
    func obstacle(to write: FileWrite) -> WriteObstacle? {
        guard write.path.hasPrefix("/") else { return nil }
        let path = PathText.joined("/", write.path)
        if write.kind == .directory, has(directory: path) { return nil }
        let mount = RedisSetFinder.innermostMount(over: path, in: container)
        let pathObstacle = if let mount { obstacle(on: mount) } else { obstacle(inImageAt: path) }
        switch write.kind {
        case .file: return pathObstacle
        case .directory where container.hasOfficialImage: return pathObstacle
        // The directory may exist already, or the file may be absent, and then the command has nothing to do.
        case .directory, .removal: return pathObstacle.map { WriteObstacle($0.clause, isCertain: false) }
        case .owner:
            let isRefused = isRoot == false || drops("CHOWN")
            return pathObstacle ?? (isRefused ? WriteObstacle("it lacks the capability CHOWN", isCertain: false) : nil)
        }
    }

    private func obstacle(on mount: VolumeMount) -> WriteObstacle? {
        let volume = pod["volumes"]?.elements?.first { $0["name"]?.text == mount.volume }
        if ["configMap", "secret", "projected", "downwardAPI"].contains(where: { volume?[$0] != nil }) {
            return WriteObstacle("a ConfigMap or Secret is read-only")
        }
        let entry = node["volumeMounts"]?.elements?.first { $0["mountPath"]?.text.map(PodManifest.path) == mount.path }
        let sources = (volume?.entries ?? []).map(\.value)
        let isReadOnly = ([entry] + sources).contains { Self.isTrue($0?["readOnly"]?.text) }
        return isReadOnly ? WriteObstacle("its volume is mounted with readOnly") : nil
    }

    private func obstacle(inImageAt path: String) -> WriteObstacle? {
        if ["/sys", "/proc/sys"].contains(where: path.isPath) {
            return Self.isTrue(setting("privileged")) ? nil : WriteObstacle("the container is not privileged")
        }
        if ["/dev", "/proc"].contains(where: path.isPath) { return nil }
        let isUnderData = path.isPath(within: "/data")
        if Self.isTrue(node["securityContext"]?["readOnlyRootFilesystem"]?.text) {
            // Some container runtimes make an image's VOLUME writable, and an unknown image may have links.
            let isCertain = (container.hasOfficialImage && !isUnderData) || path.isPath(within: "/tmp")
            return WriteObstacle("readOnlyRootFilesystem is set, and no volume is mounted there", isCertain: isCertain)
        }
        guard container.hasOfficialImage, isRoot == false, !Self.worldWritableDirectories.contains(where: path.isPath)
        else {
            return nil
        }
        let user = setting("runAsUser")
        if isUnderData {
            // The official images give /data to the server's user, 999.
            let isOwner = user == nil || user == "999"
            return isOwner ? nil : WriteObstacle("it belongs to user 999", isCertain: false)
        }
        return WriteObstacle("only root may write there", isCertain: user != nil && user != "0")
    }
}

extension Container {
    package var hasOfficialImage: Bool { ImageName(image).isOfficial }

    /// The image is a plain Linux distribution.
    var hasBaseImage: Bool {
        ["busybox", "alpine", "debian", "ubuntu", "bash"].contains(where: ImageName(image).isLibraryImage)
    }
}

extension String {
    func isPath(within directory: String) -> Bool { self == directory || hasPrefix(directory + "/") }
}
