import Assessment

/// Finds the best of some candidates, and grades the others only until they are certain to lose.
///
/// A score only rises with each further grade. So the candidate with the lowest score so far is graded further, and it
/// has won once it has all its grades.
struct Scoreboard {
    /// The grades of a candidate, counted.
    struct Score {
        /// In the order of the checks.
        let regressions: [Deficit]
        let misses: Misses
    }

    /// The number of checks that fail in each way. Each field outweighs all later ones.
    struct Misses: Comparable {
        /// Only counted when candidates are ranked.
        var regressions: Int = 0
        /// An event that no change of roles can save counts one and a half times.
        let down: Double
        let warn: Int
        let drifts: Int
        let ifFull: Int

        static func < (one: Self, other: Self) -> Bool {
            if one.regressions != other.regressions { return one.regressions < other.regressions }
            if one.down != other.down { return one.down < other.down }
            if one.warn != other.warn { return one.warn < other.warn }
            if one.drifts != other.drifts { return one.drifts < other.drifts }
            return one.ifFull < other.ifFull
        }
    }

    private let examiner: Examiner
    private var grades: [Recipe: [Check: Grade]] = [:]

    init(_ examiner: Examiner) { self.examiner = examiner }

    /// The score with all grades.
    mutating func score(of candidate: Candidate) throws(Interrupted) -> Score {
        try grade(ungraded(candidate).map { ($0, candidate) })
        return scoreSoFar(candidate)
    }

    /// The first of the candidates with the lowest score.
    ///
    /// - Parameter candidates: at least one.
    mutating func best(of candidates: [Candidate], countingRegressions: Bool) throws(Interrupted) -> Candidate {
        precondition(!candidates.isEmpty, "the best of no candidates is undefined")
        while true {
            let ranks = candidates.map(scoreSoFar).map { score in
                var rank = score.misses
                if countingRegressions { rank.regressions = score.regressions.count }
                return rank
            }
            let lowest = ranks.min()
            let leaders = candidates.indices.filter { ranks[$0] == lowest }.map { candidates[$0] }
            if ungraded(leaders[0]).isEmpty { return leaders[0] }
            // A check that others have failed is the likeliest to rule a candidate out.
            var likelyFailures: [Check] = []
            if countingRegressions { likelyFailures += checks { $0.regression != nil } }
            likelyFailures += checks { $0.miss != nil }
            func nextQuestion(for candidate: Candidate) -> Examiner.Question? {
                likelyFailures.first(where: ungraded(candidate).contains).map { (check: $0, candidate: candidate) }
            }
            if nextQuestion(for: leaders[0]) == nil {
                // It has had all such checks, so it gets its remaining grades at once.
                _ = try score(of: leaders[0])
            } else {
                try grade(leaders.compactMap(nextQuestion))
            }
        }
    }

    private mutating func grade(_ questions: [Examiner.Question]) throws(Interrupted) {
        for (question, grade) in zip(questions, try examiner.grades(questions)) {
            grades[question.candidate.recipe, default: [:]][question.check] = grade
        }
    }

    private func ungraded(_ candidate: Candidate) -> [Check] {
        examiner.checks.filter { grades[candidate.recipe]?[$0] == nil }
    }

    /// The checks in which some candidate has such a grade.
    private func checks(where matches: (Grade) -> Bool) -> [Check] {
        examiner.checks.filter { check in grades.values.contains { $0[check].map(matches) ?? false } }
    }

    private func scoreSoFar(_ candidate: Candidate) -> Score {
        let known = examiner.checks.compactMap { grades[candidate.recipe]?[$0] }
        func count(_ severity: Severity) -> Int { known.count { $0.severity == severity } }
        let down = Double(count(.down)) + 1.5 * Double(count(.downWithAnyRoles))
        return Score(
            regressions: known.compactMap(\.regression),
            misses: Misses(down: down, warn: count(.warn), drifts: count(.drifts), ifFull: count(.ifFull)))
    }
}
