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
        let plain = text.prefix(100).lowercased().replacing(time, with: " ")
            .replacing(/^(\d{4})(\d\d)(\d\d)$/) { "\($0.1)-\($0.2)-\($0.3)" }
        var numbers: [Substring] = []
        var named: [Int] = []
        for word in plain.matches(of: /[0-9]+|[a-z]+/).map(\.output)
        where !["st", "nd", "rd", "th", "of"].contains(word) {
            if word.allSatisfy(\.isNumber) {
                numbers.append(word)
            } else if word.count >= 3, let month = months.firstIndex(where: { $0.hasPrefix(word) }) {
                named.append(month + 1)
            } else if word.count < 3 || !weekdays.contains(where: { $0.hasPrefix(word) }) {
                return []
            }
        }
        guard let year = [numbers.first, numbers.last].compactMap(\.self).first(where: { $0.count == 4 }) else {
            return []
        }
        let rest = named + numbers.filter { $0.count <= 2 }.compactMap { Int($0) }
        guard numbers.count + named.count == 3, rest.count == 2, named.count < 2 else { return [] }
        let isOrdered = !named.isEmpty || numbers[0] == year || rest[0] == rest[1]
        return (isOrdered ? [rest] : [rest, rest.reversed()]).compactMap { monthAndDay in
            CivilDate(([String(year)] + monthAndDay.map { $0 < 10 ? "0\($0)" : "\($0)" }).joined(separator: "-"))
        }.sorted()
    }
}
