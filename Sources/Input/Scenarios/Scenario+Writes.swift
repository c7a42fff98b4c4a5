package import SystemModel

extension Scenario {
    /// Whether it has a fault that an idle cluster would not notice, and that is none of the overview's.
    package var needsWrites: Bool {
        timeline.contains { step in
            switch step.action {
            case .stallDisk, .lagReplicas, .fork: true
            default: false
            }
        }
    }
}
