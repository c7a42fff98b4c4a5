/// Why the rollout of a merged change never finishes.
package enum MergeStall: Sendable, Equatable {
    case pod(name: String, Obstacle)
    /// Every pod is as it should be, but some slots take no writes.
    case slotsRefuseWrites

    /// The state in which a pod is stuck. The raw value follows the pod's name in messages.
    package enum Obstacle: String, Sendable {
        case notDeleted = "is not deleted"
        case notCreated = "is not created"
        case pending = "stays Pending"
        case notStarted = "does not start"
        case notReady = "does not become Ready"
        case notReplaced = "is not replaced"
        /// The pod is Ready, but its server is neither a master nor in sync.
        case outOfService = "does not get back in service"
    }

    var clause: String {
        switch self {
        case .pod(let name, let obstacle): "\(name) \(obstacle.rawValue)"
        case .slotsRefuseWrites: "some slots take no writes"
        }
    }
}
