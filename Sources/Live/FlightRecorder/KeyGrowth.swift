/// A cluster's key counts on earlier days, from which the growth rate follows.
package struct KeyGrowth: Sendable, Equatable {
    package struct Day: Sendable, Equatable {
        /// Seconds since 1970.
        package var time: Int64
        package var keys: Double

        package init(time: Int64, keys: Double) {
            self.time = time
            self.keys = keys
        }
    }

    private static let secondsPerDay: Int64 = 86_400
    /// Days per month, as in the models.
    private static let daysPerMonth = 30.44
    /// The days of history to keep: older data says little about current growth.
    private static let daysKept: Int64 = 30

    package private(set) var days: [Day] = []

    package init() {}

    /// Parses lines in the format of `text`, and ignores other lines.
    package init(_ text: String) {
        for line in text.split(separator: "\n") {
            let words = line.split(separator: " ")
            if words.count == 2, let time = Int64(words[0]), let keys = Double(words[1]), keys.isFinite {
                days.append(Day(time: time, keys: keys))
            }
        }
    }

    package var text: String { days.map { "\($0.time) \($0.keys)\n" }.joined() }

    /// Keeps one entry per day.
    package mutating func add(_ new: Day) {
        days.removeAll { $0.time > new.time || new.time - $0.time > KeyGrowth.daysKept * KeyGrowth.secondsPerDay }
        if let last = days.last, new.time - last.time < KeyGrowth.secondsPerDay { return }
        days.append(new)
    }

    /// Keys added per month since the oldest day; nil within the first day, or if the count has not grown.
    package func perMonth(at time: Int64, keys: Double) -> Double? {
        guard let first = days.first, time - first.time >= KeyGrowth.secondsPerDay, keys > first.keys else {
            return nil
        }
        return (keys - first.keys) / (Double(time - first.time) / Double(KeyGrowth.secondsPerDay))
            * KeyGrowth.daysPerMonth
    }
}
