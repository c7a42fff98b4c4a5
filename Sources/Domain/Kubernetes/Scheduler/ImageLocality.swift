/// Favours nodes that already have the pod's images, especially large ones (image_locality.go in both versions).
///
/// Names are compared as text: `redis` is looked up as `redis:latest`, and a node that lists
/// `docker.io/library/redis:latest` does not match it. Upstream knows and accepts that.
enum ImageLocality {
    private static let mebibyte = 1 << 20
    /// Total image sizes up to the first threshold score 0, and from the second on they score 100.
    private static let minThreshold = 23 * mebibyte
    private static let maxThreshold = 1000 * mebibyte

    static func score(_ cycle: ScoringCycle) -> [Int] {
        guard cycle.snapshot.nodes.contains(where: { !$0.node.images.isEmpty }) else {
            return Array(repeating: 0, count: cycle.feasible.count)
        }
        var containers = cycle.pod.spec.containers
        // The current release counts init containers, and scales the upper bound with the number of containers.
        if cycle.version == .current { containers += cycle.pod.spec.initContainers }
        let bound = cycle.version == .current ? maxThreshold * max(containers.count, 1) : maxThreshold
        let images = containers.map { container in
            let name = normalized(container.image)
            return (name: name, scaledSize: scaledSize(of: name, in: cycle.snapshot.nodes))
        }
        return cycle.feasible.map { node in
            var sum = 0
            for image in images where size(of: image.name, on: node) != nil { sum &+= image.scaledSize }
            let clamped = min(max(sum, minThreshold), bound)
            return ScorePlugin.maximum * (clamped - minThreshold) / (bound - minThreshold)
        }
    }

    /// An image's size times the fraction of nodes that have it. The scheduler's cache keeps only the first size that
    /// it sees for each name (cache.go, addNodeImageStates).
    private static func scaledSize(of image: String, in nodes: [NodeSnapshot]) -> Int {
        let sizes = nodes.compactMap { size(of: image, on: $0) }
        guard let size = sizes.first else { return 0 }
        return ScorePlugin.truncated(Double(size) * (Double(sizes.count) / Double(nodes.count)))
    }

    private static func size(of image: String, on node: NodeSnapshot) -> Int? {
        node.node.images.first { $0.names.contains(image) }?.sizeBytes
    }

    /// A name without a tag gets `:latest`; a colon before the last slash is a registry's port, not a tag.
    static func normalized(_ name: String) -> String {
        let path = name.lastIndex(of: "/").map { name[$0...] } ?? Substring(name)
        return path.contains(":") ? name : name + ":latest"
    }
}
