import RedisCluster

extension SimulatedClient {
    /// The state machine of the write loop for one slot range, which has one command in progress at a time.
    struct Lane {
        var state: State = .idle
        /// The time of the lane's next step.
        var at: Int64
        var startedAt: Int64 = 0
        /// The attempts of the current command, the connects of the current attempt, and consecutive failed attempts.
        var attempt: Int = 0
        var connects: Int = 0
        var failures: Int = 0
        var target: Address = noAddress
        var redirect: Address?
        /// The next attempt begins with a topology refresh.
        var needsRefresh: Bool = false
        var askedAt: Int64 = 0
        /// The end of the write pause that blocks the command.
        var heldUntil: Int64 = .min
        /// When the client closes the connection that it waits on.
        var cutAt: Int64 = .max
        var record = WriteRecord()
    }

    enum State {
        case idle, attempting
        /// The command waits for its reply (`listening`), or for a background reconnect (`queued`).
        case listening, queued
        /// It waits for a connect that is going to fail.
        case connecting
        /// It waits for a handshake that lost packets delay, but that is going to succeed.
        case handshaking
        /// Its commands succeed at once, so they are skipped until the cluster or the topology changes.
        case resting
    }
}
