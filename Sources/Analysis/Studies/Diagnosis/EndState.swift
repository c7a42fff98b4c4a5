import Assessment
import ClusterModel
import SystemModel

/// The problems that remain when a run ends, in a sentence: which slots, which pods, why, and until when.
package struct EndState: Sendable, Equatable {
    /// The most frequent one.
    package let sentence: String
    /// The runs that end with a problem, and how many of them end with this one.
    package let count: Int
    package let same: Int

    /// The number of runs to inspect; their end states hardly differ.
    static let inspectedRuns = 8

    /// Nil if nothing remains.
    package init?(_ sentences: [String?]) {
        let problems = sentences.compactMap(\.self)
        var counts: [(sentence: String, count: Int)] = []
        for sentence in problems {
            if let index = counts.firstIndex(where: { $0.sentence == sentence }) {
                counts[index].count += 1
            } else {
                counts.append((sentence, 1))
            }
        }
        // The first one wins a tie.
        guard let first = counts.first else { return nil }
        let most = counts.dropFirst().reduce(first) { $1.count > $0.count ? $1 : $0 }
        sentence = most.sentence
        count = problems.count
        same = most.count
    }
}
