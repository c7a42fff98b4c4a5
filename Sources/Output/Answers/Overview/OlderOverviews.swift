import Results
import Survival

/// Lets `diff` compare an overview with one that an earlier release has saved.
extension ClusterOverview {
    /// True if this overview is of a cluster on NFS, but was saved by a release without the event `lose-nfs`, which the
    /// other overview has. Its yearly figures then lack that event too.
    func predates(_ other: ClusterOverview) -> Bool {
        topology?.nfs == nil && has(.storageStall) && other.has(.loseNFS)
    }

    private func has(_ kind: FaultKind) -> Bool { events.contains { $0.id == kind.rawValue } }

    /// Without the events that the other overview's release did not know.
    func comparable(with other: ClusterOverview) -> ClusterOverview {
        guard other.predates(self) else { return self }
        var overview: ClusterOverview = self
        overview.events.removeAll { $0.id == FaultKind.loseNFS.rawValue }
        return overview
    }
}
