package import Assessment
import ClusterModel

/// The time in which WAIT 1 would fail for some slot, because it is not served or has no replica that is in sync.
package enum UnconfirmedWrites {
    /// In ns, in the event's median run. It is infinite if WAIT still fails at the end.
    package static func duration(in result: FaultResult, _ assessment: Assessment) -> Double {
        let (simulation, run) = assessment.medianRun(of: result)
        var observer = Observer()
        _ = simulation.replicate(run, observedBy: &observer, from: 0)
        return observer.isUnconfirmed ? .infinity : observer.total
    }

    private struct Observer: WorldObserver {
        /// The sampling interval, in ns.
        static let step: Int64 = 50_000_000
        private(set) var total: Double = 0
        private(set) var isUnconfirmed: Bool = false

        mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
            isUnconfirmed = (0..<world.slotPieceCount).contains { part in
                let server: Int = world.server(ofPart: part)
                return server < 0 || !world.hasReplicaInSync(server, at: time)
            }
            if isUnconfirmed { total += Double(Self.step) }
            return time + Self.step
        }
    }
}
