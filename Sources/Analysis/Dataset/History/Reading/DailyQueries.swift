/// Asks a server for one value a day. It splits a long time into several requests, to keep the server's memory low.
struct DailyQueries {
    /// A series of a reply. A long time can have several with the same labels.
    struct Series {
        var labels: [String: String]
        /// The days are indices of `days`.
        var points: [(day: Int, value: Double)]
    }

    static let secondsPerDay: Int = 86_400
    /// The days to ask for, since 1970, in UTC.
    var days: ClosedRange<Int>
    /// A whole minute, because some servers round times to the step. The latest minute may still lack samples.
    let end: Int
    private let send: (RangeQuery) throws(HistoryError) -> RangeReply
    /// The days of one request without a subquery. It is halved whenever the server refuses a query as too large.
    private var daysPerRequest: Int = 30

    init(now: Int, window: Int, send: @escaping (RangeQuery) throws(HistoryError) -> RangeReply) {
        end = now / 60 * 60 - 60
        days = (end / Self.secondsPerDay - window)...(end / Self.secondsPerDay)
        self.send = send
    }

    var today: Int { end / Self.secondsPerDay }

    func series(_ query: RangeQuery) throws(HistoryError) -> [RangeReply.Series] { try send(query).series() }

    /// - Parameters:
    ///   - period: the part of `days` to ask for; nil for all.
    ///   - expression: takes the duration that one value covers, such as `1d`.
    mutating func daily(in period: SamplePeriod? = nil, _ expression: (String) -> String) throws(HistoryError)
        -> [Series]
    {
        let (days, isRaw) = (period?.days ?? self.days, period?.isRaw ?? false)
        var found: [Series] = []
        let wholeDay = expression("1d")
        var first = days.lowerBound
        while first <= min(days.upperBound, today - 1) {
            // A subquery keeps hundreds of points for each day in the server's memory.
            let count = wholeDay.contains("[1d:") ? max(1, daysPerRequest / 3) : daysPerRequest
            let last = min(first + count - 1, days.upperBound, today - 1)
            let query = RangeQuery(
                expression: wholeDay, start: (first + 1) * Self.secondsPerDay, end: (last + 1) * Self.secondsPerDay,
                step: Self.secondsPerDay, isRaw: isRaw)
            do {
                found += try series(ofDays: query)
                first = last + 1
            } catch {
                guard error.isTooLarge, last > first else { throw error }
                daysPerRequest /= 2
            }
        }
        let elapsed = end % Self.secondsPerDay
        guard days.contains(today), elapsed > 0 else { return found }
        let rest = RangeQuery(expression: expression("\(elapsed)s"), start: end, end: end, step: 60, isRaw: isRaw)
        return found + (try series(ofDays: rest))
    }

    private func series(ofDays query: RangeQuery) throws(HistoryError) -> [Series] {
        let times = Double(query.start - 1)...Double(query.end + 1)
        return try series(query).map { series in
            var points: [(day: Int, value: Double)] = []
            for point in series.points where times.contains(point.time) {
                // A value at midnight covers the day before.
                points.append(((Int(point.time) - 30) / Self.secondsPerDay - days.lowerBound, point.value))
            }
            return Series(labels: series.metric, points: points)
        }
    }
}

/// One value for each server and day, by their indices.
struct ServerDays {
    /// NaN is no value. A server without values has an empty row.
    private var rows: [[Double]] = []

    init() {}

    /// Keeps the largest value if a server has several series.
    init(_ series: [DailyQueries.Series], dayCount: Int, server: ([String: String]) -> Int?) {
        for one in series where !one.points.isEmpty {
            guard let server = server(one.labels) else { continue }
            while rows.count <= server { rows.append([]) }
            if rows[server].isEmpty { rows[server] = Array(repeating: .nan, count: dayCount) }
            for (day, value) in one.points where day >= 0 && day < dayCount && !(rows[server][day] >= value) {
                rows[server][day] = value
            }
        }
    }

    var isEmpty: Bool { rows.isEmpty }

    subscript(server: Int, day: Int) -> Double? {
        guard server < rows.count, !rows[server].isEmpty else { return nil }
        let value = rows[server][day]
        return value.isNaN ? nil : value
    }

    func values(of servers: [Int], on day: Int) -> [Double] { servers.compactMap { self[$0, day] } }

    func largest(of servers: [Int], on day: Int) -> Double? {
        var largest: Double?
        for server in servers {
            if let value = self[server, day], value > largest ?? -1 { largest = value }
        }
        return largest
    }
}
