/// Selects the incidents to delete: oldest first, by age or total size, whichever limit is reached first.
package struct Retention: Sendable {
    /// All files of one incident.
    package struct StoredIncident: Sendable, Equatable {
        package var name: String
        package var bytes: Int64
        /// Seconds since 1970.
        package var time: Int64

        package init(name: String, bytes: Int64, time: Int64) {
            self.name = name
            self.bytes = bytes
            self.time = time
        }
    }

    package var longest: Int64
    package var largest: Int64

    /// - Parameters:
    ///   - longest: the maximum age in seconds.
    ///   - largest: the maximum total size in bytes.
    package init(longest: Int64, largest: Int64) {
        self.longest = longest
        self.largest = largest
    }

    /// - Parameter growing: the incident that is being written, which is never deleted.
    package func outdated(_ all: [StoredIncident], now: Int64, growing: String?) -> [StoredIncident] {
        var remainingBytes = all.reduce(0) { $0 + $1.bytes }
        var outdated: [StoredIncident] = []
        let oldestFirst = all.sorted { ($0.time, $0.name) < ($1.time, $1.name) }
        for incident in oldestFirst where incident.name != growing {
            guard now - incident.time > longest || remainingBytes > largest else { continue }
            remainingBytes -= incident.bytes
            outdated.append(incident)
        }
        return outdated
    }
}
