import SavedText
package import SystemModel

extension Scenario {
    /// A warning if the simulation ends before a fault does. That happens only if the file sets `until.atMost`.
    package var horizonWarning: String? {
        let ends: [Int64] = timeline.compactMap { step in step.action.duration.map { step.at + $0 } }
        guard let end = ends.max(), end >= horizon else { return nil }
        return "\(name) is simulated for \(DurationText.text(ofNanoseconds: Double(horizon))), but its fault lasts "
            + "until \(DurationText.text(ofNanoseconds: Double(end))); to see the recovery, raise or remove "
            + "until.atMost in its file"
    }
}
