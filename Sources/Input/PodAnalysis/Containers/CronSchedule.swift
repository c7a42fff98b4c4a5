import SavedText

/// The schedule of a CronJob.
enum CronSchedule {
    private static let macros = [
        "@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
        "@monthly": "0 0 1 * *",
    ]
    private static let weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]
    private static let minutesPerDay = 24 * 60

    /// The longest time between two runs, in minutes; nil if the schedule is invalid, or skips months.
    static func longestGap(_ text: String) -> Int? {
        var schedule = (macros[text.trimmed] ?? text).lowercased()
        for (number, name) in weekdays.enumerated() { schedule.replace(name, with: "\(number)") }
        let fields = schedule.split(whereSeparator: \.isWhitespace)
        guard fields.count == 5, let minutes = values(fields[0], in: 0...59), let hours = values(fields[1], in: 0...23),
            let dates = values(fields[2], in: 1...31), values(fields[3], in: 1...12)?.count == 12,
            let days = values(fields[4], in: 0...6)
        else { return nil }
        // If both the date and the weekday are restricted, either may match, so the weekdays give a bound.
        let isMonthly = days.count == 7 && dates.count < 31
        let runDays = isMonthly ? dates : days
        let period = (isMonthly ? 31 : 7) * minutesPerDay
        let times = runDays.flatMap { day in hours.flatMap { hour in minutes.map { (day * 24 + hour) * 60 + $0 } } }
        // The last run is followed by the first one of the next period.
        let nextTimes = times.dropFirst() + [times[0] + period]
        return zip(times, nextTimes).map { time, next in next - time }.max()
    }

    /// The values of a field in ascending order; never empty.
    private static func values(_ field: Substring, in range: ClosedRange<Int>) -> [Int]? {
        var found = Set<Int>()
        for item in field.split(separator: ",") {
            // An item is `*`, `N` or `FIRST-LAST`, with an optional `/STEP`.
            let parts = item.split(separator: "/")
            guard (1...2).contains(parts.count), let step = parts.count == 2 ? Int(parts[1]) : 1, step > 0 else {
                return nil
            }
            var ends = ["*", "?"].contains(parts[0]) ? [range.lowerBound, range.upperBound] : []
            // -1 is outside every range, so the guard below rejects a bound that is not a number.
            if ends.isEmpty { ends = parts[0].split(separator: "-").map { Int($0) ?? -1 } }
            if ends.count == 1 { ends.append(parts.count == 2 ? range.upperBound : ends[0]) }
            guard ends.count == 2, ends.allSatisfy(range.contains), ends[0] <= ends[1] else { return nil }
            found.formUnion(stride(from: ends[0], through: ends[1], by: step))
        }
        return found.isEmpty ? nil : found.sorted()
    }
}
