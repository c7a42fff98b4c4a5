import InputFields
import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import RedisCluster
import SavedText
import SystemModel

/// Classifies each changed redis.conf directive as harmless, simulated, harmful or not understood. `DirectiveClass`
/// describes a directive's effect on its own. These rules add the risks of changing it while servers and clients run.
extension VersionPair {
    /// Directives that decide how servers and clients connect to each other.
    private static let connectionDirectives: Set<String> = [
        "port", "cluster-port", "primaryuser", "aclfile", "replicaof", "cluster-enabled",
    ]
    /// Commands that applications are assumed not to need, so they can be renamed.
    private static let adminCommands: Set<String> = [
        "flushall", "flushdb", "keys", "debug", "config", "shutdown", "monitor", "save", "bgsave", "bgrewriteaof",
        "module",
    ]
    private static let defaults: [String: String] = [
        "port": "6379", "cluster-port": "0", "tls-port": "0", "tls-cluster": "no", "tls-replication": "no",
        "dbfilename": "dump.rdb", "appendfilename": "appendonly.aof", "appenddirname": "appendonlydir",
        "cluster-enabled": "yes",
    ]

    /// The directives that differ or that the servers now refuse, except those whose old value is only a placeholder.
    var changedDirectives: [String] {
        guard let before = old.configuration, let after = new.configuration else { return [] }
        let names = Set(after.refused).subtracting(before.refused).union(after.differences(from: before))
        return names.sorted().filter { old.directive($0)?.contains(ImportedText.placeholder) != true }
    }

    func classify(directive name: String) -> FieldClass {
        let oldLines: [String] = old.configuration?.lines[name] ?? []
        let newLines: [String] = new.configuration?.lines[name] ?? []
        if new.configuration?.refused.contains(name) == true, old.configuration?.refused.contains(name) == false {
            return .harmful(
                .refusedDirective, "the servers refuse this value of \(name): no restarted server starts",
                advice: "correct it, and give each directive a line or an --option of its own")
        }
        if let defaultValue = Self.defaults[name],
            (old.directive(name) ?? defaultValue) == (new.directive(name) ?? defaultValue)
        {
            return .harmless("it is the default")
        }
        if let risk = riskUnderLoad(of: name) { return .notUnderstood(risk) }
        let hasAOF = old.loaded.model.conf.appendOnly
        switch name {
        case "requirepass", "primaryauth": return keepsLogins ? .harmless("the password stays") : .passwordChange
        case _ where name.hasPrefix("user:"):
            if oldLines.isEmpty, name != "user:default" { return .harmless("it adds a user") }
            return keepsLogins ? .notUnderstood("clients may need the user's old rights") : .passwordChange
        case _ where name.hasPrefix("tls-") && !name.hasPrefix("tls-session"): return .tlsChange
        case _ where Self.connectionDirectives.contains(name):
            return .notUnderstood("new servers or clients may not reach the old servers")
        case "dbfilename" where !hasAOF, "appendfilename" where hasAOF, "appenddirname" where hasAOF:
            return .notUnderstood("a restarted server does not find its data under the new name")
        case "loadmodule" where !Set(oldLines).isSubset(of: newLines):
            return .notUnderstood("a server can't load keys of a module that it lacks")
        case "proto-max-bulk-len", "client-query-buffer-limit":
            let defaultSize: String = name == "proto-max-bulk-len" ? "512mb" : "1gb"
            func bytes(_ lines: [String]) -> Double { UnitText.bytes(lines.last ?? defaultSize) ?? 0 }
            return bytes(newLines) < bytes(oldLines)
                ? .notUnderstood("clients may send larger requests") : .harmless("it refuses no more requests")
        case "cluster-databases":
            func databases(_ lines: [String]) -> Int { Int(lines.last ?? "1") ?? 0 }
            return databases(newLines) > databases(oldLines)
                ? .harmless("it adds databases")
                : .notUnderstood("a server can't load keys of a database that it lacks")
        case "rename-command":
            let renamedCommands = Set(newLines).subtracting(oldLines).map { $0.prefix { $0 != " " }.lowercased() }
            return Self.adminCommands.isSuperset(of: renamedCommands)
                ? .simulated : .notUnderstood("clients may need that command")
        case "notify-keyspace-events":
            // Each letter is a class of events, and A is an alias for most of them.
            func events(_ lines: [String]) -> Set<Character> {
                Set((lines.last ?? "").replacing("A", with: "g$lshzxetd"))
            }
            return events(oldLines).isSubset(of: events(newLines))
                ? .harmless("it adds events") : .notUnderstood("clients may wait for the events that it turns off")
        case "cluster-preferred-endpoint-type", "cluster-announce-hostname": return endpointClass
        case _ where name.hasPrefix("cluster-announce-client"):
            return .notUnderstood("clients may not reach that address")
        default:
            // A value that is not understood is reported separately, as an `UnreadItem`.
            if case .harmless(let reason) = DirectiveClass(name) { return .harmless(reason) }
            return .simulated
        }
    }

    /// Classifies a change of the address or host name to which servers redirect clients.
    private var endpointClass: FieldClass {
        switch new.directive("cluster-preferred-endpoint-type")?.lowercased() ?? "ip" {
        case "ip": return .harmless("clients are redirected to addresses")
        case "hostname":
            if let name = new.directive("cluster-announce-hostname") {
                let services = new.deployment.roster.sets.map(\.serviceName)
                // A name such as $POD_NAME.redis-headless has a variable for the pod, and the set's Service.
                let isPodDNSName = name.contains("$") && services.contains { name.contains(".\($0)") }
                return isPodDNSName
                    ? .harmless("each pod announces its DNS name")
                    : .notUnderstood("the announced name may not lead clients to each pod")
            }
            guard !new.pods.contains(where: { $0.mentions("ANNOUNCE_HOSTNAME") || $0.mentions("announce-hostname") }),
                new.loaded.model.evidence.unreadConfiguration.isEmpty
            else { return .notUnderstood("the input does not show the host names that the servers announce") }
            return .harmful(
                .unreachableServers, "the servers prefer host names, and announce none: they redirect clients to \"?\"",
                advice: "pass --cluster-announce-hostname with each pod's DNS name")
        default: return .notUnderstood("clients get no address for the other servers")
        }
    }
}
