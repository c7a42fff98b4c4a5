package import ClusterAnswers
package import Documents
package import WhatIfAnswers

/// An incident, as the servers' logs show it.
package struct LoggedIncident: Codable, Sendable {
    /// A recognised line of a log, or an event of Kubernetes.
    package struct Line: Codable, Sendable {
        /// The time of day; empty if it is unknown.
        package let clock: String
        /// The server that logged it.
        package let server: String
        /// The file's name.
        package let file: String
        /// The line's number, from 1.
        package let line: Int
        /// The recognised part of the message.
        package let text: String
    }

    /// Keys or acknowledged writes that a shard no longer has.
    package struct Loss: Codable, Sendable {
        /// `emptied`, `rolledBack` to a snapshot, or the `divergedWrites` of a master that was replaced.
        package let kind: String
        /// The shard's master.
        package let server: String?
        /// False if the logs only show that it was possible.
        package let isCertain: Bool
        /// The loss, as a clause.
        package let summary: String
        /// Its cause, as a sentence.
        package let why: String?
        /// The lines that show it.
        package private(set) var evidence: [Line] = []
    }

    /// The date and time of the fault, or of its first sign.
    package let began: String
    /// The beginning is `observed` in a line, `inferred` from other lines, estimated `fromTimeout`, or `unknown`.
    package let beginning: String
    /// The same for the end of the downtime; nil if there was none.
    package let ending: String?
    /// The lower bound of the downtime, in ms.
    package private(set) var shortest: Double = 0
    /// The upper bound, in ms; nil if the logs give none.
    package let longest: Double?
    /// `shutdown`, `crash`, `killed`, `hang`, `cut`, `slowDisk`, `manualFailover`, `lostQuorum`, `resyncLoop`,
    /// `workerLost`, `newAddresses`, `cannotStart`, `notJoined`, `failedSaves`, `replicationFails`,
    /// `droppedReplica`, `slowScript` or `tooFewReplicas`.
    /// The cause is open with `processEnded`, `hangOrCut`, `minority` and `unknown`.
    package let cause: String
    /// The events that hit several servers: `lose-worker`, `drain`, `rolling-restart` or `restart-all`.
    @EmptyIfMissing package private(set) var events: [String] = []
    /// The losses of data, the worst first.
    @EmptyIfMissing package private(set) var losses: [Loss] = []
    /// Why no replica took over at once: `staleReplica`, `lostQuorum`, `noVotes`, `replicaDown`, `backInTime` or
    /// `unknown`.
    package let noFailover: String?
    /// The servers that took over.
    package private(set) var promoted: [String] = []
    /// The slots of the servers that were hit, if the input shows them.
    package private(set) var slots: [String] = []
    /// The fault and its outcome, as a clause.
    package let summary: String
    /// The cause, in sentences.
    package private(set) var why: String = ""
    /// The lines that show the cause.
    package private(set) var evidence: [Line] = []
    /// The first lines of all servers, in order of time. Only the worst incidents have them.
    package private(set) var timeline: [Line] = []
    /// The event from which the times of the stages count.
    package let origin: String?
    /// True if the replay takes the time at which a server returns from the logs.
    package private(set) var usesLoggedReturn: Bool = false
    /// The way to learn more, as a sentence.
    package let nextStep: String?
}

/// The logs that were read, and the advice for their worst incident.
package struct LogSummary: Codable, Sendable {
    /// The servers that are in the same condition when their logs end.
    package struct FinalState: Codable, Sendable {
        /// `well`, `unknown`, `starting`, `syncing` or `removed`, or a trouble: `cannotStart`, `neverFormed`,
        /// `oldAddresses`, `lostID`, `notJoined`, `failedSaves`, `authFails`, `stopped`, `unreachable`, `resyncLoop`,
        /// `standalone`, `masterUnreachable`, `syncFails`, `noMaster`, `clusterDown` or `tooFewReplicas`.
        package let condition: String
        /// Whether it is a trouble.
        package let isBroken: Bool
        /// The servers' names.
        package let servers: [String]
        /// The condition, as a clause.
        package let summary: String
        /// The lines that show it.
        package private(set) var evidence: [LoggedIncident.Line] = []
        /// The way to remove a cause outside the simulation, such as a damaged file, in sentences.
        package let repair: String?
    }

    /// The troubles come first.
    @EmptyIfMissing package private(set) var finalStates: [FinalState] = []
    /// The last warning of each server that Rehearse does not know, without its text.
    @EmptyIfMissing package private(set) var unknownWarnings: [LoggedIncident.Line] = []
    /// The defaults that could change the answer, as sentences.
    @EmptyIfMissing package private(set) var assumed: [String] = []
    /// The command that simulates `event`.
    @OmittedIfNil package private(set) var command: String?
    /// The servers that have a log.
    package let servers: [String]
    /// The times of the first and the last line, as text.
    package let period: String
    /// The problems of the logs, such as clocks that differ, as sentences.
    package let notes: [String]
    /// The index of the worst incident in `recordings`; nil if there is none.
    package let worst: Int?
    /// The words of `what-if` for its fault; nil without a model, or if the event was not identified.
    package let event: String?
    /// The model's median downtime for that event, without any time from the logs, in ms; nil if it has no end.
    package let forecast: Double?
    /// The model's explanation of that event.
    package let diagnosis: Diagnosis?
    /// The change that helps most with it.
    package let fix: EventFix?
    /// The steps that repair the cluster from its state at the end; nil if it has no damage that can be simulated.
    @OmittedIfNil package private(set) var repair: RepairAdvice?
}
