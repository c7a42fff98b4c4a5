package import Statistics

/// A fault or maintenance event, and its simulated result.
package struct OverviewEvent: Sendable {
    /// As `--fail-on`, JSON and the scenarios call it: an interface.
    package enum Kind: String, Sendable, CaseIterable {
        case loseZone = "lose-zone"
        case loseMachine = "lose-worker"
        case restartAll = "restart-all"
        case rollingRestart = "rolling-restart"
        case storage = "nfs-stall"
        case drain
        case deletePod = "delete-master"
        case freeze = "freeze-master"
        case crash = "kill-master"
        case outOfMemory = "out-of-memory"

        /// Planned maintenance, which should cause almost no downtime.
        package var isPlanned: Bool {
            switch self {
            case .rollingRestart, .drain, .deletePod: true
            case .loseZone, .loseMachine, .restartAll, .storage, .freeze, .crash, .outOfMemory: false
            }
        }
    }

    /// The word that leads a line.
    package enum Status: String, Sendable, CaseIterable {
        /// Writes don't come back by themselves.
        case down
        /// They come back late, or something stays missing.
        case warn
        /// The simulations can't decide on which side of the limit it is.
        case close
        case ok
    }

    package let kind: Kind
    /// "worker node2 dies"
    package let words: String
    /// What it happened to: the worst of its group.
    package let subject: String?
    /// All subjects with a similar result.
    package let subjects: [String]
    /// How many subjects have a similar result, and how many there are in all.
    package let alike: Int
    package let of: Int
    package let recovered: Share
    /// For how long some slot takes no writes, summed where it is a work of many steps.
    package let downtime: Durations
    package let withoutReplica: Share
    package let withoutPod: Share
    package let withoutKeys: Share
    /// A drain or a restart that never ends.
    package let hangs: Bool
    package let rescue: Intervention?
    /// It may turn out otherwise with other roles than those that are assumed.
    package let dependsOnRoles: Bool
    /// Only then is a bad result in doubt too.
    package let mayBeBetterWithOtherRoles: Bool
    /// With the changes that are advised: the first of them with which it is as good as it gets.
    package internal(set) var fix: Fix?

    package struct Fix: Sendable {
        /// The steps from the first one on, as numbers from 1.
        package let step: Int
        package let recovered: Share
        package let downtime: Durations
    }

    /// Writes don't come back by themselves. They may where the cluster is not whole again: then a server is missing.
    package var isDown: Bool { !downtime.p50.value.isFinite }

    /// The share of cases in which writes don't come back by themselves.
    package var endless: Double { Double(downtime.unended) / Double(downtime.count) }

    /// What is away may come back, and writes with it; otherwise an operator has to act.
    package var lasts: Bool { [.loseZone, .loseMachine, .freeze].contains(kind) }

    /// ns; by the kind of event.
    package func limit(nodeTimeout: Int64) -> Double {
        kind.isPlanned ? 1e9 : 3 * Double(nodeTimeout) * 1e6
    }

    package func status(nodeTimeout: Int64) -> Status {
        let limit = limit(nodeTimeout: nodeTimeout)
        if isDown { return .down }
        if hangs || recovered.value < 0.99 || endless > 0 { return .warn }
        let late = downtime.p99.value
        // A server that hangs for good is missing by definition.
        let isMissing = kind != .freeze && (withoutReplica.value > 0.5 || withoutPod.value > 0.5)
        if withoutKeys.value > 0 { return .warn }
        if late > 1.1 * limit || isMissing { return .warn }
        return late > 0.9 * limit ? .close : .ok
    }

    /// Worse than another one: first whether writes come back at all.
    func isWorse(than other: OverviewEvent) -> Bool {
        (gravity, downtime.p50.value) > (other.gravity, other.downtime.p50.value)
    }

    private var gravity: Int { isDown ? 3 : hangs ? 2 : endless > 0 ? 1 : 0 }
}
