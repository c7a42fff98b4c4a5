import Wording

/// A story in one sentence: the fault, and its effect on the slots.
struct StoryHeadline {
    let playback: StoryPlayback
    let isRecovered: Bool
    /// The time for which some slot accepted no writes, in ms.
    let downtime: Double
    let promotions: Int

    var text: String { "\(capitalised(cause)): \(effect)" }

    // MARK: Cause

    private var cause: String {
        let faults = playback.moments.flatMap(\.lines).filter(\.isFault).map { brief($0.text) }
        guard let first = faults.first else { return "no fault" }
        return faults.count < 2
            ? first : "\(first), then \(faults.count == 2 ? faults[1] : "\(faults.count - 1) more faults")"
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
        guard isRecovered else { return remains }
        guard downtime >= 0.5 else { return "no write downtime" }
        return
            "some slots refuse writes for \(Amounts.duration(downtime))"
            + (successor.map { ", until \($0) takes over" } ?? " in total")
    }

    /// The new master, if there is exactly one.
    private var successor: String? {
        let new = zip(playback.beginning.servers, playback.ending.servers).filter { !$0.isMaster && $1.isMaster }
        return new.count == 1 && promotions == 1 ? new[0].1.name : nil
    }

    private var remains: String {
        let missing = playback.ending.unserved
        guard !missing.isEmpty else { return "the cluster does not recover" }
        return missing.count == playback.ending.slots.count
            ? "no slot accepts writes any more"
            : ClusterScene.displayName(missing.map { playback.ending.slots[$0] }).lowercasedFirst
                + " no writes any more"
    }
}
