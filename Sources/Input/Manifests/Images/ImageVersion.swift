package import RedisCluster
package import SystemModel

/// The server version that a container image's name and tag imply: `redis:7.2.4-alpine`,
/// `docker.io/bitnami/redis-cluster:7.0`, `valkey/valkey:8`.
package struct ImageVersion {
    /// A server that is neither Redis nor Valkey.
    package struct OtherProduct: Equatable {
        package var name: String
        /// The version that it was forked from, whose cluster protocol it has kept. Nil if it has neither the cluster
        /// bus nor elections.
        package var origin: ServerVersion?
    }

    /// Redis or Valkey; nil if the image name mentions neither.
    package private(set) var product: ServerVersion.Product?
    package private(set) var otherProduct: OtherProduct?
    /// The server's version as written in the tag: `7.2.4`, or `7`. Nil if the tag gives none.
    package private(set) var written: String?
    /// Redis Stack ended with 7.4; Redis 8 includes its modules.
    package private(set) var isStack = false

    private static let otherProducts = [
        "keydb": OtherProduct(name: "KeyDB", origin: ServerVersion(.redis, 6, 2)),
        "dragonfly": OtherProduct(name: "Dragonfly"), "kvrocks": OtherProduct(name: "Kvrocks"),
        "garnet": OtherProduct(name: "Garnet"),
    ]

    /// Images of Redis with a module, whose tag is the module's version.
    private static let modules = ["falkordb", "rejson", "redisearch", "redisgraph", "redistimeseries", "redismod"]

    /// Numbers outside this range are dates, builds, or versions of something else.
    private static let plausibleMajors = 3...20

    package init(of image: String) {
        // Drop a digest (`@sha256:...`).
        let reference = image.lowercased().prefix { $0 != "@" }
        var path = reference.split(separator: "/").map(String.init)
        let nameAndTag = (path.popLast() ?? "").split(separator: ":", maxSplits: 1).map(String.init)
        // Ignore the registry's host name, which does not identify the image.
        if let host = path.first, host.contains(where: { $0 == "." || $0 == ":" }) { path.removeFirst() }
        let imageName = nameAndTag.first ?? ""
        // The most specific name comes first: `bitnami/redis` gives "redis", then "bitnami".
        let names = [imageName] + path.reversed()
        otherProduct = Self.otherProducts.first { word, _ in names.contains { $0.contains(word) } }?.value
        if otherProduct != nil { return }
        product = names.lazy.compactMap(Self.product).first
        isStack = imageName.hasPrefix("redis-stack")
        if Self.modules.contains(where: imageName.contains) {
            product = .redis
        } else if let product, let major = Self.major(in: imageName, after: product) {
            // In `rhel9/redis-7:1-25`, the tag is the version of the image, not of the server.
            written = major
        } else if nameAndTag.count == 2 {
            written = Self.version(in: nameAndTag[1])
        }
    }

    /// The version in an image name such as `redis-7`; nil for any other name.
    private static func major(in name: String, after product: ServerVersion.Product) -> String? {
        let start = product.rawValue + "-"
        guard name.hasPrefix(start) else { return nil }
        let rest = name.dropFirst(start.count)
        return rest.allSatisfy(\.isNumber) ? version(in: String(rest)) : nil
    }

    /// The product that a name mentions.
    package static func product(in name: String) -> ServerVersion.Product? {
        ServerVersion.Product.allCases.first { name.contains($0.rawValue) }
    }

    /// The leading number of a text, if it can be a server version. Nil for `2024-11`, `alpine3.19` and `latest`.
    package static func version(in text: String) -> String? {
        let numbers = text.drop { $0 == "v" }.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
        let parts = numbers.split(separator: ".")
        guard let major = parts.first.flatMap({ Int($0) }), plausibleMajors.contains(major) else { return nil }
        return parts.joined(separator: ".")
    }

    /// The engine whose rules are nearest to a version's, and whether they match exactly. A major version alone means
    /// its newest minor version, as in the tags of official images.
    package static func engine(_ product: ServerVersion.Product, _ written: String) -> (engine: Engine, isExact: Bool) {
        if let version = ServerVersion(product: product.rawValue, version: written) {
            return (Engine.nearest(to: version), Engine(version) != nil)
        }
        let major = Int(written) ?? 0
        if let newest = Engine.newest(of: product, major: major) { return (newest, true) }
        return (Engine.nearest(to: ServerVersion(product, major, 0)), false)
    }

    /// Whether an engine's rules fit the image's servers, as far as the tag shows.
    package func agrees(with engine: Engine) -> Bool {
        guard let written else { return true }
        let product = product ?? engine.version.product
        if Int(written) == engine.version.major, product == engine.version.product { return true }
        return Self.engine(product, written).engine == engine
    }
}

extension SystemModel {
    /// The simulated version's name in reports. An engine that covers several patch releases is named after the last of
    /// them, so the version in the user's image tag is shown instead.
    package var engineName: String {
        let image = ImageVersion(of: versionName)
        guard engine.version.lastRelease != nil, image.agrees(with: engine), let written = image.written else {
            return engine.rawValue
        }
        return "\(engine.version.product.rawValue):\(written)"
    }
}
