import RedisClient

extension InfoReply {
    /// The calls and total time in µs of every command, by name. A subcommand counts as its command. Module commands
    /// may be in capitals.
    var commands: [String: (calls: Double, microseconds: Double)] {
        var commands: [String: (calls: Double, microseconds: Double)] = [:]
        for name in names where name.hasPrefix("cmdstat_") {
            guard let command = name.dropFirst("cmdstat_".count).split(separator: "|").first else { continue }
            let key = command.lowercased()
            let before = commands[key] ?? (0, 0)
            commands[key] = (
                before.calls + (part("calls", of: name) ?? 0), before.microseconds + (part("usec", of: name) ?? 0)
            )
        }
        return commands
    }

    /// The key counts of a database.
    struct Database {
        var number: Int
        var keys: Double
        var expires: Double
    }

    /// The databases that hold keys, in order. A cluster has only the first, except on Valkey 9 and later
    /// (`cluster-databases`).
    var databases: [Database] {
        names.compactMap { name -> Database? in
            guard name.hasPrefix("db"), let number = Int(name.dropFirst(2)), let keys = part("keys", of: name) else {
                return nil
            }
            return Database(number: number, keys: keys, expires: part("expires", of: name) ?? 0)
        }.sorted { $0.number < $1.number }
    }
}
