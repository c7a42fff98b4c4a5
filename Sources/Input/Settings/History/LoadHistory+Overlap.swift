package import SystemModel

extension LoadHistory {
    /// Adds the metric `overlap` to the cluster's days.
    ///
    /// - Parameter moments: the requests at the same times, by the day since 1970.
    package mutating func addOverlap(of moments: [Int: [(reads: Double, writes: Double)]]) {
        for index in total.indices {
            guard let day = moments[total[index].date.days], day.count >= 12,
                let reads = day.map(\.reads).max(), let writes = day.map(\.writes).max(), reads > 0, writes > 0
            else { continue }
            let overlap: Double = day.reduce(0) { max($0, min($1.reads / reads, $1.writes / writes)) }
            total[index].figures[.overlap] = Figure(peak: overlap)
        }
    }
}
