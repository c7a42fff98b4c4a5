import Wording

/// Summarises one run in a sentence: the fault, and its effect on the slots.
package struct StoryHeadline {
    package let playback: StoryPlayback
    package let isRecovered: Bool
    /// The time for which some slot accepted no writes, in ms.
    package let downtime: Double
    package let promotions: Int

    package init(playback: StoryPlayback, isRecovered: Bool, downtime: Double, promotions: Int) {
        self.playback = playback
        self.isRecovered = isRecovered
        self.downtime = downtime
        self.promotions = promotions
    }

    package var text: String { "\(capitalised(cause)): \(effect)" }

    // MARK: Cause

    private var cause: String {
        let faults = playback.moments.flatMap(\.lines).filter(\.isFault).map { brief($0.text) }
        switch faults.count {
        case 0: return "no fault"
        case 1: return faults[0]
        case 2: return "\(faults[0]), then \(faults[1])"
        default: return "\(faults[0]), then \(faults.count - 1) more faults"
        }
    }

    /// Omits the details that the picture shows.
    private func brief(_ fault: String) -> String {
        let names = playback.beginning.servers.map(\.name).joined(separator: ", ")
        // Older results say "for good".
        let text = String(fault.dropFirst(StoryPlayback.Line.fault.count)).replacing(/, with .* on it/, with: "")
            .replacing(", permanently", with: "").replacing(", for good", with: "")
        return playback.beginning.servers.count < 2 ? text : text.replacing(names, with: "every server")
    }

    /// Names keep their case.
    private func capitalised(_ text: String) -> String {
        let names = playback.beginning.machines.map(\.name) + playback.beginning.servers.map(\.name)
        let isName =
            names.contains { !$0.contains(" ") && text.hasPrefix($0) }
            || ["kubectl", "redis-cli"].contains(where: text.hasPrefix)
        return isName ? text : text.capitalizedFirst
    }

    // MARK: Effect

    private var effect: String {
        guard isRecovered else { return lastingDamage }
        guard downtime >= 0.5 else { return "no write downtime" }
        return
            "some slots refuse writes for \(Amounts.duration(downtime))"
            + (successor.map { ", until \($0) takes over" } ?? " in total")
    }

    /// The new master, if there is exactly one.
    private var successor: String? {
        let promoted = zip(playback.beginning.servers, playback.ending.servers).compactMap { before, after in
            !before.isMaster && after.isMaster ? after.name : nil
        }
        return promoted.count == 1 && promotions == 1 ? promoted[0] : nil
    }

    private var lastingDamage: String {
        let missing = playback.ending.unserved
        guard !missing.isEmpty else { return "the cluster does not recover" }
        return missing.count == playback.ending.slots.count
            ? "no slot accepts writes any more"
            : ClusterScene.displayName(missing.map { playback.ending.slots[$0] }).lowercasedFirst
                + " no writes any more"
    }
}
