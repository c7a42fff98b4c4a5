import Wording

/// Goes through a result's story and through what changes, side by side.
struct StoryReelBuilder {
    private let root: ResultValue
    private let lines: [Double: [ResultValue]]
    /// In the order of time.
    private let changes: [ResultValue]
    private var reader: SceneReader
    private var applied = 0
    private var speakers: Set<ScenePart> = []
    /// What was to be seen of each part last.
    private var seen: [ScenePart: [SceneTrait]] = [:]
    private var known: Set<StoryChapter.Kind> = []

    /// Nil for a result without a picture.
    init?(_ root: ResultValue) {
        guard let reader = SceneReader(root) else { return nil }
        self.root = root
        self.reader = reader
        lines = Dictionary(grouping: root.list("story"), by: StoryReelBuilder.time)
        changes = root.list("changes")
    }

    private static func time(_ value: ResultValue) -> Double { value["time"]?.number ?? 0 }

    private static func clock(_ time: Double) -> String { "\(Digits.fixed(time / 1e3, 3)) s" }

    /// - Parameter end: how it ends, in a sentence.
    mutating func reel(end: String) -> StoryReel {
        let beginning = reader.scene
        let times = times
        var moments = [before]
        for time in times { moments.append(moment(at: time)) }
        moments[moments.count - 1].lines.append(StoryReel.Line(text: end))
        moments[moments.count - 1].chapter = StoryChapter(kind: .end, time: horizon, title: "the end")
        return StoryReel(beginning: beginning, ending: reader.scene, moments: StoryChapter.chosen(moments))
    }

    private var horizon: Double { root["horizon"]?.number ?? 0 }

    /// The times of story lines, of slots losing or gaining a master, and of the horizon.
    private var times: [Double] {
        var times = Set(lines.keys).union([horizon])
        var isServed = Dictionary(
            reader.scene.slots.map { ($0.range, $0.master != nil) }, uniquingKeysWith: { first, _ in first })
        for change in changes {
            guard let range = change["slots"]?.text, let wasServed = isServed[range] else { continue }
            isServed[range] = change["master"] != nil
            if isServed[range] != wasServed { times.insert(StoryReelBuilder.time(change)) }
        }
        return times.sorted()
    }

    // MARK: Moments

    private var before: StoryReel.Moment {
        mutating get {
            let nodes = root.list("before").map { server in
                StoryReel.Change(
                    before: "", after: "\(server["who"]?.text ?? "?")  \(server["line"]?.text ?? "does not run")")
            }
            let line = StoryReel.Line(text: "The cluster before the fault.", nodes: nodes)
            let cues = changed(Set(parts)) + servers.map { cue($0, speaks: false) }
            return StoryReel.Moment(clock: "Before", lines: [line], cues: cues)
        }
    }

    private mutating func moment(at time: Double) -> StoryReel.Moment {
        let unserved = reader.scene.unserved
        var touched: Set<ScenePart> = []
        let first = applied
        while applied < changes.count, StoryReelBuilder.time(changes[applied]) <= time {
            touched.formUnion(reader.apply(changes[applied]))
            applied += 1
        }
        let told = (lines[time] ?? []).map(StoryReelBuilder.line)
        let chapter = chapter(told, changes[first..<applied], unserved: unserved, at: time)
        return StoryReel.Moment(
            clock: StoryReelBuilder.clock(time), lines: told + service(since: unserved),
            cues: changed(touched) + speaking(told.compactMap(\.who)), chapter: chapter)
    }

    private static func line(_ line: ResultValue) -> StoryReel.Line {
        StoryReel.Line(
            who: line["who"]?.text, text: StoryWords.line(line).words,
            nodes: line.list("clusterNodes").map { change in
                StoryReel.Change(before: change["before"]?.text ?? "", after: change["after"]?.text ?? "")
            })
    }

    /// What clients notice, which no server reports.
    private func service(since unserved: [Int]) -> [StoryReel.Line] {
        let (scene, now) = (reader.scene, reader.scene.unserved)
        let lost = now.filter { !unserved.contains($0) }
        let found = unserved.filter { !now.contains($0) }
        var texts: [String] = []
        if !lost.isEmpty {
            texts.append(
                now.count == scene.slots.count
                    ? "No slot takes writes any more."
                    : "\(ClusterScene.spoken(lost.map { scene.slots[$0] })) no writes any more.")
        }
        if !found.isEmpty {
            texts.append(
                now.isEmpty
                    ? "Every slot takes writes again."
                    : "\(ClusterScene.spoken(found.map { scene.slots[$0] })) writes again.")
        }
        return texts.map { StoryReel.Line(text: $0) }
    }

    // MARK: Cues

    /// In the order in which a page has them.
    private var parts: [ScenePart] {
        reader.scene.machines.indices.map(ScenePart.machine) + servers + reader.scene.slots.indices.map(ScenePart.slots)
            + [.summary]
    }

    private var servers: [ScenePart] { reader.scene.servers.indices.map(ScenePart.server) }

    private mutating func changed(_ touched: Set<ScenePart>) -> [StoryReel.Cue] {
        var cues: [StoryReel.Cue] = []
        for part in touched.isEmpty ? [] : parts where touched.contains(part) {
            let (old, new) = (seen[part] ?? [], reader.scene.traits(of: part))
            seen[part] = new
            for (index, trait) in new.enumerated() where !old.indices.contains(index) || old[index] != trait {
                cues.append(StoryReel.Cue(part: part, trait: trait))
            }
        }
        return cues
    }

    private mutating func speaking(_ names: [String]) -> [StoryReel.Cue] {
        let now = Set(names.compactMap(reader.server(named:)))
        defer { speakers = now }
        guard now != speakers else { return [] }
        return servers.filter { now.contains($0) != speakers.contains($0) }.map { cue($0, speaks: now.contains($0)) }
    }

    private func cue(_ server: ScenePart, speaks: Bool) -> StoryReel.Cue {
        StoryReel.Cue(part: server, trait: SceneTrait(StoryReel.speaks, speaks ? "yes" : "no"))
    }

    // MARK: Chapters

    private mutating func chapter(
        _ told: [StoryReel.Line], _ changes: ArraySlice<ResultValue>, unserved: [Int], at time: Double
    ) -> StoryChapter? {
        let now = reader.scene.unserved
        let candidates: [(kind: StoryChapter.Kind, title: String?)] = [
            (.fault, told.contains(where: \.isFault) ? "the fault" : nil),
            (
                .promotion,
                changes.first { $0["role"]?.text == "master" }.map { "\($0["server"]?.text ?? "?") is master" }
            ),
            (.recovery, now.isEmpty && !unserved.isEmpty ? "every slot takes writes" : nil),
            (.failure, changes.contains { $0["seen"]?.text == "failed" } ? "declared failed" : nil),
            (.suspicion, changes.contains { $0["seen"]?.text == "suspected" } ? "first suspicion" : nil),
            (.blackout, now.count > 1 && now.count == reader.scene.slots.count ? "no slot takes writes" : nil),
            (.loss, now.count > unserved.count ? "slots without a master" : nil),
        ]
        // Only the first occurrence of a kind becomes a chapter, except for faults, promotions and recoveries.
        let old = known.subtracting([.fault, .promotion, .recovery])
        known.formUnion(candidates.filter { $0.title != nil }.map(\.kind))
        return candidates.first { $0.title != nil && !old.contains($0.kind) }.map { candidate in
            StoryChapter(kind: candidate.kind, time: time, title: candidate.title ?? "")
        }
    }
}
