import Wording

/// Pictures of a forecast: the cluster before the fault, what that comes to in the median case, and what it comes to
/// with the change that helps most.
struct RunPictures {
    let root: ResultValue

    private var horizon: Double { root["horizon"]?.number ?? 0 }

    /// None if nothing is to be seen of the fault.
    var all: [ScenePicture] {
        guard let course = SceneCourse(root["picture"]) else { return [] }
        let moment = isLeftWrong ? horizon : course.worst(until: horizon) ?? horizon
        let (before, after) = (course.before, course.scene(at: moment))
        guard after != before else { return [] }
        let title =
            moment < horizon
            ? "\(Amounts.duration(moment)) after it" : "What is left \(Amounts.setting(horizon)) after it"
        return [
            ScenePicture(title: "Before the fault", text: "Who is where, and which slots are whose.", scene: before),
            ScenePicture(title: title, text: "The median case: \(RunPictures.toll(after)).", scene: after),
        ] + [changed(at: moment, without: after)].compactMap(\.self)
    }

    /// Most cases end with something wrong; the end state then matters more than the outage.
    private var isLeftWrong: Bool {
        guard root[path: "remains.sentence"] != nil else { return false }
        let replications = root["replications"]?.integer ?? 0
        return (root[path: "remains.wrong"]?.integer ?? replications) * 2 >= replications
    }

    private static func toll(_ scene: ClusterScene) -> String {
        let lost = scene.unserved.map { scene.slots[$0] }
        guard !lost.isEmpty else { return "every slot takes writes" }
        return lost.count == scene.slots.count
            ? "no slot takes writes" : "\(ClusterScene.spoken(lost).lowercasedFirst) no writes"
    }

    // MARK: With a change

    private func changed(at moment: Double, without: ClusterScene) -> ScenePicture? {
        guard let change = root.advisedChange, let title = change["title"]?.text,
            let scene = SceneCourse(change["picture"])?.scene(at: moment),
            scene.unserved.count <= without.unserved.count
        else { return nil }
        let how = change["command"]?.text.map { "How: \($0)" } ?? "The notes below say how."
        return ScenePicture(title: "The same with a change", text: "\(title). \(gain(change)). \(how)", scene: scene)
    }

    /// What is better by it, beside what there is without.
    private func gain(_ change: ResultValue) -> String {
        let outage = root[path: "outage.anySlot.p50"]?.number
        if let shorter = change["outage"]?.number, change["unit"]?.text == "ms" || outage == nil {
            let usual = outage.map(Amounts.duration) ?? "longer than \(Amounts.setting(horizon))"
            return shorter > 0
                ? "Some slot takes no writes for \(Amounts.duration(shorter)) instead of \(usual)"
                : "Every slot takes writes all the time; without it some takes none for \(usual)"
        }
        func share(_ side: String) -> String { change[side]?["value"]?.number.map(Phrase.percent) ?? "?" }
        return
            "\(MeasureWords.of(change["measure"]?.text ?? "?").capitalizedFirst): "
            + "\(share("after")) instead of "
            + share("before")
    }
}
