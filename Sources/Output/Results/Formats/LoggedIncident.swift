/// An incident, as the servers' logs show it.
package struct LoggedIncident: Codable, Sendable {
    /// A recognised line of a log, or an event of Kubernetes.
    package struct Line: Codable, Sendable {
        /// The time of day; empty if it is unknown.
        package var clock: String
        /// The server that logged it.
        package var server: String
        /// The file's name.
        package var file: String
        /// The line's number, from 1.
        package var line: Int
        /// The recognised part of the message.
        package var text: String

        package init(clock: String, server: String, file: String, line: Int, text: String) {
            self.clock = clock
            self.server = server
            self.file = file
            self.line = line
            self.text = text
        }
    }

    /// Keys or acknowledged writes that a shard no longer has.
    package struct Loss: Codable, Sendable {
        /// `emptied`, `rolledBack` to a snapshot, or the `divergedWrites` of a master that was replaced.
        package var kind: String
        /// The shard's master.
        package var server: String?
        /// False if the logs only show that it was possible.
        package var isCertain: Bool
        /// The loss, as a clause.
        package var summary: String
        /// Its cause, as a sentence.
        package var why: String?
        /// The lines that show it.
        package var evidence: [Line] = []

        package init(kind: String, server: String?, isCertain: Bool, summary: String) {
            self.kind = kind
            self.server = server
            self.isCertain = isCertain
            self.summary = summary
        }
    }

    /// The date and time of the fault, or of its first sign.
    package var began: String
    /// The beginning is `observed` in a line, `inferred` from other lines, estimated `fromTimeout`, or `unknown`.
    package var beginning: String
    /// The same for the end of the downtime; nil if there was none.
    package var ending: String?
    /// The lower bound of the downtime, in ms.
    package var shortest: Double = 0
    /// The upper bound, in ms; nil if the logs give none.
    package var longest: Double?
    /// `shutdown`, `crash`, `killed`, `hang`, `cut`, `slowDisk`, `manualFailover`, `lostQuorum`, `resyncLoop`,
    /// `workerLost`, `newAddresses`, `cannotStart`, `notJoined`, `failedSaves`, `replicationFails`,
    /// `droppedReplica`, `slowScript` or `tooFewReplicas`.
    /// The cause is open with `processEnded`, `hangOrCut`, `minority` and `unknown`.
    package var cause: String
    /// The events that hit several servers: `lose-worker`, `drain`, `rolling-restart` or `restart-all`.
    @OmittedIfNil package var events: [String]?
    /// The losses of data, the worst first.
    @OmittedIfNil package var losses: [Loss]?
    /// Why no replica took over at once: `staleReplica`, `lostQuorum`, `noVotes`, `replicaDown`, `backInTime` or
    /// `unknown`.
    package var noFailover: String?
    /// The servers that took over.
    package var promoted: [String] = []
    /// The slots of the servers that were hit, if the input shows them.
    package var slots: [String] = []
    /// The fault and its outcome, as a clause.
    package var summary: String
    /// The cause, in sentences.
    package var why: String = ""
    /// The lines that show the cause.
    package var evidence: [Line] = []
    /// The first lines of all servers, in order of time. Only the worst incidents have them.
    package var timeline: [Line] = []
    /// The event from which the times of the stages count.
    package var origin: String?
    /// True if the replay takes the time at which a server returns from the logs.
    package var usesLoggedReturn: Bool = false
    /// The way to learn more, as a sentence.
    package var nextStep: String?

    package init(began: String, beginning: String, cause: String, summary: String) {
        self.began = began
        self.beginning = beginning
        self.cause = cause
        self.summary = summary
    }
}

/// The logs that were read, and the advice for their worst incident.
package struct LogSummary: Codable, Sendable {
    /// The servers that are in the same condition when their logs end.
    package struct FinalState: Codable, Sendable {
        /// `well`, `unknown`, `starting`, `syncing` or `removed`, or a trouble: `cannotStart`, `neverFormed`,
        /// `oldAddresses`, `lostID`, `notJoined`, `failedSaves`, `authFails`, `stopped`, `unreachable`, `resyncLoop`,
        /// `standalone`, `masterUnreachable`, `syncFails`, `noMaster`, `clusterDown` or `tooFewReplicas`.
        package var condition: String
        /// Whether it is a trouble.
        package var isBroken: Bool
        /// The servers' names.
        package var servers: [String]
        /// The condition, as a clause.
        package var summary: String
        /// The lines that show it.
        package var evidence: [LoggedIncident.Line] = []
        /// The way to remove a cause outside the simulation, such as a damaged file, in sentences.
        package var repair: String?

        package init(condition: String, isBroken: Bool, servers: [String], summary: String) {
            self.condition = condition
            self.isBroken = isBroken
            self.servers = servers
            self.summary = summary
        }
    }

    /// The troubles come first.
    @OmittedIfNil package var finalStates: [FinalState]?
    /// The last warning of each server that Rehearse does not know, without its text.
    @OmittedIfNil package var unknownWarnings: [LoggedIncident.Line]?
    /// The defaults that could change the answer, as sentences.
    @OmittedIfNil package var assumed: [String]?
    /// The command that simulates `event`.
    @OmittedIfNil package var command: String?
    /// The servers that have a log.
    package var servers: [String]
    /// The times of the first and the last line, as text.
    package var period: String
    /// The problems of the logs, such as clocks that differ, as sentences.
    package var notes: [String]
    /// The index of the worst incident in `recordings`; nil if there is none.
    package var worst: Int?
    /// The words of `what-if` for its fault; nil without a model, or if the event was not identified.
    package var event: String?
    /// The model's median downtime for that event, without any time from the logs, in ms; nil if it has no end.
    package var forecast: Double?
    /// The model's explanation of that event.
    package var diagnosis: Diagnosis?
    /// The change that helps most with it.
    package var fix: EventFix?
    /// The steps that repair the cluster from its state at the end; nil if it has no damage that can be simulated.
    @OmittedIfNil package var repair: RepairAdvice?

    package init(servers: [String], period: String, notes: [String]) {
        self.servers = servers
        self.period = period
        self.notes = notes
    }
}
