import Documents
import Wording

/// The pictures of a forecast: the cluster before the fault, the outcome of the typical run, and the outcome with the
/// most helpful change.
struct RunPictures {
    let result: RunResult

    /// The simulated time after the fault, in ms.
    private var horizon: Double { result.horizon }

    /// Empty if the fault has no visible effect.
    var all: [ScenePicture] {
        guard let history = result.picture.map(SceneHistory.init) else { return [] }
        let moment = endsWithProblem ? horizon : history.worst(until: horizon) ?? horizon
        let before = history.before
        let after = history.scene(at: moment)
        guard after != before else { return [] }
        let title =
            moment < horizon
            ? "\(Amounts.duration(moment)) after the fault" : "Final state, \(Amounts.setting(horizon)) after the fault"
        return [
            ScenePicture(title: "Before the fault", text: "Server placement and slot ownership.", scene: before),
            ScenePicture(title: title, text: "In this run, \(RunPictures.damageText(after)).", scene: after),
        ] + [pictureWithFix(at: moment, without: after)].compactMap(\.self)
    }

    /// Whether most runs end with a problem. The end state then matters more than the downtime.
    private var endsWithProblem: Bool {
        guard let remains = result.remains else { return false }
        // `wrong` counts the runs with a problem, and is nil if all have one.
        return (remains.wrong ?? result.replications) * 2 >= result.replications
    }

    private static func damageText(_ scene: ClusterScene) -> String {
        let lost = scene.unserved.map { scene.slots[$0] }
        guard !lost.isEmpty else { return "every slot accepts writes" }
        return lost.count == scene.slots.count
            ? "no slot accepts writes" : "\(ClusterScene.displayName(lost).lowercasedFirst) no writes"
    }

    // MARK: With a change

    /// The same moment of the run with the fix; nil if there is none, or if more slot ranges are down with it.
    private func pictureWithFix(at moment: Double, without: ClusterScene) -> ScenePicture? {
        guard let change = result.advice.change, let scene = change.picture.map(SceneHistory.init)?.scene(at: moment),
            scene.unserved.count <= without.unserved.count
        else { return nil }
        let how = change.command.map { "How: \($0)" } ?? "The steps are above."
        return ScenePicture(
            title: "The same fault after the fix", text: "\(change.title). \(gain(change)). \(how)", scene: scene)
    }

    /// The improved measure, beside its value without the change.
    private func gain(_ change: AdvisedChange) -> String {
        let outage = result.outage.anySlot.p50
        if let withFix = change.outage?.value, change.unit == .ms || outage == nil {
            let withoutFix = outage.map(Amounts.duration) ?? "longer than \(Amounts.setting(horizon))"
            return withFix > 0
                ? "Write downtime is \(Amounts.duration(withFix)) instead of \(withoutFix)"
                : "No write downtime, instead of \(withoutFix)"
        }
        let measure = MeasureNames.of(change.measure).capitalizedFirst
        return "\(measure): \(change.text(of: change.after)) instead of \(change.text(of: change.before))"
    }
}
