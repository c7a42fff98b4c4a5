import InputFields
import Kubernetes
import Manifests
import PodAnalysis
import RedisCluster
import SavedText
import SystemModel

/// Chooses the engine (the Redis or Valkey version to simulate) from a container's image, if the user names none.
///
/// It reports once: an assumption if the image gives the version, a warning if another version's rules are used.
struct EngineChoice {
    private(set) var engine: Engine

    /// Whether some pod runs another version than its template names, as during an upgrade. The version that the user
    /// states or the servers report is then the old one, and does not apply to the template.
    static func isChanging(_ container: Container, of set: StatefulSet, in manifests: ManifestSet) -> Bool {
        let pods = manifests.objects.pods.filter { $0.namespace == set.namespace && set.ordinal(ofPod: $0.name) != nil }
        let images = Set(pods.flatMap(\.spec.containers).filter { $0.name == container.name }.map(\.image))
        let wanted = ImageVersion(of: container.image)
        return wanted.written != nil
            && images.subtracting([""]).map(ImageVersion.init).contains {
                $0.product != wanted.product || $0.written != wanted.written
            }
    }

    /// - Parameter otherwise: the engine for containers without an image.
    init(
        of container: Container, in manifests: ManifestSet, otherwise: Engine, _ log: DiagnosticLog,
        _ notes: inout Notes
    ) {
        engine = otherwise
        guard !container.image.isEmpty else {
            notes.assume("engine", "\(engine.rawValue) (the manifests name no image)")
            return
        }
        let server = ContainerServer(of: container, in: manifests)
        let isExact: Bool
        (engine, isExact) = server.engine
        let location = server.location ?? .start(of: "kubernetes")
        let image = "image \(YAMLNode.shortened(container.image))"
        if let otherProduct = server.image.otherProduct {
            // Only forks of Redis have an origin.
            guard otherProduct.origin != nil else {
                log.error(
                    at: location, image,
                    "\(otherProduct.name) has neither the cluster bus nor the elections of Redis Cluster, "
                        + "so the forecasts "
                        + "would not apply to it",
                    instead: "name the StatefulSet that runs Redis or Valkey: redis: {statefulSet: NAME} under spec in "
                        + "environment.yaml")
                return
            }
            notes.warn(
                at: location, image,
                "\(otherProduct.name) is a different product: it is simulated as \(engine.rawValue), from which it "
                    + "was forked",
                instead: "validate the forecasts against your servers")
        } else if let (version, source) = server.statedVersion {
            guard !isExact else {
                let name = engine.version.lastRelease == nil ? engine.rawValue : "\(server.product.rawValue):\(version)"
                notes.assume("engine", "\(name), according to \(PrintableText.line(of: source))")
                return
            }
            notes.warn(
                at: location, image,
                "\(server.product.displayName) \(version) is not modelled: it is simulated as "
                    + "\(engine.rawValue), the closest to the image's \(version)",
                instead: "write engine: under spec in environment.yaml if another engine is closer")
        } else {
            notes.warn(
                at: location, image,
                "it has no version tag: it is simulated as \(engine.rawValue), the newest "
                    + "\(server.product.displayName) that is modelled",
                instead: "put the running version in the tag, or write engine: under spec in environment.yaml")
        }
    }
}
