import RedisCluster
import RedisText
import Rollouts

/// Everything besides the keys that clients may rely on. It has passwords, so it is never printed or saved.
/// A part is nil if the server refuses to show it.
struct ServerProfile {
    let name: String
    var info: InfoReply
    /// By the directives' current names.
    var settings: [String: String]?
    /// The rules of each user.
    var users: [String: [String]]?
    /// The code of each library of functions.
    var libraries: [String: [UInt8]]?
    /// The names of the loaded modules, without built-in ones.
    var modules: Set<String>?
    /// The names of the search indexes.
    var indexes: Set<String>?

    var version: ServerVersion? { ServerVersion(product: info.program.name, version: info.program.version) }

    /// `settings`, or, if CONFIG is refused, the eviction and persistence settings that INFO shows.
    var knownSettings: [String: String] {
        let settingsInInfo: [String: String?] = [
            "maxmemory": info["maxmemory"], "maxmemory-policy": info["maxmemory_policy"],
            "appendonly": info["aof_enabled"].map { $0 == "0" ? "no" : "yes" },
        ]
        return settings ?? settingsInInfo.compactMapValues(\.self)
    }

    var report: ServerReport {
        var report = ServerReport()
        report.setInfo(info.names.map { ($0, info[$0] ?? "") })
        report.setConfig(knownSettings.map { ($0.key, $0.value) })
        report.users = users?.keys.sorted() ?? []
        return report
    }

    /// The user as a line of redis.conf, with a placeholder for each password.
    func line(ofUser user: String) -> String? {
        users?[user].map { rules in
            (["user", user] + rules.map { $0.hasPrefix("#") ? ">PASSWORD" : $0 }).joined(separator: " ")
        }
    }
}

extension ServerConnection {
    func info(of server: String) throws(CallFailure) -> InfoReply {
        let info = InfoReply(try send([["INFO", "all"]], to: [server])[0].get()[0])
        guard info["loading"] == "0" else { throw CallFailure("\(server) is loading its data, or refuses INFO") }
        return info
    }

    func profile(of server: String) throws(CallFailure) -> ServerProfile {
        let commands: [ExactCommand] = [
            ["CONFIG", "GET", "*"], ["ACL", "LIST"], ["FUNCTION", "LIST", "WITHCODE"], ["MODULE", "LIST"], ["FT._LIST"],
        ]
        let replies = try query(commands, on: server)
        let config = try replies[0].ifAllowed(on: server)
        let acl = try replies[1].ifAllowed(on: server)
        let functions = try replies[2].ifAllowed(on: server)
        let modules = try replies[3].ifAllowed(on: server)
        let indexes = try replies[4].ifAllowed(on: server)
        // A server that does not know FT._LIST has no indexes.
        let hidesIndexes = replies[4].error?.hasPrefix("NOPERM") == true
        var profile = ServerProfile(name: server, info: try info(of: server))
        let major = profile.version?.major ?? .max
        profile.settings = config.map { TunableDirectives.byCurrentName($0.pairs) }
        // ACLs exist since Redis 6, and functions since Redis 7.
        profile.users = major < 6 ? [:] : acl?.users
        profile.libraries = major < 7 ? [:] : functions?.libraries
        profile.modules = modules?.modules
        profile.indexes = hidesIndexes ? nil : Set(indexes?.texts ?? [])
        return profile
    }

    /// Nil if the server lacks the directive or refuses CONFIG.
    func setting(_ name: String, of server: String) throws(CallFailure) -> String? {
        try query([["CONFIG", "GET", name]], on: server)[0].ifAllowed(on: server)?.pairs[name]
    }
}

extension InfoReply {
    /// The numbers of the databases that have keys.
    var databases: [Int] { names.filter { $0.hasPrefix("db") }.compactMap { Int($0.dropFirst(2)) }.sorted() }
}

extension ExactReply {
    /// A CONFIG GET reply, in which names and values alternate.
    fileprivate var pairs: [String: String] {
        let words = texts
        let namesAndValues = stride(from: 1, to: words.count, by: 2).map { (words[$0 - 1], words[$0]) }
        return Dictionary(namesAndValues) { _, last in last }
    }

    /// The rules by user in an ACL LIST reply. Each line is `user NAME RULE...`.
    fileprivate var users: [String: [String]] {
        let lines = texts.map { $0.split(separator: " ").map(String.init) }.filter { $0.count > 1 }
        return Dictionary(lines.map { ($0[1], Array($0.dropFirst(2))) }) { _, last in last }
    }

    /// The code by library in a flattened FUNCTION LIST reply: `library_name NAME ... library_code CODE` for each.
    fileprivate var libraries: [String: [UInt8]] {
        let words = texts
        var codeByName: [String: [UInt8]] = [:]
        var libraryStart: Int = 0
        for index in words.indices.dropFirst() where words[index - 1] == "library_code" && words[index].hasPrefix("#!")
        {
            codeByName[words[libraryStart + 1]] = values[index]
            libraryStart = index + 1
        }
        return codeByName
    }

    /// The names in a flattened MODULE LIST reply: `name NAME ver VERSION` for each, and `path PATH` since Redis 7.
    fileprivate var modules: Set<String> {
        let words = texts
        let starts = words.indices.dropLast(3).filter { words[$0] == "name" && words[$0 + 2] == "ver" }
        // Redis gives a built-in module no path, and Valkey gives it its name.
        let loaded = starts.filter { start in
            let name = words[start + 1]
            let laterFields = words.dropFirst(start + 4)
            let isBuiltIn = laterFields.starts(with: ["path", ""]) || laterFields.starts(with: ["path", name])
            return !isBuiltIn
        }
        return Set(loaded.map { words[$0 + 1] })
    }
}
