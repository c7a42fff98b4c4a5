/// When the registry is queried for an image.
package enum ImagePull: Sendable, Equatable {
    /// At every start of a container: even a cached image does not start while the registry is unreachable.
    case always
    case ifNotPresent
    case never

    /// The effective policy: the container's own, or `Always` if the tag is `latest` or absent (v1.17 core defaults).
    package init(of container: Container) {
        switch container.imagePullPolicy {
        case "Always": self = .always
        case "Never": self = .never
        case "IfNotPresent": self = .ifNotPresent
        default: self = container.usesLatestTag ? .always : .ifNotPresent
        }
    }
}

extension Container {
    /// The image name with its explicit or implied tag, or its digest.
    package var taggedImage: String { ImageLocality.normalized(image) }

    /// The image's tag is `latest`, or there is neither a tag nor a digest.
    package var usesLatestTag: Bool { taggedImage.hasSuffix(":latest") }
}
