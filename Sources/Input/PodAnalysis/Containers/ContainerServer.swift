package import Kubernetes
package import Manifests
package import RedisCluster
package import SavedText
package import SystemModel

/// Which server a container runs: from its image tag, else from other hints in the manifests.
package struct ContainerServer {
    package let image: ImageVersion
    package let product: ServerVersion.Product
    /// The version and its source, such as `7.2.4` and `image redis:7.2.4-alpine`; nil if unknown.
    package let statedVersion: (version: String, source: String)?
    /// Where the image is named.
    package let location: InputLocation?

    package init(of container: Container, in manifests: ManifestSet) {
        image = ImageVersion(of: container.image)
        let uses = manifests.sources.compactMap { ContainerUse(of: container, in: $0) }
        location = uses.first?.image.location
        let labelledVersion = uses.lazy.compactMap(\.labelled).first
        let runsValkey = container.words.contains { $0.hasSuffix("valkey-server") }
        product = image.product ?? labelledVersion?.product ?? (runsValkey ? .valkey : .redis)
        // The candidates, from the most to the least reliable.
        var candidates: [(version: String, source: String)] = []
        if let version = image.written { candidates.append((version, "image \(container.image)")) }
        candidates += Self.versionsFromVariables(of: container)
        candidates += Self.versionsFromImageAliases(of: container, uses, manifests.objects.nodes)
        if let labelledVersion, labelledVersion.product == product {
            candidates.append(
                (labelledVersion.version, "label \(ContainerUse.versionLabel) \(labelledVersion.version)"))
        }
        if image.isStack { candidates.append(("7.4", "the Redis Stack image name (its last version is 7.4)")) }
        // The tag decides the major version; a source that adds the minor version is preferred.
        let taggedMajor = image.written.map { $0.prefix { $0 != "." } }
        let withMinorVersion = candidates.first { candidate in
            let major = candidate.version.prefix { $0 != "." }
            return candidate.version.contains(".") && (taggedMajor == nil || major == taggedMajor)
        }
        statedVersion = withMinorVersion ?? candidates.first
    }

    /// The simulated version (engine) that is nearest to the server's, and whether it matches exactly.
    package var engine: (engine: Engine, isExact: Bool) {
        if let origin = image.otherProduct?.origin { return (Engine.nearest(to: origin), false) }
        guard let statedVersion else { return (Engine.newest(of: product) ?? .redis70, false) }
        return ImageVersion.engine(product, statedVersion.version)
    }

    /// The version against which redis.conf is validated. This is the engine's own, unless the engine was chosen as an
    /// approximation of the container's version. Then it is the container's version, or nil if that is unknown.
    func release(under engine: Engine) -> ServerVersion? {
        let nearest = self.engine
        guard nearest.engine == engine, !nearest.isExact else { return engine.version }
        guard image.otherProduct == nil, let statedVersion else { return nil }
        return ServerVersion(product: product.rawValue, version: statedVersion.version)
    }

    /// Version variables, which official images set and manifests may set too.
    private static func versionsFromVariables(of container: Container) -> [(version: String, source: String)] {
        container.variables.compactMap { variable in
            guard ["REDIS_VERSION", "VALKEY_VERSION"].contains(variable.name), case .text(let text) = variable.source,
                let version = ImageVersion.version(in: text)
            else { return nil }
            return (version, "variable \(variable.name)")
        }
    }

    /// Other names of the same image, matched by digest: those that workers list, and those that pods report.
    private static func versionsFromImageAliases(
        of container: Container, _ uses: [ContainerUse], _ nodes: [KubernetesNode]
    ) -> [(version: String, source: String)] {
        let reported = uses.flatMap(\.reported)
        let digests = Set(([container.image] + reported).compactMap(digest))
        let sameImageOnWorkers = nodes.lazy.flatMap(\.images).filter { image in
            image.names.contains { digest(of: $0).map(digests.contains) ?? false }
        }
        return (reported + sameImageOnWorkers.flatMap(\.names)).compactMap { name in
            ImageVersion(of: name).written.map { ($0, "image \(name), another name of the same image") }
        }
    }

    private static func digest(of image: String) -> Substring? {
        image.firstIndex(of: "@").map { image[image.index(after: $0)...] }
    }
}

/// An object whose pods run a container, as written in a manifest.
private struct ContainerUse {
    static let versionLabel = "app.kubernetes.io/version"

    let image: YAMLNode
    private let object: YAMLNode
    private let template: YAMLNode
    private let container: String

    /// Nil if the object does not run the container.
    init?(of container: Container, in source: ManifestSet.Source) {
        let template = source.kind == "Pod" ? source.node : source.node["spec"]?["template"]
        let containers = template?["spec"]?["containers"]?.elements ?? []
        let containerNode = containers.first {
            ($0["name"]?.text ?? "") == container.name && $0["image"]?.text == container.image
        }
        guard let template, let image = containerNode?["image"] else { return nil }
        self.image = image
        self.template = template
        object = source.node
        self.container = container.name
    }

    /// The product and version in the labels that charts write.
    var labelled: (product: ServerVersion.Product, version: String)? {
        for labels in [template, object].compactMap({ $0["metadata"]?["labels"] }) {
            let names = ["app.kubernetes.io/name", "helm.sh/chart"].compactMap { labels[$0]?.text }
            guard let product = names.lazy.compactMap(ImageVersion.product).first,
                let version = labels[Self.versionLabel]?.text.flatMap(ImageVersion.version)
            else { continue }
            return (product, version)
        }
        return nil
    }

    /// The image's names in the status of a pod.
    var reported: [String] {
        let statuses = object["status"]?["containerStatuses"]?.elements ?? []
        return statuses.filter { $0["name"]?.text == container }
            .flatMap { [$0["image"]?.text, $0["imageID"]?.text].compactMap { $0 } }
    }
}
