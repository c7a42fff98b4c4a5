package import SavedText
package import SystemModel

/// The largest systems that are read. Few real clusters are larger, and costs grow with the square of the server count.
package enum ModelLimits {
    /// The most servers in one cluster. Redis's documentation recommends at most 1,000 nodes, and Valkey is tested with
    /// twice as many.
    package static let processes = 2000
    /// Each master needs a slot.
    package static let masters = 16384
    /// The memory for one node's view of another in a simulation, in bytes. Measured at 1,000 and 2,000 nodes.
    private static let bytesPerView = 250.0
    /// Kubernetes supports clusters of no more than 5,000 nodes (kubernetes.io, "Considerations for large clusters").
    static let workers = 5000

    /// False, with an error logged, if the cluster is too large.
    package static func admit(_ shape: ClusterShape, at location: InputLocation, _ log: DiagnosticLog) -> Bool {
        if shape.nodes <= processes { return true }
        log.error(
            at: location, "\(shape.displayName), \(shape.nodes) nodes",
            "at most \(processes) are simulated; these would take \(gigabytes(shape.nodes)) GB for each of --jobs",
            instead: "write fewer masters or replicas")
        return false
    }

    private static func gigabytes(_ nodes: Int) -> Int {
        Int((bytesPerView * Double(nodes) * Double(nodes) / 1e9).rounded(.up))
    }

    /// False, with an error logged, if there are too many hosts or workers (`hosts`, `Nodes`).
    package static func admit(_ count: Int, _ noun: String, at location: InputLocation, _ log: DiagnosticLog) -> Bool {
        if count <= workers { return true }
        log.error(
            at: location, "\(count) \(noun)", "at most \(workers) are modelled",
            instead: "keep only those on which Redis can run")
        return false
    }
}
