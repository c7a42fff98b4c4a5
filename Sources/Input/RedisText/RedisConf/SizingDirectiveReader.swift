import RedisCluster
package import SavedText
package import SystemModel

/// Reads the directives that only capacity planning (sizing) uses. A value that redis-server would refuse is an error
/// here too.
package enum SizingDirectiveReader {
    /// Whether sizing depends on a directive.
    package static func follows(_ name: String) -> Bool {
        name == "save" || name == "maxclients" || RedisDirective.named(name)?.use == .sizing
    }

    package static func read(
        _ others: [(name: String, arguments: [String], location: InputLocation)], _ log: DiagnosticLog
    ) -> SizingDirectives {
        var directives = SizingDirectives()
        for (name, arguments, location) in others where follows(name) {
            guard let directive = RedisDirective.named(name) else { continue }
            do {
                // These directives accept the same values in all versions.
                let plain = arguments.map { $0 == "\"\"" ? "" : $0 }
                let value = try directive.value(of: plain, for: Engine.redis70.version)
                apply(directive.name, value, to: &directives)
                if case .option = location, ["maxmemory", "maxclients"].contains(name) {
                    directives.overridden.insert(name)
                }
            } catch {
                // A script may fill in maxclients, which most workloads are far below.
                if name == "maxclients" { continue }
                log.error(
                    at: location, "\(name) \(YAMLNode.shortened(arguments.joined(separator: " ")))", error.why,
                    instead: error.instead)
            }
        }
        // These only qualify the costs of requests, and a script may fill them in.
        func number(_ name: String) -> Double? {
            others.last { $0.name == name }?.arguments.first.flatMap { UInt16($0) }.map { Double($0) }
        }
        directives.ioThreads = number("io-threads") ?? 1
        directives.tlsPort = number("tls-port") ?? 0
        return directives
    }

    private static var numbers: [String: WritableKeyPath<SizingDirectives, Double>] {
        [
            "maxmemory": \.maxMemory, "auto-aof-rewrite-percentage": \.rewritePercentage,
            "auto-aof-rewrite-min-size": \.rewriteMinimum, "hash-max-listpack-entries": \.hashListpackEntries,
            "hash-max-listpack-value": \.hashListpackValue, "set-max-listpack-entries": \.setListpackEntries,
            "set-max-listpack-value": \.setListpackValue, "zset-max-listpack-entries": \.zsetListpackEntries,
            "zset-max-listpack-value": \.zsetListpackValue, "replica-full-sync-buffer-limit": \.fullSyncBuffer,
            "maxclients": \.maxClients,
        ]
    }

    /// - Parameter value: the value as CONFIG GET prints it.
    private static func apply(_ name: String, _ value: String, to directives: inout SizingDirectives) {
        let words = value.split(separator: " ")
        if let setting = numbers[name] {
            directives[keyPath: setting] = Double(value) ?? 0
        } else if name == "maxmemory-policy" {
            directives.maxMemoryPolicy = value
        } else if name == "no-appendfsync-on-rewrite" {
            directives.skipsFsyncDuringChild = value == "yes"
        } else if let kind = ChildKind.allCases.first(where: { $0.incrementalFsyncDirective == name }) {
            let earlier: [ChildKind] = directives.incrementalFsyncs
            directives.incrementalFsyncs = ChildKind.allCases.filter {
                $0 == kind ? value == "yes" : earlier.contains($0)
            }
        } else if name == "save" {
            directives.savePoints = SavePoint.list(words)
        } else {
            // client-output-buffer-limit has groups of CLASS HARD SOFT SECONDS. Only the replicas' group matters.
            for index in stride(from: 0, to: words.count - 3, by: 4) where words[index] == "slave" {
                directives.replicaBufferHard = Double(words[index + 1]) ?? 0
                directives.replicaBufferSoft = Double(words[index + 2]) ?? 0
                directives.replicaBufferSoftSeconds = Double(words[index + 3]) ?? 0
            }
        }
    }
}
