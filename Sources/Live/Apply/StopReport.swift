import Manifests
import Rollouts
import SystemModel

/// The last lines of a rollout that has stopped: the losses so far, the ways to go on, and the temporary states that
/// remain until then.
struct StopReport {
    let plan: RolloutPlan
    let progress: RolloutProgress
    let driver: LiveDriver

    /// The reasons of the events with which Kubernetes explains a missing pod or volume. Other events may quote the
    /// output of a container.
    private static let helpfulEventReasons: Set<String> = [
        "FailedCreate", "FailedScheduling", "FailedMount", "FailedAttachVolume", "FailedBinding", "ProvisioningFailed",
        "ExternalExpanding", "VolumeResizeFailed", "FileSystemResizeFailed",
    ]

    private var cluster: ObservedCluster { driver.lastObservation }

    var lines: [String] {
        (progress.audit?.noticedLosses ?? []).map { "Data may have been LOST: \($0)." } + [waysToGoOn] + temporaryStates
    }

    private var waysToGoOn: String {
        let resume = "Run the same command again to continue"
        if progress.isUndoing { return "\(resume)." }
        // The last observation precedes the action that failed, which may have deleted a StatefulSet.
        var current = cluster
        if plan.change?.recreated.isEmpty == false, let workloads = try? driver.kubernetes?.read().workloads {
            current.workloads = workloads
        }
        guard let obstacle = plan.irreversible ?? progress.objectionToUndo(plan, on: current) else {
            return "\(resume), or add --undo to go back."
        }
        return "\(resume). --undo is not possible: \(obstacle)."
    }

    private var temporaryStates: [String] {
        let pausedWorkloads = progress.isHolding ? progress.original.strategies.keys.sorted() : []
        var lines = pausedWorkloads.map { "Until then, \($0) keeps updateStrategy OnDelete." }
        if !progress.original.migrationBarriers.isEmpty { lines.append("Until then, replica migration is suspended.") }
        lines += Set(progress.barredReplicas.keys).union(progress.proofs?.barred ?? []).sorted().map {
            "Until then, \($0) has cluster-replica-no-failover yes, and does not replace a master that fails."
        }
        for shard in cluster.serversByShard where !shard.contains(where: { cluster[$0]?.status?.isInSync == true }) {
            lines.append("The master \(shard[0]) has no replica in sync.")
        }
        if let claim = driver.claims?.claimInTransit {
            lines.append("The claim \(claim) is being replaced, so its next pod starts empty. Its volume is retained.")
        }
        if progress.isMovingSlots { lines.append("Until then, a slot may be open, and clients may miss its keys.") }
        if !progress.cordoned.isEmpty { lines.append("Still cordoned: \(progress.cordoned.joined(separator: " "))") }
        return lines
    }

    /// The latest warnings of Kubernetes about the pods that don't run and the claims that don't grow.
    var kubernetesWarnings: [String] {
        let stuck = cluster.servers.filter { $0.pod?.isRunning != true || $0.pod?.claims != .ready }
        guard !stuck.isEmpty, let client = driver.kubernetes?.client,
            let events = try? client.objects(["get", "events", "--field-selector=type=Warning"])
        else { return [] }
        var latestByObject: [String: Fragment] = [:]
        func time(_ event: Fragment) -> String { event.text("lastTimestamp") ?? "" }
        for event in events.sorted(by: { time($0) < time($1) }) {
            guard Self.helpfulEventReasons.contains(event.text("reason") ?? ""),
                let name = event.text("involvedObject", "name"), let kind = event.text("involvedObject", "kind")
            else { continue }
            let resource = "\(kind.lowercased())/\(name)"
            // A pod that could not be created has no events, so those of its workload count.
            let isWorkloadOfMissingPod = plan.workloads.contains(resource) && stuck.contains { $0.pod == nil }
            let isPodOrClaim = stuck.contains { name == $0.name || name.hasSuffix("-\($0.name)") }
            if isWorkloadOfMissingPod || isPodOrClaim { latestByObject[resource] = event }
        }
        return latestByObject.sorted { $0.key < $1.key }.prefix(3).map { resource, event in
            "Kubernetes reports for \(resource): \((event.text("message") ?? "").prefix(400))"
        }
    }
}
