import Documents
import Indirection
package import Planning
import Requests
import Studies
package import Survival
import Wording

/// Describes the ways in which a cluster misses a goal, as clauses.
package struct DeficitText {
    @Indirect private(set) var state: ClusterState

    package init(state: ClusterState) {
        self.state = state
    }

    package func clause(_ deficit: Deficit) -> String {
        switch deficit {
        case .event(_, let problem) where problem.isOfCapacity: consequence(problem)
        case .event(let kind, let problem): "\(consequence(problem)) if \(kind.phrase(in: state))"
        case .unprovenPlacement: "nothing keeps the scheduler from putting too many pods on one worker"
        case .slower(let kind, let old, let new):
            "writes stop for \(Phrase.workingTime(new)) instead of \(Phrase.workingTime(old)) "
                + "if \(kind.phrase(in: state))"
        case .availability(let value, let atHighRates):
            "the availability is \(YearFormat.availability(value))\(atHighRates ? " at the high rates" : "")"
        case .moreDowntime(let old, let new):
            "a year has \(YearFormat.time(minutes: new / 60)) of downtime "
                + "instead of \(YearFormat.time(minutes: old / 60))"
        case .moreExposure(let kind, let old, let new):
            "some \(domainNoun(kind)) is a single point of failure for \(YearFormat.percent(new)) of the year "
                + "instead of \(YearFormat.percent(old))"
        case .finding(let text): text
        }
    }

    func consequence(_ problem: OverviewEvent.Problem) -> String {
        switch problem {
        case .stopsWrites: "writes can stay stopped"
        case .losesKeys: "keys are lost"
        case .neverRecovers: "the cluster does not always recover"
        case .neverResyncs: "a server never gets back in sync"
        case .ifFull(let problem): "with as much data as fits, \(consequence(problem))"
        case .doesNotFit: "the workload does not fit"
        case .mayNotFit: "the workload may not fit"
        case .hangs: "kubectl hangs"
        case .slow(let nanoseconds) where nanoseconds < 10e9: "writes stop for up to \(Phrase.duration(nanoseconds))"
        case .slow(let nanoseconds): "writes stop for up to \(Phrase.workingTime(nanoseconds))"
        case .leavesServerMissing: "a replica stays missing"
        case .drifts(let kind): "some \(domainNoun(kind)) becomes a single point of failure"
        }
    }

    private func domainNoun(_ kind: FaultKind) -> String {
        if kind == .loseZone { return "zone" }
        return state.kubernetes == nil ? "host" : "worker"
    }
}

extension Deficit {
    /// The ID of the condition that it misses.
    package var id: String { kind?.rawValue ?? AvailabilityTarget.id }

    var isOfCapacity: Bool { if case .event(_, let problem) = self { problem.isOfCapacity } else { false } }

    var status: EventStatus {
        switch self {
        case .event(_, .ifFull), .event(_, .mayNotFit): .unknown
        case .event(_, let problem): problem.isDown ? .down : .warn
        case .unprovenPlacement, .availability(_, atHighRates: true): .unknown
        case .availability, .slower, .moreDowntime, .moreExposure, .finding: .warn
        }
    }
}
