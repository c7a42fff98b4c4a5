import Glibc

/// The loads that a search tries, as multiples of today's load, from about `highest` / 2000 to `highest`.
///
/// They are the same requests per second in every search, so that clusters whose masters are alike share their runs.
struct LoadScale {
    private let highest: Double
    private let requests: Double
    private let steps: ClosedRange<Int>

    /// The ratio of neighbouring loads.
    private static let ratio: Double = 1.015
    /// A search moves by so many steps, which are about the noise between two runs.
    private static let stride: Int = 4
    /// It tries the loads within a stride only if the use grows by more than this factor there.
    private static let steepGrowth: Double = 4

    /// - Parameter requests: per second, at today's load.
    init(highest: Double, requests: Double) {
        self.highest = highest
        self.requests = requests
        let last: Int = Self.stride * Int(Self.strides(to: highest * requests).rounded(.up))
        steps = last - 128 * Self.stride...last
    }

    private static func strides(to requests: Double) -> Double { log(requests) / log(ratio) / Double(stride) }

    private func load(_ step: Int) -> Double { min(highest, pow(Self.ratio, Double(step)) / requests) }

    /// The load at which `use` passes 1, interpolated between two steps; 0 if it exceeds 1 at the lowest load. All
    /// loads above a failing one are assumed to fail.
    ///
    /// - Parameter guess: the load at which to begin; nil searches the whole scale.
    func limit(near guess: Double?, use: (Double) -> Double) -> Double {
        // The loads below the scale count as met, and those above it as missed.
        var met: (step: Int, use: Double) = (steps.lowerBound - Self.stride, 0)
        var missed: (step: Int, use: Double) = (steps.upperBound + Self.stride, .infinity)
        func isMet(_ step: Int) -> Bool {
            let found: Double = use(load(step))
            if found <= 1 { met = (step, found) } else { missed = (step, found) }
            return found <= 1
        }
        if let guess {
            let strides: Double = Self.strides(to: min(max(guess, load(steps.lowerBound)), highest) * requests)
            let first: Int = Self.stride * Int(strides.rounded())
            let stride: Int = isMet(first) ? Self.stride : -Self.stride
            // Move away from the guess, ever faster, until the result changes.
            var distance: Int = 1
            while (met.step + 1..<missed.step).contains(first + stride * distance) {
                _ = isMet(first + stride * distance)
                distance += max(1, distance / 2)
            }
        } else if isMet(steps.lowerBound) {
            _ = isMet(steps.upperBound)
        }
        while missed.step - met.step > Self.stride {
            _ = isMet(met.step + (missed.step - met.step) / (2 * Self.stride) * Self.stride)
        }
        guard steps.contains(met.step) else { return 0 }
        guard steps.contains(missed.step) else { return highest }
        while missed.step - met.step > 1, missed.use > Self.steepGrowth * met.use {
            _ = isMet(met.step + (missed.step - met.step) / 2)
        }
        let fraction: Double = log(met.use) / log(met.use / missed.use)
        return load(met.step) * pow(load(missed.step) / load(met.step), fraction.isNaN ? 0 : fraction)
    }
}
