import SavedText
import SystemModel

/// Two clusters may have the same namespace and pods, and differ in a label that Rehearse does not know.
extension ScrapedServers {
    /// A replaced pod has two addresses on one day, but not the same two on the next.
    func refuseSecondCluster(matching typed: String, _ queries: DailyQueries) throws(HistoryError) {
        var hosts: [String: [Int: Set<String>]] = [:]
        for series in samples {
            let host: String = ScrapedInstance(series.labels["instance"] ?? "").host
            for point in series.points where point.value > 2 {
                hosts[series.labels[label] ?? "", default: [:]][point.day, default: []].insert(host)
            }
        }
        let doubled: [(pod: String, day: Int)] = values.compactMap { pod in
            let byDay: [Int: Set<String>] = hosts[pod] ?? [:]
            let days = byDay.filter { day, own in Self.areSeveralPods(own.intersection(byDay[day - 1] ?? [])) }
            return days.keys.max().map { (pod, queries.days.lowerBound + $0) }
        }
        guard doubled.count > 1, let (pod, day) = doubled.max(by: { $0.day < $1.day }) else { return }
        let matcher: String = distinguishingMatcher(of: pod, on: day, queries) ?? "LABEL=\"VALUE\""
        let since: Int = queries.today - day - 1
        throw HistoryError(
            "{\(typed)} matches more than one cluster: \(YAMLNode.shortened(pod)) has two addresses at once on "
                + "\(CivilDate(days: day)); choose one with --history-selector '\(typed),\(matcher)'"
                + (since > 1 ? ", or read only the time since then with --history-window \(since)d" : ""))
    }

    /// One pod may be scraped by its name, by IPv4 and by IPv6.
    private static func areSeveralPods(_ hosts: Set<String>) -> Bool {
        hosts.count { $0.contains(":") } > 1 || hosts.count { $0.allSatisfy { $0.isNumber || $0 == "." } } > 1
    }

    /// Of the labels in which the pod's series differ, that with the fewest values is the likeliest to name a cluster.
    private func distinguishingMatcher(of pod: String, on day: Int, _ queries: DailyQueries) -> String? {
        let time: Int = day * DailyQueries.secondsPerDay
        let expression: String = "count_over_time(redis_memory_used_bytes{\(selector)}[1d])"
        let query = RangeQuery(expression: expression, start: time, end: time, step: 60)
        let all: [[String: String]] = ((try? queries.series(query)) ?? []).map(\.metric)
        let own: [[String: String]] = all.filter { $0[label] == pod }
        func values(_ name: String, in series: [[String: String]]) -> Set<String> { Set(series.map { $0[name] ?? "" }) }
        let names: [String] = Set(own.flatMap(\.keys)).filter { $0 != "instance" && values($0, in: own).count > 1 }
            .sorted()
        guard let name = names.min(by: { values($0, in: all).count < values($1, in: all).count }),
            let value = values(name, in: own).min(),
            (name + value).allSatisfy({ $0.isLetter || $0.isNumber || "_-./:".contains($0) })
        else { return nil }
        return "\(name)=\"\(value)\""
    }
}
