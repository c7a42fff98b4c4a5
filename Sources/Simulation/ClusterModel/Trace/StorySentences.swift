import RedisCluster

/// Observations in plain words.
extension ClusterSimulation {
    /// Nil for observations that the trace omits.
    func sentence(_ observation: Observation) -> String? {
        let subject = name(of: observation.subject)
        let value = observation.value
        return switch observation.kind {
        case .suspected: "suspects \(subject): no answer within the node timeout (PFAIL)"
        case .unsuspected: "hears from \(subject) again and clears PFAIL"
        case .reported: "is told by \(name(of: observation.other)) that it suspects \(subject)"
        case .reportWithdrawn: "is told by \(name(of: observation.other)) that it no longer suspects \(subject)"
        case .failed: "has a quorum that \(subject) failed, and broadcasts it (FAIL)"
        case .failLearned: "is told by \(name(of: observation.other)) that \(subject) failed (FAIL)"
        case .failCleared: "hears from \(subject) again and clears FAIL"
        case .voteGranted: "votes for \(subject) in epoch \(value)"
        case .voteRefused: "refuses to vote for \(subject): \(reason(VoteRefusal(rawValue: value)))"
        case .stateOk: "changes to cluster_state:ok"
        case .stateFail: "changes to cluster_state:fail"
        case .demoted: "becomes a replica of \(subject)"
        case .reconfigured: "follows \(subject) from now on"
        case .migrated: "migrates to \(subject), which has no replica left"
        case .addressChanged: "learns a new address of \(subject)"
        case .addressLost: "drops the address of \(subject): another node answers there"
        case .nodeAdded: "meets \(subject)"
        case .handshakeEnded: nil
        case .epochBumped: "takes config epoch \(value), because \(subject) had the same epoch"
        case .slotsMoved: "accepts that \(subject) owns slots"
        case .becameMaster: "sees that \(subject) is a master"
        case .becameReplica: "sees that \(subject) is a replica"
        case .commandRefused: "refuses: \(CommandRefusal(rawValue: value)?.text ?? "")"
        case .forgotten: "forgets \(subject)"
        case .reset:
            "is reset\(value == 1 ? ", with a new node ID" : ""): a master without slots that knows no other server"
        case .slotsImported: "owns slots from another master, config epoch \(value)"
        case .electionScheduled, .rankRaised, .electionStarted, .electionWon, .takenOver, .cannotFailover,
            .manualFailoverStarted, .manualFailoverTimedOut:
            electionSentence(observation.kind, subject, value)
        }
    }

    /// The sentences for a replica's own election steps.
    private func electionSentence(_ kind: Observation.Kind, _ subject: String, _ value: Int64) -> String? {
        switch kind {
        case .electionScheduled: "will ask for votes in \(value) ms, to replace \(subject)"
        case .rankRaised:
            "waits longer: \(value) replica\(value == 1 ? "" : "s") of \(subject) with newer data go first"
        case .electionStarted: "asks the masters for their votes, epoch \(value)"
        case .electionWon: "wins the election and is master, config epoch \(value)"
        case .takenOver: "takes over the slots of \(subject) without an election, config epoch \(value)"
        case .manualFailoverStarted: "starts a manual failover to replace \(subject)"
        case .manualFailoverTimedOut: "aborts the manual failover: it timed out"
        case .cannotFailover:
            switch CantFailoverReason(rawValue: value) {
            case .dataAge: "can't start an election: its data is too old"
            case .noData: "can't start an election: it has no data"
            case .expired: "abandons this election: too few votes came in time"
            default: nil
            }
        default: nil
        }
    }

    private func reason(_ refusal: VoteRefusal?) -> String {
        switch refusal {
        case .oldEpoch: "the request has an old epoch"
        case .alreadyVoted: "it has voted in this epoch"
        case .requesterIsMaster: "that node is a master"
        case .masterUnknown: "it doesn't know that node's master"
        case .masterIsUp: "that node's master is up, as far as it knows"
        case .votedForThisMasterRecently: "it voted for a replica of the same master within two node timeouts"
        case .slotsHaveNewerOwner: "a newer owner has some of the slots"
        case nil: "no reason given"
        }
    }
}
