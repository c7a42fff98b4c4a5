import InputFields
import Kubernetes
import SystemModel

extension ServerSet {
    var movingTag: [Finding] {
        guard !container.image.isEmpty, container.usesLatestTag, ImagePull(of: container) == .always else { return [] }
        return [
            Finding(
                .movingTag, .note, object,
                "image \(container.image) has no fixed tag: each start contacts the registry, fails while the registry "
                    + "is down, and may run another version",
                advice: tagAdvice)
        ]
    }

    /// Suggests the simulated release, unless that is a release candidate, whose version has a dash.
    private var tagAdvice: String {
        let release = model.engine.release
        guard !release.contains("-") else { return "use the running version as the tag; INFO server shows it" }
        let repository = container.taggedImage.prefix { $0 != "@" }.dropLast(":latest".count)
        return "pin a tag, such as \(repository):\(release)"
    }
}
