package import RedisCluster

/// How often a command was called, and the time that all these calls took.
typealias CommandTotals = (calls: Double, microseconds: Double)

extension InfoReply {
    /// The calls and total time in µs of every command, by name. A subcommand counts as its command. Module commands
    /// may be in capitals.
    var commands: [String: CommandTotals] {
        var commands: [String: CommandTotals] = [:]
        for name in names where name.hasPrefix("cmdstat_") {
            guard let command = name.dropFirst("cmdstat_".count).split(separator: "|").first else { continue }
            let key = command.lowercased()
            var totals = commands[key] ?? (calls: 0, microseconds: 0)
            totals.calls += amount("calls", of: name) ?? 0
            totals.microseconds += amount("usec", of: name) ?? 0
            commands[key] = totals
        }
        return commands
    }

    /// Nil if the field is missing, or is not a number from 0 up.
    func amount(_ name: String) -> Double? { number(name).flatMap { (0...1e18).contains($0) ? $0 : nil } }

    func amount(_ part: String, of name: String) -> Double? {
        self.part(part, of: name).flatMap { (0...1e18).contains($0) ? $0 : nil }
    }

    /// The key counts of a database.
    package struct Database: Sendable {
        package var number: Int
        package var keys: Double
        var expires: Double
        /// The mean seconds that its keys with a TTL have left; 0 if unknown.
        var secondsLeft: Double
    }

    /// The databases that hold keys, in order. A cluster has only the first, except on Valkey 9 and later
    /// (`cluster-databases`).
    package var databases: [Database] {
        names.compactMap { name -> Database? in
            guard name.hasPrefix("db"), let number = Int(name.dropFirst(2)), let keys = amount("keys", of: name) else {
                return nil
            }
            return Database(
                number: number, keys: keys, expires: amount("expires", of: name) ?? 0,
                secondsLeft: (amount("avg_ttl", of: name) ?? 0) / 1000)
        }.sorted { $0.number < $1.number }
    }
}
