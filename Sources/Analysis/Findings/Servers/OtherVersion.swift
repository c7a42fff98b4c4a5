import InputFields
import Kubernetes
import Manifests
import RedisCluster
import SystemModel

extension ServerSet {
    var otherVersion: [Finding] {
        let image = ImageVersion(of: container.image)
        guard let written = image.written, !image.agrees(with: model.engine) else { return [] }
        let product = image.product ?? model.engine.version.product
        let (nearest, isExact) = ImageVersion.engine(product, written)
        return [
            Finding(
                .otherVersion, .warning, object,
                "its image contains \(product.rawValue) \(written), but the forecasts simulate "
                    + "\(model.engine.rawValue)",
                advice: "set engine: \(nearest.rawValue) under spec in environment.yaml"
                    + (isExact ? "" : ", the nearest modelled version"))
        ]
    }
}
