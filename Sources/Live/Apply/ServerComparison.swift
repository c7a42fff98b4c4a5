import RedisCluster
import RedisText
import Rollouts
import Wording

/// The differences between a server and a reference, apart from planned ones, per-server settings, and the
/// defaults of another version.
struct ServerComparison {
    private(set) var result = Inspection.Result()

    private let server: ServerProfile
    private let reference: ServerProfile
    /// Whether the plan intends a difference in a directive, or in a user named as `user:NAME`.
    private let isPlanned: (String) -> Bool

    /// These name a server, its place or its files, or follow from its role or its product.
    private static let perServerDirectives: Set<String> = [
        "bind", "bind-source-addr", "port", "tls-port", "cluster-port", "rdma-bind", "rdma-port", "unixsocket", "dir",
        "pidfile", "logfile", "dbfilename", "appendfilename", "appenddirname", "aclfile", "cluster-config-file",
        "tls-cert-file", "tls-key-file", "tls-key-file-pass", "tls-client-cert-file", "tls-client-key-file",
        "tls-client-key-file-pass", "tls-ca-cert-file", "tls-ca-cert-dir", "tls-dh-params-file", "availability-zone",
        "replicaof", "slaveof", "replica-priority", "cluster-replica-no-failover", "syslog-ident", "daemonize",
        "supervised", "databases",
    ]
    /// Versions differ in whether they print these rules.
    private static let impliedRules: Set<String> = ["sanitize-payload", "resetchannels", "alldbs"]
    /// The minimum number of bytes that adding or deleting a key adds to the replication stream.
    private static let bytesPerKey: Double = 7
    /// Up to 25 % of a master's keys with a TTL may have expired without being deleted yet. A restart drops those.
    private static let minimumUnexpiredFraction: Double = 0.75

    init(_ server: ServerProfile, with reference: ServerProfile, isPlanned: @escaping (String) -> Bool) {
        self.server = server
        self.reference = reference
        self.isPlanned = isPlanned
        compareSettings()
        compareUsers()
        compareLibraries()
        if let both = read(\.modules, "modules", by: "MODULE LIST"), !isPlanned("loadmodule") {
            for name in both.wanted.subtracting(both.actual).sorted() { addMissing("module", name) }
        }
        if let both = read(\.indexes, "search indexes", by: "FT._LIST") {
            for name in both.wanted.subtracting(both.actual).sorted() { addMissing("index", name) }
        }
    }

    /// One part of the server's profile (`actual`) and of the reference's (`wanted`). If either server refuses to show
    /// the part, this lists it as unchecked and returns nil.
    private mutating func read<Part>(_ part: (ServerProfile) -> Part?, _ noun: String, by command: String)
        -> (actual: Part, wanted: Part)?
    {
        if let actual = part(server), let wanted = part(reference) { return (actual, wanted) }
        result.unchecked.append("\(noun), because \(command) is refused")
        return nil
    }

    private mutating func addMissing(_ kind: String, _ name: String, line: String? = nil) {
        let text = "\(server.name) lacks the \(kind) \(name), which \(reference.name) has"
        result.objections.append(Objection("\(kind):\(name)", text, line: line))
    }

    // MARK: Settings

    private mutating func compareSettings() {
        // Called only to report a refused CONFIG GET. `knownSettings` then falls back to INFO.
        _ = read(\.settings, "settings other than maxmemory, its policy and appendonly", by: "CONFIG GET")
        let settings = server.knownSettings
        for (name, wanted) in reference.knownSettings.sorted(by: <) {
            guard let actual = settings[name], !isAllowed(name, actual: actual, wanted: wanted) else { continue }
            let directive = RedisDirective.named(name)
            if directive == nil, server.version != reference.version {
                result.unchecked.append("\(name), which differs, and whose defaults Rehearse does not know")
                continue
            }
            let spelling = server.version.flatMap { directive?.names(knownTo: $0).first } ?? name
            guard !(directive?.isSecret ?? SecretNames.isSecret(name)) else {
                result.objections.append(
                    Objection(name, "\(server.name) has another \(spelling) than \(reference.name)"))
                continue
            }
            func shown(_ value: String) -> String { value.isEmpty ? "\"\"" : value }
            let text = "\(server.name) has \(spelling) \(shown(actual)), and \(reference.name) has \(shown(wanted))"
            result.objections.append(Objection(name, text, line: "\(spelling) \(shown(wanted))"))
        }
    }

