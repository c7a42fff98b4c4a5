package import Assessment

/// Builds and simulates the clusters that a `FixChooser` wants to try. It must do that as the command that shows a fix
/// would, so that the command gives the promised result.
package protocol FixLab {
    associatedtype Cluster

    /// The fixes that only leave out one of the user's own changes.
    var reversals: [FixChange] { get }

    /// The cluster with a fix, and the parts of the fix that change it. Nil if it can't take the fix.
    func apply(_ changes: [FixChange]) throws(Interrupted) -> (cluster: Cluster, changes: [FixChange])?

    /// The event in question.
    ///
    /// - Parameter isScreening: a few runs are enough.
    func simulate(_ cluster: Cluster, isScreening: Bool) throws(Interrupted) -> FixedEvent

    /// Compares all events, and returns those that the fix makes worse.
    func harms(of cluster: Cluster) throws(Interrupted) -> [FixHarm]
}

/// An event after a fix.
package enum FixedEvent {
    case happens(JudgedEvent)
    /// The fix removes the component that fails, such as the NFS server.
    case prevented
    /// The question does not apply to the changed cluster, as if it names a worker that is gone.
    case unknown
}

/// Something that gets worse with a fix.
package struct FixHarm {
    package let id: String
    /// Nil unless it is a simulated event.
    package let event: JudgedEvent?

    package init(id: String, event: JudgedEvent?) {
        self.id = id
        self.event = event
    }
}
