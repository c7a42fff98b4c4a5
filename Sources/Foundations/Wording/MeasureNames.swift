/// Translates the IDs of a change's measures into display names.
///
/// The IDs look like sentences, but they are a frozen part of the JSON formats, and a saved result has nothing else to
/// identify a measure. Each has a fixed part, and may have an argument such as a worker's name or a quantile.
package enum MeasureNames {
    /// An ID and its display name. In both, `*` is a placeholder for the argument.
    private typealias Pattern = (id: String, name: String)

    /// The first match is used.
    private static let patterns: [Pattern] = [
        ("all is well again*", "recovery rate*"),
        ("nothing is missing at the end*", "all pods and replicas are back*"),
        ("some slot takes no writes*", "write downtime*"),
        ("recovers from the loss of *", "recovery rate after the loss of *"),
        ("outage of a lost machine*", "downtime when a worker or host is lost*"),
        ("outage of a deleted master*", "downtime when a master's pod is deleted*"),
        ("outage of a master that hangs*", "downtime when a master hangs*"),
        ("outage of a dead master*", "downtime when a master dies*"),
        ("outage of *", "downtime during *"),
        ("every pod has a node*", "all pods are scheduled*"),
        ("some pod has no node*", "a pod stays Pending*"),
        ("times today's demand that fit*", "capacity, as a multiple of today's workload*"),
        ("* may be lost", "survives the loss of *"),
        ("* is ever done", "* completes"),
    ]

    /// An ID that matches no pattern is its own display name.
    package static func of(_ id: String) -> String {
        for pattern in patterns {
            let prefix = pattern.id.prefix { $0 != "*" }
            let suffix = pattern.id.dropFirst(prefix.count + 1)
            guard id.hasPrefix(prefix), id.hasSuffix(suffix) else { continue }
            let argument = id.dropFirst(prefix.count).dropLast(suffix.count)
            // Changes are compared on too few runs for a p99.
            return pattern.name.replacing("*", with: argument).replacing(", p99", with: ", worst run")
        }
        return id
    }
}
