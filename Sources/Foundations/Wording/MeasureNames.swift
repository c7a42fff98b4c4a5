/// The display names of a change's measures. Their names in JSON are an interface and stay as they are.
package enum MeasureNames {
    /// Name prefixes and their display text; the first match is used.
    private static let prefixes = [
        ("all is well again after ", "recovery rate after "), ("all is well again", "recovery rate"),
        ("nothing is missing at the end", "all pods and replicas are back"),
        ("some slot takes no writes", "write downtime"),
        ("recovers from the loss of ", "recovery rate after the loss of "),
        ("outage of a lost machine", "downtime when a worker or host is lost"),
        ("outage of a deleted master", "downtime when a master's pod is deleted"),
        ("outage of a master that hangs", "downtime when a master hangs"),
        ("outage of a dead master", "downtime when a master dies"), ("outage of ", "downtime during "),
        ("every pod has a node", "all pods are scheduled"), ("some pod has no node", "a pod stays Pending"),
        ("times today's demand that fit", "capacity, as a multiple of today's workload"),
    ]

    package static func of(_ name: String) -> String {
        if let (old, new) = prefixes.first(where: { name.hasPrefix($0.0) }) { return new + name.dropFirst(old.count) }
        if name.hasSuffix(" may be lost") { return "survives the loss of \(name.dropLast(" may be lost".count))" }
        return name.hasSuffix(" is ever done") ? "\(name.dropLast(" is ever done".count)) completes" : name
    }
}
