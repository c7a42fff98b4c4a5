/// Pods whose server fails at each start, for a reason outside the model, such as a broken image.
extension ClusterSimulation {
    /// Whether the scenario itself keeps the server from starting, so that its absence is part of the event.
    package func isKeptDown(_ p: Int) -> Bool { pods?.pods[p].isInCrashLoop ?? false }

    func beginCrashLoop(_ p: Int) {
        pods?.beginCrashLoop(p)
        die(p, closesSockets: true)
    }
}

extension PodWorld {
    fileprivate func beginCrashLoop(_ p: Int) {
        pods[p].isInCrashLoop = true
        pods[p].ready = false
    }
}
