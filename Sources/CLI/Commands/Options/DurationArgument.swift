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

extension DurationList: ExpressibleByArgument {
    func validate(_ option: String, _ range: ClosedRange<Int64>, _ phrase: String) throws {
        guard !values.isEmpty, values.allSatisfy(range.contains) else {
            throw ValidationError("\(option) \(text): use durations from \(phrase), such as 1s,2s,5s")
        }
    }
}
