/// The rules that every decision obeys, whatever the plan, the saved progress and the cluster are. Only a bug in the
/// controller can break one, and the check then ends the program before the action is performed.
///
/// Anything that a user or a cluster can cause must lead to `.wait` or `.stop`, and does not belong here.
extension RolloutController {
    func checkInvariants(of decision: RolloutDecision) {
        switch decision {
        case .perform(let action):
            checkInvariants(of: action)
        case .inspect(let inspection):
            // Otherwise the runner would repeat it for ever.
            precondition(cluster.inspections[inspection] == nil, "an inspection is requested once per observation")
        case .done:
            precondition(progress.isFinished && progress.step >= steps.count, "a rollout ends after its last step")
        case .wait, .stop:
            break
        }
    }

    /// The progress is saved before the action, so it must already have all that a later run needs to resume or undo.
    private func checkInvariants(of action: RolloutAction) {
        switch action {
        case .handOver(_, let replica):
            precondition(progress.elections[replica] != nil, "a handover is recorded before it begins")
        case .moveSlots:
            precondition(progress.move != nil, "keys are counted before their slots move")
        case .setStrategy(let workload, nil):
            let isRecorded = progress.isHolding && progress.original.strategies[workload] != nil
            precondition(isRecorded, "an update strategy is recorded before OnDelete replaces it")
        case .cordon(let workers, true):
            let recorded = progress.cordoned + progress.original.cordoned
            precondition(workers.allSatisfy(recorded.contains), "a cordon is recorded before it is set")
        case .applyChange, .revertChange:
            precondition(progress.hasBegunChange, "a change of objects is recorded before it is written")
        case .deletePod:
            precondition(requireOwnRevision() == nil, "no pod is deleted without a check for foreign changes")
        default:
            break
        }
    }
}
