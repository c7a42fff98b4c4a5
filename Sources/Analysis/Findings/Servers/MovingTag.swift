import Kubernetes
import ModelFile
import SystemModel

extension ServerSet {
    var movingTag: [Finding] {
        guard !container.image.isEmpty, container.asksForLatest, ImagePull(of: container) == .always else { return [] }
        return [
            note(
                "image \(container.image) has no fixed tag: each start contacts the registry, fails while the registry "
                    + "is down, and may run another version",
                advice: "write a tag, such as \(container.taggedImage.prefix { $0 != "@" }.dropLast(":latest".count))"
                    + ":\(model.engine.release)")
        ]
    }
}
