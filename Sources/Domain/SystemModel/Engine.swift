package import RedisCluster

/// The server version whose rules apply: an entry of the version table in RedisCluster, in that table's order.
package struct Engine: Sendable, Hashable, RawRepresentable, CaseIterable {
    /// Index in the version table.
    private let number: Int
    private var entry: EngineVersion { EngineVersion.all[number] }

    package static let allCases = EngineVersion.all.indices.map { Engine(number: $0) }

    private init(number: Int) { self.number = number }

    /// A major version alone means its newest minor version, as in image tags: `valkey:8` is 8.1. A patch release has
    /// the rules of its minor version: `redis:7.4.2` is 7.4.
    package init?(rawValue: String) {
        let numbers = rawValue.split(separator: ".", omittingEmptySubsequences: false)
        let hasPatchNumber = numbers.count == 3 && Int(numbers[2]) != nil
        let productAndVersion = rawValue.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        var name = rawValue
        if hasPatchNumber, productAndVersion.count == 2 {
            name = ServerVersion(product: productAndVersion[0], version: productAndVersion[1])?.name ?? rawValue
        }
        let found =
            Engine.allCases.first { $0.rawValue == name }
            ?? Engine.allCases.last { $0.rawValue.hasPrefix(name + ".") }
        guard let found else { return nil }
        self = found
    }

    // RawRepresentable's own `==` and `hash` would build `rawValue` as a string each time, which is slow.
    package static func == (one: Engine, other: Engine) -> Bool { one.number == other.number }
    package func hash(into hasher: inout Hasher) { hasher.combine(number) }

    /// `redis:7.0`
    package var rawValue: String { version.name }
    /// The version whose rules these are.
    package var version: ServerVersion { entry.version }
    /// The server as messages name it: `redis-server 7.0`.
    package var server: String { version.server }
    /// The release whose sources were read.
    package var release: String { entry.release }
    package var rules: EngineRules { entry.rules }
    /// The configuration that an empty redis.conf gives.
    package var defaults: RedisConf { entry.defaults }
    /// The bundled allocator, as INFO names it.
    package var allocator: String { entry.allocator }

    /// The rules of a real server, as INFO names it: `redis` with redis_version, or `valkey` with valkey_version. Nil
    /// if the version is not modelled.
    package init?(product: String, version: String) {
        guard let version = ServerVersion(product: product, version: version), let known = Engine(version) else {
            return nil
        }
        self = known
    }

    /// Nil if the version is not modelled.
    package init?(_ version: ServerVersion) {
        guard let known = Engine.allCases.first(where: { $0.version == version }) else { return nil }
        self = known
    }

    /// The newest of a product, or of one major version of it; nil if none is modelled.
    package static func newest(of product: ServerVersion.Product, major: Int? = nil) -> Engine? {
        allCases.filter { $0.version.product == product && (major == nil || $0.version.major == major) }
            .max { $0.version.isOlder(than: $1.version) }
    }

    /// The modelled rules nearest to a version's: its own, else those of the newest version before it, else the oldest
    /// of its product.
    package static func nearest(to version: ServerVersion) -> Engine {
        let engines = allCases.filter { $0.version.product == version.product }
            .sorted { $0.version.isOlder(than: $1.version) }
        return engines.last { !version.isOlder(than: $0.version) } ?? engines.first ?? allCases[0]
    }

    /// `Redis 6.2 to 8.8 and Valkey 7.2 to 9.1`
    package static var supportedVersionsText: String {
        ServerVersion.Product.allCases.map { product in
            let numbers = allCases.map(\.version).filter { $0.product == product }.map(\.number)
            return "\(product.displayName) \(numbers.first ?? "") to \(numbers.last ?? "")"
        }.joined(separator: " and ")
    }
}

/// Named constants for the versions that other code refers to.
extension Engine {
    package static let redis62 = nearest(to: ServerVersion(.redis, 6, 2))
    package static let redis70 = nearest(to: ServerVersion(.redis, 7, 0))
    package static let redis72 = nearest(to: ServerVersion(.redis, 7, 2))
    package static let redis74 = nearest(to: ServerVersion(.redis, 7, 4))
    package static let valkey72 = nearest(to: ServerVersion(.valkey, 7, 2))
    package static let valkey80 = nearest(to: ServerVersion(.valkey, 8, 0))
    package static let valkey81 = nearest(to: ServerVersion(.valkey, 8, 1))
    package static let valkey90 = nearest(to: ServerVersion(.valkey, 9, 0))
    package static let valkey91 = nearest(to: ServerVersion(.valkey, 9, 1))
}
