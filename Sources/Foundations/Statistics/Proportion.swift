import CGSL

/// A number of successes in a number of trials.
package struct Proportion: Sendable, Equatable {
    package let successes: Int
    package let trials: Int

    /// Nil unless 0 <= successes <= trials and there was a trial.
    package init?(_ successes: Int, of trials: Int) {
        guard successes >= 0, trials > 0, successes <= trials else { return nil }
        self.successes = successes
        self.trials = trials
    }

    package var value: Double { Double(successes) / Double(trials) }

    /// The binomial probabilities of at most and of at least this many successes, given the probability of each.
    package func tails(probability: Double) -> (atMost: Double, atLeast: Double) {
        let p = min(max(probability, 0), 1)
        func chance(atLeast k: Int) -> Double {
            if k <= 0 { return 1 }
            return k > trials ? 0 : beta_probability(p, Double(k), Double(trials - k + 1))
        }
        return (1 - chance(atLeast: successes + 1), chance(atLeast: successes))
    }

    /// Wilson's score interval: about the stated confidence on average, never outside 0 ... 1, sensible at both ends.
    package func wilson(confidence: Double = 0.95) -> Interval {
        let interval = Interval.wilson(
            share: value, trials: Double(trials), deviations: normal_quantile(0.5 + confidence / 2, 1))
        return Interval(low: successes == 0 ? 0 : interval.low, high: successes == trials ? 1 : interval.high)
    }

    /// Clopper and Pearson's interval: at least the stated confidence, whatever the true value.
    package func clopperPearson(confidence: Double = 0.95) -> Interval {
        let error = (1 - confidence) / 2
        let k = Double(successes)
        let n = Double(trials)
        return Interval(
            low: successes == 0 ? 0 : beta_quantile(error, k, n - k + 1),
            high: successes == trials ? 1 : beta_quantile(1 - error, k + 1, n - k))
    }
}

extension Interval {
    /// Wilson's score interval of a proportion of `n` independent trials, where `n` need not be a whole number.
    ///
    /// - Parameter z: standard deviations to each side: 1.96 for 95 %, 3.29 for 99.9 %.
    package static func wilson(share: Double, trials n: Double, deviations z: Double) -> Interval {
        let centre = (share + z * z / (2 * n)) / (1 + z * z / n)
        let half = z / (1 + z * z / n) * (share * (1 - share) / n + z * z / (4 * n * n)).squareRoot()
        return Interval(low: max(centre - half, 0), high: min(centre + half, 1))
    }
}
