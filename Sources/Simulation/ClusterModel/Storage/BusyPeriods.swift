/// One server that works on one request at a time, in the order of arrival.
///
/// Requests are submitted in simulation order, which is not quite arrival order: a process that is blocked until an
/// outage ends submits its next request long before that time. So the server tracks its busy periods, and a request
/// takes the first sufficient gap after its arrival.
struct BusyPeriods {
    private struct Period {
        var start: Int64
        var end: Int64
    }

    /// Ascending and disjoint. Past periods are dropped, so there are rarely more than a few.
    private var periods: [Period] = []

    /// When its last work ends.
    var end: Int64 { periods.last?.end ?? 0 }

    mutating func removeAll() { periods.removeAll(keepingCapacity: true) }

    /// When `service` ns of work that arrives at `arrival` is done. No request may arrive before `now`.
    mutating func serve(arrival: Int64, service: Int64, now: Int64) -> Int64 {
        guard service > 0 else { return arrival }
        // Usually the server is idle, and one finished period is left to reuse.
        if periods.count == 1, periods[0].end <= now {
            periods[0] = Period(start: arrival, end: arrival + service)
            return arrival + service
        }
        if let oldest = periods.first, oldest.end <= now { periods.removeAll { $0.end <= now } }
        var start = arrival
        var position = 0
        while position < periods.count, periods[position].start < start + service {
            start = max(start, periods[position].end)
            position += 1
        }
        let end = start + service
        if position > 0, periods[position - 1].end == start {
            periods[position - 1].end = end
        } else if position == periods.count {
            periods.append(Period(start: start, end: end))
        } else {
            periods.insert(Period(start: start, end: end), at: position)
        }
        return end
    }
}
