package import SystemModel

/// Dates as people type them: `2026/12/27`, `27.12.2026`, `27 Dec 2026`, `Sunday, December 27th, 2026`.
package enum DateText {
    private static let months = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]
    private static let weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]

    /// The days that a text may mean, ascending: two for `03/04/2026`, none if it is no date with a four-digit year.
    package static func days(_ text: String) -> [CivilDate] {
        let time = /[t ] *\d{1,2}:\d\d(:\d\d(\.\d+)?)?( ?[ap]m)?( ?(z|utc|gmt))?( ?[+-]\d\d(:?\d\d)?)?/
        // Drop the time of day, and split 20261227 into its parts.
        let date = text.prefix(100).lowercased().replacing(time, with: " ")
            .replacing(/^(\d{4})(\d\d)(\d\d)$/) { "\($0.1)-\($0.2)-\($0.3)" }
        var numbers: [Substring] = []
        var namedMonths: [Int] = []
        for word in date.matches(of: /[0-9]+|[a-z]+/).map(\.output)
        where !["st", "nd", "rd", "th", "of"].contains(word) {
            if word.allSatisfy(\.isNumber) {
                numbers.append(word)
            } else if word.count >= 3, let month = months.firstIndex(where: { $0.hasPrefix(word) }) {
                namedMonths.append(month + 1)
            } else if word.count < 3 || !weekdays.contains(where: { $0.hasPrefix(word) }) {
                return []
            }
        }
        guard let year = [numbers.first, numbers.last].compactMap(\.self).first(where: { $0.count == 4 }) else {
            return []
        }
        let monthAndDay = namedMonths + numbers.filter { $0.count <= 2 }.compactMap { Int($0) }
        guard numbers.count + namedMonths.count == 3, monthAndDay.count == 2, namedMonths.count < 2 else { return [] }
        // The month is certain if it is named, or if the year comes first as in ISO 8601.
        let isUnambiguous = !namedMonths.isEmpty || numbers[0] == year || monthAndDay[0] == monthAndDay[1]
        var readings = [monthAndDay]
        if !isUnambiguous { readings.append(monthAndDay.reversed()) }
        return readings.compactMap { reading in
            let padded = reading.map { $0 < 10 ? "0\($0)" : "\($0)" }
            return CivilDate("\(year)-\(padded[0])-\(padded[1])")
        }.sorted()
    }
}
