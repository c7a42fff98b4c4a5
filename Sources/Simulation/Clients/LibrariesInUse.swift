package import SystemModel

/// The presets to forecast for a cluster, from the libraries that its servers report in CLIENT LIST.
package struct LibrariesInUse: Sendable {
    /// The stand-ins if neither the user nor the servers name a library that has a preset.
    package static let common: [String] = ["lettuce", "jedis", "go-redis", "redis-py", "ioredis", "node-redis"]

    package let presets: [ClientBehaviour]
    /// The presets are those that the user has named or that the servers report, and not stand-ins.
    package let isKnown: Bool
    /// The reported libraries that have no preset, with their versions.
    package let withoutPreset: [String]

    /// - Parameter named: the user's choice of presets, which replaces the servers' reports.
    package init(_ model: SystemModel, named: [String] = []) {
        var names = named
        var unknown: [String] = []
        for library in named.isEmpty ? model.evidence.clients?.libraries ?? [] : [] {
            if let preset = Self.preset(forLibrary: library.name, version: library.version) {
                names.append(preset)
            } else {
                unknown.append(library.version.isEmpty ? library.name : "\(library.name) \(library.version)")
            }
        }
        var seen: Set<String> = []
        isKnown = !names.isEmpty
        presets = (names.isEmpty ? Self.common : names).filter { seen.insert($0).inserted }
            .compactMap(ClientBehaviour.preset(named:))
        withoutPreset = unknown
    }

    /// CLIENT LIST does not show a client's settings, so this is the preset with that version's defaults.
    static func preset(forLibrary name: String, version: String) -> String? {
        let numbers = version.split(separator: ".").compactMap { Int($0) }
        // A library that reports no version is taken for the slower one.
        func isBefore(_ release: Int...) -> Bool { numbers.lexicographicallyPrecedes(release) }
        switch name {
        case "lettuce": return isBefore(7) ? "lettuce-6" : "lettuce"
        case "go-redis": return isBefore(9, 22) && !numbers.isEmpty ? "go-redis-10s" : "go-redis"
        case "redis-py": return isBefore(8) ? "redis-py-7" : "redis-py"
        case "node-redis": return isBefore(6) ? nil : "node-redis"
        case "jedis", "ioredis", "valkey-py", "redisson": return name
        case "se.redis": return "stackexchange-redis"
        default: return name.hasPrefix("glide") ? "valkey-glide" : nil
        }
    }
}

extension SystemModel {
    /// The seeds that applications usually have.
    package var usualClientAccess: ClientAccess { kubernetes == nil ? .addresses : .service }
}
