/// A minor version of a server, such as Redis 7.2: its releases have the same directives and follow the same rules.
package struct ServerVersion: Sendable, Hashable {
    package enum Product: String, Sendable, CaseIterable {
        case redis, valkey

        /// The product's display name.
        package var displayName: String { self == .redis ? "Redis" : "Valkey" }
    }

    package let product: Product
    package let major: Int
    package let minor: Int
    /// The last patch number with these rules, if later patches of the same minor version behave differently.
    package let lastRelease: Int?

    package init(_ product: Product, _ major: Int, _ minor: Int, upTo lastRelease: Int? = nil) {
        self.product = product
        self.major = major
        self.minor = minor
        self.lastRelease = lastRelease
    }

    /// The early releases of minor versions whose rules changed later, the oldest first.
    private static let earlyReleases = EngineVersion.all.map(\.version).filter { $0.lastRelease != nil }

    /// Takes a product name as in INFO and images, and a version with at least two numbers: `redis` and `7.2.4`.
    package init?(product: String, version: String) {
        let numbers = version.split(separator: ".", omittingEmptySubsequences: false).prefix(3).map { Int($0) }
        guard let product = Product(rawValue: product.lowercased()), numbers.count >= 2, let major = numbers[0],
            let minor = numbers[1], major >= 0, minor >= 0
        else { return nil }
        self.init(product, major, minor)
        guard numbers.count == 3, let patch = numbers[2] else { return }
        let early = Self.earlyReleases.first { early in
            guard let lastRelease = early.lastRelease else { return false }
            return (early.product, early.major, early.minor) == (product, major, minor) && patch <= lastRelease
        }
        if let early { self = early }
    }

    /// The form used by images and `engine`: `redis:7.2`.
    package var name: String { "\(product.rawValue):\(number)" }

    /// `7.2`, or `6.0.5` for releases before 6.0.6.
    package var number: String { "\(major).\(minor)" + (lastRelease.map { ".\($0)" } ?? "") }

    /// As messages name it: `redis-server 7.2`.
    package var server: String { "\(product.rawValue)-server \(number)" }

    package var hasAtomicMigration: Bool { (major, minor) >= (product == .redis ? (8, 4) : (9, 0)) }

    /// Compares the numbers only; the caller decides what that means across products.
    package func isOlder(than other: ServerVersion) -> Bool {
        (major, minor, lastRelease ?? .max) < (other.major, other.minor, other.lastRelease ?? .max)
    }
}
