import Glibc
package import Recording
package import RedisCluster
package import SystemModel

/// An action on the cluster, with its time and targets.
package struct TrialEvent: Sendable, Equatable {
    package var action: RecordedAction
    /// Taken right before the system call.
    package var moment: Moment
    package var processes: [Int]
    package var names: [NodeName]
    /// The other nodes involved: the master to follow, or the nodes that forget.
    package var partnerNames: [NodeName] = []
    /// How a failover was ordered.
    package var mode = FailoverMode.plain
    /// The packets that `dropPackets` drops, such as `bus` or `30%`.
    package var packets: String?

    /// The `mode` of its note in a recording.
    var detail: String? { mode == .plain ? packets : mode.rawValue }

    /// `kill process 2`
    package var displayName: String {
        guard !processes.isEmpty else { return action.rawValue }
        let noun = processes.count == 1 ? "process" : "processes"
        let list = processes.map(String.init).joined(separator: ", ")
        let modeSuffix = detail.map { " (\($0))" } ?? ""
        return "\(action.rawValue) \(noun) \(list)\(modeSuffix)"
    }
}

/// One instant on two clocks: server logs use the wall clock, recordings the monotonic one.
package struct Moment: Sendable, Equatable {
    /// CLOCK_REALTIME: Unix µs.
    package var wall: Int64
    /// CLOCK_MONOTONIC, ns.
    package var monotonic: UInt64

    package static var now: Moment {
        let real = read(CLOCK_REALTIME)
        let monotonic = read(CLOCK_MONOTONIC)
        return Moment(
            wall: Int64(real.tv_sec) * 1_000_000 + Int64(real.tv_nsec) / 1000,
            monotonic: UInt64(monotonic.tv_sec) * 1_000_000_000 + UInt64(monotonic.tv_nsec))
    }

    private static func read(_ clock: clockid_t) -> timespec {
        var time = timespec()
        clock_gettime(clock, &time)
        return time
    }
}

/// The result of one trial.
package struct TrialOutcome: Sendable, Equatable {
    /// Unix µs of the first step.
    package var fault: Int64
    /// When observation ended, in µs after the fault. Events that had not happened by then may have happened later.
    package var end: Int64
    package var milestones: Milestones
    package var victims: [Int]
    package var victimNames: [NodeName]
    /// Each server's role before the fault: `master` or `replica`.
    package var roles: [String]
    package var actions: [TrialEvent]
    /// A description of each server's role before the fault and at the end.
    package var before: [String] = []
    package var after: [String] = []
    /// The results of the application's requests, if there was an application.
    package var application: ApplicationOutcome?
    /// The stalls of the lab's own writes; nil if the scenario has no fault that calls for them.
    package var stalls: Stalls?
}