    private func isAllowed(_ name: String, actual: String, wanted: String) -> Bool {
        if actual == wanted || TunableDirectives.isSame(name, actual, wanted) { return true }
        if Self.perServerDirectives.contains(name) || name.contains("-announce-") || name.hasSuffix("cpulist") {
            return true
        }
        // The rollout itself raises cluster-migration-barrier temporarily.
        if name == RolloutController.migrationBarrier, [actual, wanted].contains(RolloutController.highBarrier) {
            return true
        }
        // No plan intends a limit that is too low for the data.
        if name == "maxmemory", let limit = Double(actual), limit > 0 {
            let isLower = wanted == "0" || limit < (Double(wanted) ?? 0)
            let usedMemory = reference.info.number("used_memory") ?? 0
            if isLower, limit < usedMemory { return false }
        }
        func defaultValue(on profile: ServerProfile) -> String? {
            profile.version.flatMap { TunableDirectives.defaultValue(of: name, in: $0) }
        }
        return isPlanned(name) || (actual == defaultValue(on: server) && wanted == defaultValue(on: reference))
    }

    // MARK: Users and functions

    private mutating func compareUsers() {
        guard let both = read(\.users, "users", by: "ACL LIST") else { return }
        // Before 7.2, a server rewrites the rules in terms of its own set of commands.
        let rewritesRules = [server, reference].contains {
            $0.version?.isOlder(than: ServerVersion(.redis, 7, 1)) == true
        }
        let ignoresCommands = rewritesRules && server.version != reference.version
        if ignoresCommands { result.unchecked.append("the users' commands, which these versions list differently") }
        // The order matters only among the +command and -command rules, so the other rules are sorted.
        func normalized(_ rules: [String]) -> [String] {
            let stated = rules.filter { !Self.impliedRules.contains($0) }
            let commands = stated.filter { $0.hasPrefix("+") || $0.hasPrefix("-") }
            return stated.filter { !commands.contains($0) }.sorted() + (ignoresCommands ? [] : commands)
        }
        for user in Set(both.actual.keys).union(both.wanted.keys).sorted() where !isPlanned("user:\(user)") {
            let line = reference.line(ofUser: user)
            switch (both.actual[user], both.wanted[user]) {
            case (nil, _): addMissing("user", user, line: line)
            case (_, nil) where user != "default":
                let text = "\(server.name) has the user \(user), which \(reference.name) lacks"
                result.objections.append(Objection("user:\(user)", text))
            case (let actual?, let wanted?) where normalized(actual) != normalized(wanted):
                let text = "the user \(user) has other rights or passwords on \(server.name) than on \(reference.name)"
                result.objections.append(Objection("user:\(user)", text, line: line))
            default: break
            }
        }
    }

    private mutating func compareLibraries() {
        guard let both = read(\.libraries, "functions", by: "FUNCTION LIST") else { return }
        for name in both.wanted.keys.sorted() where both.actual[name] != both.wanted[name] {
            if both.actual[name] == nil {
                result.missingLibraries.append(name)
                addMissing("library", name)
            } else {
                let text = "the library \(name) has other code on \(server.name) than on \(reference.name)"
                result.objections.append(Objection("library:\(name)", text))
            }
        }
    }

    // MARK: Keys

    /// Compares the key counts of a replica and its master. They may differ by as many keys as fit into the gap between
    /// their replication offsets, which INFO reports for the same instant.
    static func keyDifferences(of replica: ServerProfile, from master: ServerProfile) -> [Objection] {
        func offset(_ profile: ServerProfile) -> Double { profile.info.number("master_repl_offset") ?? 0 }
        let maxKeysInFlight = abs(offset(replica) - offset(master)) / bytesPerKey
        return Set(replica.info.databases + master.info.databases).sorted().compactMap { database in
            func keys(_ profile: ServerProfile) -> Double { profile.info.part("keys", of: "db\(database)") ?? 0 }
            func expiring(_ profile: ServerProfile) -> Double { profile.info.part("expires", of: "db\(database)") ?? 0 }
            func persistent(_ profile: ServerProfile) -> Double { keys(profile) - expiring(profile) }
            let persistentDifference = abs(persistent(replica) - persistent(master))
            let missingExpiring = expiring(master) * minimumUnexpiredFraction - expiring(replica)
            guard persistentDifference > maxKeysInFlight || missingExpiring > maxKeysInFlight else { return nil }
            let count = Phrase.count(Int(keys(replica)), "key")
            return Objection(
                "keys",
                "\(replica.name) has \(count) in database \(database), and its master "
                    + "\(master.name) has \(Int(keys(master))); give it a full resync")
        }
    }
}
