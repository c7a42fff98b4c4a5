import Wording

/// The events of one run as a sequence of moments for the HTML player. Each moment has its text, and its changes
/// to the picture of the cluster.
package struct StoryPlayback: Sendable, Equatable {
    package struct Line: Sendable, Equatable {
        /// Nil for events that belong to no server.
        package var who: String?
        package var text: String
        /// Lines of CLUSTER NODES.
        package var nodes: [Change] = []

        var isFault: Bool { text.hasPrefix(Line.fault) }
        package static let fault = "FAULT: "
    }

    /// A line of CLUSTER NODES before and after an event. Either may be empty.
    package struct Change: Sendable, Equatable {
        package var before: String
        package var after: String
    }

    /// A change of one trait of a part at a moment.
    struct Cue: Sendable, Equatable {
        var part: ScenePart
        var trait: SceneTrait
    }

    package struct Moment: Sendable, Equatable {
        /// The formatted time.
        package var clock: String
        package var lines: [Line]
        var cues: [Cue]
        /// Nil for moments between chapters.
        var chapter: StoryChapter?

        /// The relative time for which the player shows this moment: longest for a chapter, and shortest if only the
        /// highlighted servers change.
        var weight: Int {
            guard chapter == nil else { return 7 }
            return cues.contains { $0.trait.name != StoryPlayback.speaks } ? 3 : 1
        }
    }

    /// The trait that marks the servers that a moment's lines are about.
    static let speaks = "speaks"

    package let beginning: ClusterScene
    package let ending: ClusterScene
    /// The first moment is before the fault, and its cues set up the whole picture. The last is the horizon.
    package let moments: [Moment]
}

/// A key moment, such as the first PFAIL or a promotion, to which the player has a link.
struct StoryChapter: Sendable, Equatable {
    enum Kind: CaseIterable { case fault, loss, suspicion, failure, blackout, promotion, recovery, end }

    var kind: Kind
    /// In ms after the fault.
    var time: Double
    var title: String

    /// The time in the chapter list, without milliseconds.
    var clock: String { "\(Digits.fixed(time / 1e3, 1)) s" }

    /// More chapters would overlap.
    private static let maxChapters = 9

    /// All chapters or, if there are many, the first and the last of each kind.
    static func chosen(_ moments: [StoryPlayback.Moment]) -> [StoryPlayback.Moment] {
        let positions = moments.indices.filter { moments[$0].chapter != nil }
        guard positions.count > maxChapters else { return moments }
        let kept = Kind.allCases.flatMap { kind in
            let alike = positions.filter { moments[$0].chapter?.kind == kind }
            return [alike.first, alike.last].compactMap(\.self)
        }
        var chosen = moments
        for index in positions where !kept.contains(index) { chosen[index].chapter = nil }
        return chosen
    }
}
