import ArgumentParser
import Requests
import SavedText

/// A duration on the command line: a number with its unit, as in models.
struct DurationArgument: ExpressibleByArgument {
    var nanoseconds: Int64

    init(nanoseconds: Int64) { self.nanoseconds = nanoseconds }

    init(_ duration: Duration) { nanoseconds = Int64(duration / .nanoseconds(1)) }

    init?(argument: String) {
        // Like kubectl's flags, these take 1m as a minute.
        let isMinutes: Bool = argument.hasSuffix("m") && Double(argument.dropLast()) != nil
        let text: String = isMinutes ? "\(argument.dropLast())min" : argument
        guard let nanoseconds = DurationText.nanoseconds(text) else { return nil }
        self.nanoseconds = nanoseconds
    }

    var defaultValueDescription: String { DurationText.text(ofNanoseconds: Double(nanoseconds)) }
}
