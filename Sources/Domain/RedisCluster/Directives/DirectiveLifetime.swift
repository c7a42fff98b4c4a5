/// The Redis and Valkey versions that support a directive. Valkey forked from Redis 7.2 and inherited its directives.
package struct DirectiveLifetime: Sendable {
    /// The first version of each product that has the directive.
    private let first: [ServerVersion]
    /// The last version, if the directive was dropped.
    private let last: ServerVersion?

    init(_ first: ServerVersion..., until last: ServerVersion? = nil) {
        self.first = first
        self.last = last
    }

    package func includes(_ version: ServerVersion) -> Bool {
        // Patch releases add no directives: all releases of a minor version support the same ones.
        let version = ServerVersion(version.product, version.major, version.minor)
        guard let first = first.first(where: { $0.product == version.product }), !version.isOlder(than: first) else {
            return false
        }
        return last.map { !$0.isOlder(than: version) } ?? true
    }

    /// Names the versions that support the directive, for an error message: `Redis knows it since 7.0`.
    package func displayName(to version: ServerVersion) -> String {
        if let last { return "\(last.product.displayName) supported it up to \(last.number)" }
        let known = first.first { $0.product == version.product } ?? first[0]
        // For versions whose sources were not read, the first minor version is unknown.
        let since = RedisDirective.isCovered(known) ? known.number : String(known.major)
        return "\(known.product.displayName) has supported it since \(since)"
    }

    static let always = DirectiveLifetime(ServerVersion(.redis, 0, 0), ServerVersion(.valkey, 0, 0))
    static let until62 = DirectiveLifetime(ServerVersion(.redis, 0, 0), until: ServerVersion(.redis, 6, 2))
    static let since62 = DirectiveLifetime(ServerVersion(.redis, 6, 2), ServerVersion(.valkey, 0, 0))
    static let since70 = DirectiveLifetime(ServerVersion(.redis, 7, 0), ServerVersion(.valkey, 0, 0))
    static let since72 = DirectiveLifetime(ServerVersion(.redis, 7, 2), ServerVersion(.valkey, 0, 0))
    /// Valkey either adopted these directives or had them first.
    static let since74 = DirectiveLifetime(ServerVersion(.redis, 7, 4), ServerVersion(.valkey, 8, 0))
    static let redis80 = DirectiveLifetime(ServerVersion(.redis, 8, 0))
    static let redis82 = DirectiveLifetime(ServerVersion(.redis, 8, 2))
    static let redis84 = DirectiveLifetime(ServerVersion(.redis, 8, 4))
    static let redis86 = DirectiveLifetime(ServerVersion(.redis, 8, 6))
    static let redis88 = DirectiveLifetime(ServerVersion(.redis, 8, 8))
    static let redis810 = DirectiveLifetime(ServerVersion(.redis, 8, 10))
    static let redis812 = DirectiveLifetime(ServerVersion(.redis, 8, 12))
    static let valkey80 = DirectiveLifetime(ServerVersion(.valkey, 8, 0))
    static let valkey81 = DirectiveLifetime(ServerVersion(.valkey, 8, 1))
    static let valkey90 = DirectiveLifetime(ServerVersion(.valkey, 9, 0))
    static let valkey91 = DirectiveLifetime(ServerVersion(.valkey, 9, 1))
    static let valkey92 = DirectiveLifetime(ServerVersion(.valkey, 9, 2))
    static let redis82AndValkey80 = DirectiveLifetime(ServerVersion(.redis, 8, 2), ServerVersion(.valkey, 8, 0))
    static let redis86AndValkey90 = DirectiveLifetime(ServerVersion(.redis, 8, 6), ServerVersion(.valkey, 9, 0))
}
