import Documents
import Survival

/// Lets `diff` compare an overview with one that an earlier release has saved.
extension ClusterOverview {
    /// The IDs of the other overview's events that the release which saved this one did not know. This overview's
    /// yearly figures lack them too.
    package func eventsAdded(by other: ClusterOverview) -> [String] {
        FaultKind.allCases.filter { predates($0) && other.has($0) }.map(\.rawValue)
    }

    /// Without the events that the other overview's release did not know.
    package func comparable(with other: ClusterOverview) -> ClusterOverview {
        let unknownToOther = other.eventsAdded(by: self)
        var overview: ClusterOverview = self
        overview.events.removeAll { unknownToOther.contains($0.id) }
        return overview
    }

    /// Whether the overview was saved before this kind of fault existed. A new kind needs a way to tell, such as a
    /// field that came with it. Otherwise `diff` reports its event as a regression.
    private func predates(_ kind: FaultKind) -> Bool {
        switch kind {
        case .loseNFS:
            // The cluster is on NFS, but the field that describes its NFS service is missing.
            has(.storageStall) && topology?.nfs == nil
        case .loseZone, .loseWorker, .restartAll, .rollingRestart, .storageStall, .drain, .upgradeWorkers,
            .spotInterruption, .deletePod, .freeze, .crash, .outOfMemory:
            false
        }
    }

    private func has(_ kind: FaultKind) -> Bool { events.contains { $0.id == kind.rawValue } }
}
