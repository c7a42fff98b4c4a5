import Glibc

/// A logarithmic scale of loads to try, from `highest` / 2048 to `highest`. Neighbouring loads differ by 1.5 %.
/// A step is the index of a load. It is "met" if the cluster meets its targets under that load.
struct LoadScale {
    let highest: Double

    private static let steps = 512
    private static let span = 2048.0

    private func load(_ step: Int) -> Double {
        highest * pow(Self.span, Double(step - Self.steps) / Double(Self.steps))
    }

    /// The last step up to this fraction of the highest load.
    static func step(at fraction: Double) -> Int {
        let below = Double(steps) * log(min(1, max(1 / span, fraction))) / log(span)
        return max(0, steps + Int(below.rounded(.down)))
    }

    /// The load to report when `step` is met and the next step is not.
    func between(_ step: Int) -> Double {
        step == Self.steps ? highest : (load(step) * load(step + 1)).squareRoot()
    }

    /// The highest step that is met, assuming that all steps above a failing one also fail; nil if the lowest fails.
    ///
    /// - Parameter guess: where to begin; nil searches the whole scale.
    func last(near guess: Int?, isMet: (Double) -> Bool) -> Int? {
        // Invariant: `low` is met and `high` is not. This is assumed for steps beyond the ends of the scale.
        var low = -1
        var high = Self.steps + 1
        if let guess {
            // Move away from `guess` in doubling strides until the result changes.
            var step = guess
            var width = 1
            let goesUp = isMet(load(guess))
            while low < step, step < high {
                if step != guess, isMet(load(step)) != goesUp {
                    if goesUp { high = step } else { low = step }
                    break
                }
                if goesUp { low = step } else { high = step }
                step += goesUp ? width : -width
                width *= 2
            }
        } else if !isMet(load(0)) {
            return nil
        } else {
            low = 0
            if isMet(load(Self.steps)) { return Self.steps }
            high = Self.steps
        }
        while high - low > 1 {
            let middle = (low + high) / 2
            if isMet(load(middle)) { low = middle } else { high = middle }
        }
        return low < 0 ? nil : low
    }
}
