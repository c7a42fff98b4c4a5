import Wording

/// Builds the HTML player's moments from a run's events (its story) and the changes to its picture (its scene).
///
/// A moment is one step of the playback. It has lines of text, and cues, each of which sets one trait (such as the
/// role) of one part of the picture (such as a server). Key moments also start a chapter. Times are in ms after the
/// fault. `playback` applies the changes as it goes, so call it only once.
package struct StoryPlaybackBuilder {
    private let initialLines: [InitialNodeLine]
    private let horizon: Double
    private let eventsByTime: [Double: [StoryEvent]]
    /// In chronological order.
    private let changes: [SceneChange]
    private var reader: SceneReader
    private var appliedChangeCount = 0
    /// The servers that the previous moment's lines were about.
    private var highlighted: Set<ScenePart> = []
    /// The last state of each part of the picture.
    private var lastTraits: [ScenePart: [SceneTrait]] = [:]
    private var pastChapterKinds: Set<StoryChapter.Kind> = []

    package init(_ scene: Scene, before: [InitialNodeLine], story: [StoryEvent], horizon: Double) {
        initialLines = before
        self.horizon = horizon
        reader = SceneReader(scene)
        eventsByTime = Dictionary(grouping: story, by: \.time)
        changes = scene.changes
    }

    private static func clock(_ time: Double) -> String { "\(Digits.fixed(time / 1e3, 3)) s" }

    /// - Parameter end: a sentence that describes the outcome.
    package mutating func playback(end: String) -> StoryPlayback {
        let beginning = reader.scene
        let times = times
        var moments = [initialMoment]
        for time in times { moments.append(moment(at: time)) }
        moments[moments.count - 1].lines.append(StoryPlayback.Line(text: end))
        moments[moments.count - 1].chapter = StoryChapter(kind: .end, time: horizon, title: "the end")
        return StoryPlayback(beginning: beginning, ending: reader.scene, moments: StoryChapter.chosen(moments))
    }

    /// The times of story lines, of slots losing or gaining a master, and of the horizon.
    private var times: [Double] {
        var times = Set(eventsByTime.keys).union([horizon])
        var isServed = Dictionary(
            reader.scene.slots.map { ($0.range, $0.master != nil) }, uniquingKeysWith: { first, _ in first })
        for change in changes {
            guard case .slots(let range, let master, _) = change.event, let wasServed = isServed[range] else {
                continue
            }
            isServed[range] = master != nil
            if isServed[range] != wasServed { times.insert(change.time) }
        }
        return times.sorted()
    }

    // MARK: Moments

    private var initialMoment: StoryPlayback.Moment {
        mutating get {
            let nodes = initialLines.map {
                StoryPlayback.Change(before: "", after: "\($0.who)  \($0.line ?? "not running")")
            }
            let line = StoryPlayback.Line(text: "The cluster before the fault.", nodes: nodes)
            let cues = traitCues(Set(parts)) + servers.map { cue($0, speaks: false) }
            return StoryPlayback.Moment(clock: "Before", lines: [line], cues: cues)
        }
    }

    private mutating func moment(at time: Double) -> StoryPlayback.Moment {
        let unservedBefore = reader.scene.unserved
        var touched: Set<ScenePart> = []
        let firstChangeIndex = appliedChangeCount
        while appliedChangeCount < changes.count, changes[appliedChangeCount].time <= time {
            touched.formUnion(reader.apply(changes[appliedChangeCount]))
            appliedChangeCount += 1
        }
        let eventLines = (eventsByTime[time] ?? []).map(StoryPlaybackBuilder.line)
        let chapter = chapter(
            eventLines, changes[firstChangeIndex..<appliedChangeCount], unserved: unservedBefore, at: time)
        return StoryPlayback.Moment(
            clock: StoryPlaybackBuilder.clock(time), lines: eventLines + availabilityLines(since: unservedBefore),
            cues: traitCues(touched) + highlightCues(eventLines.compactMap(\.who)), chapter: chapter)
    }

    private static func line(_ event: StoryEvent) -> StoryPlayback.Line {
        StoryPlayback.Line(
            who: event.who, text: StoryLines.line(event).phrase,
            nodes: event.clusterNodes.map { StoryPlayback.Change(before: $0.before, after: $0.after) })
    }

    /// The changes that clients notice and no server reports.
    private func availabilityLines(since unservedBefore: [Int]) -> [StoryPlayback.Line] {
        let scene = reader.scene
        let unservedNow = reader.scene.unserved
        let lost = unservedNow.filter { !unservedBefore.contains($0) }
        let regained = unservedBefore.filter { !unservedNow.contains($0) }
        var texts: [String] = []
        if !lost.isEmpty {
            texts.append(
                unservedNow.count == scene.slots.count
                    ? "No slot accepts writes any more."
                    : "\(ClusterScene.displayName(lost.map { scene.slots[$0] })) no writes any more.")
        }
        if !regained.isEmpty {
            texts.append(
                unservedNow.isEmpty
                    ? "Every slot accepts writes again."
                    : "\(ClusterScene.displayName(regained.map { scene.slots[$0] })) writes again.")
        }
        return texts.map { StoryPlayback.Line(text: $0) }
    }

    // MARK: Cues

    /// The parts in page order.
    private var parts: [ScenePart] {
        reader.scene.machines.indices.map(ScenePart.machine) + servers + reader.scene.slots.indices.map(ScenePart.slots)
            + [.summary]
    }

    private var servers: [ScenePart] { reader.scene.servers.indices.map(ScenePart.server) }

    /// Instructions for the player to update those traits of the given parts that have changed.
    private mutating func traitCues(_ touched: Set<ScenePart>) -> [StoryPlayback.Cue] {
        guard !touched.isEmpty else { return [] }
        var cues: [StoryPlayback.Cue] = []
        for part in parts where touched.contains(part) {
            let old = lastTraits[part] ?? []
            let new = reader.scene.traits(of: part)
            lastTraits[part] = new
            for (index, trait) in new.enumerated() where !old.indices.contains(index) || old[index] != trait {
                cues.append(StoryPlayback.Cue(part: part, trait: trait))
            }
        }
        return cues
    }

    /// Cues that move the highlight to the named servers.
    private mutating func highlightCues(_ names: [String]) -> [StoryPlayback.Cue] {
        let mentioned = Set(names.compactMap(reader.server(named:)))
        defer { highlighted = mentioned }
        guard mentioned != highlighted else { return [] }
        return servers.filter { mentioned.contains($0) != highlighted.contains($0) }.map {
            cue($0, speaks: mentioned.contains($0))
        }
    }

    private func cue(_ server: ScenePart, speaks: Bool) -> StoryPlayback.Cue {
        StoryPlayback.Cue(part: server, trait: SceneTrait(StoryPlayback.speaks, speaks ? "yes" : "no"))
    }

    // MARK: Chapters

    /// The most important chapter that begins at this moment, if any.
    ///
    /// - Parameter unserved: the slot ranges that accepted no writes just before it.
    private mutating func chapter(
        _ eventLines: [StoryPlayback.Line], _ changes: ArraySlice<SceneChange>, unserved: [Int], at time: Double
    ) -> StoryChapter? {
        let unservedNow = reader.scene.unserved
        var promoted: String?
        var opinions: Set<SceneChange.Opinion> = []
        for change in changes {
            if case .role(let server, .master, _) = change.event { promoted = promoted ?? server }
            if case .opinion(_, let opinion, _) = change.event { opinions.insert(opinion) }
        }
        let isTotalOutage = unservedNow.count > 1 && unservedNow.count == reader.scene.slots.count
        let candidates: [(kind: StoryChapter.Kind, title: String?)] = [
            (.fault, eventLines.contains(where: \.isFault) ? "the fault" : nil),
            (.promotion, promoted.map { "\($0) is master" }),
            (.recovery, unservedNow.isEmpty && !unserved.isEmpty ? "every slot accepts writes" : nil),
            (.failure, opinions.contains(.failed) ? "flagged FAIL" : nil),
            (.suspicion, opinions.contains(.suspected) ? "first PFAIL" : nil),
            (.blackout, isTotalOutage ? "no slot accepts writes" : nil),
            (.loss, unservedNow.count > unserved.count ? "slots without a master" : nil),
        ]
        // Only the first occurrence of a kind becomes a chapter, except for faults, promotions and recoveries.
        let usedUpKinds = pastChapterKinds.subtracting([.fault, .promotion, .recovery])
        pastChapterKinds.formUnion(candidates.filter { $0.title != nil }.map(\.kind))
        return candidates.first { $0.title != nil && !usedUpKinds.contains($0.kind) }.map { candidate in
            StoryChapter(kind: candidate.kind, time: time, title: candidate.title ?? "")
        }
    }
}
