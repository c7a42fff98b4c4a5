import Randomness
import SavedText

@testable import AccountingTests

/// A configuration whose logins, TLS, ports, announced addresses, renamed commands and persistence follow from a seed.
/// About half of them have a mistake.
struct DrawnAccess {
    private(set) var ledger: Ledger
    private var random: RandomStream

    /// The user of the trial itself. Rehearse can't log in as it, because the files have only its password's hash.
    private static let observer = "user observer on #\(SHA256.digits(of: Array("observer".utf8))) ~* +@all"

    /// - Parameter folder: where the files are, both in the manifests and for the real servers.
    init(seed: Int, image: String, folder: String) {
        (ledger, random) = (Ledger(image: image, folder: folder), RandomStream(key: UInt64(seed)))
        let parts = [logins(), ports(), announcements(), renames(), persistence()]
        ledger.conf = ["repl-diskless-sync-delay 0", "repl-ping-replica-period 1"] + parts.joined()
    }

    /// One of the usual choices or, less often, one of the doubtful ones. Semicolons separate its lines.
    private mutating func pick(_ usual: [String], or doubtful: [String] = []) -> [String] {
        let choices = !doubtful.isEmpty && random.chance(0.2) ? doubtful : usual
        return choices[random.below(choices.count)].split(separator: ";").map(String.init)
    }

    private mutating func logins() -> [String] {
        let (copy, admin) = ("masteruser copy;masterauth two;user copy", "user admin on >three ~* +@all")
        let lines =
            pick(
                [
                    "", "requirepass one;masterauth one", "user default on >one ~* +@all;masterauth one",
                    "requirepass one;\(copy) on >two +psync +replconf +ping",
                    "user default off;\(admin);\(copy) on >two +@admin +ping",
                    "user default on nopass ~* +@all -@dangerous;\(copy) on >two +psync +replconf +ping",
                ],
                or: [
                    "requirepass one", "masterauth one", "requirepass one;masterauth two", "\(copy) on >one +@all",
                    "user default on nopass ~* +@all -@dangerous;\(admin)", "user default off;masterauth one",
                    "\(copy) off >two +@all", "\(copy) on >two +@all -@admin", "\(copy) on >two +psync",
                    "requirepass one;masterauth one;user default on nopass ~* +@all", "masteruser copy",
                ]) + [Self.observer]
        guard random.chance(0.3) else { return lines }
        ledger.files["users.acl"] = lines.filter { $0.hasPrefix("user ") }
        return lines.filter { !$0.hasPrefix("user ") } + ["aclfile \(ledger.folder)/users.acl"]
    }

    private mutating func ports() -> [String] {
        let (only, both, links) = ("port 0;tls-port 6379", "tls-port 6380", "tls-cluster yes;tls-replication yes")
        let lines = pick(
            ["", "port 7000", "cluster-port 17000", "\(only);\(links)", both, "\(both);\(links)"],
            or: [
                only, "\(only);tls-cluster yes", "\(only);tls-replication yes", "\(both);tls-cluster yes",
                "\(both);tls-replication yes", "tls-replication yes", "port 60000",
            ])
        guard lines.contains(where: { $0.hasPrefix("tls-") }) else { return lines }
        let files = [("cert", "crt"), ("key", "key"), ("ca-cert", "crt")].map {
            "tls-\($0)-file \(ledger.folder)/tls.\($1)"
        }
        return lines + files.dropLast(random.chance(0.05) ? 1 : 0) + pick(["", "tls-auth-clients no"])
    }

    private mutating func announcements() -> [String] {
        pick(
            ["", "cluster-announce-hostname ledger"],
            or: [
                "cluster-announce-port 6379", "cluster-announce-bus-port 16379", "cluster-announce-port 6390",
                "cluster-announce-bus-port 16390", "cluster-announce-ip 127.255.255.254",
            ])
    }

    private mutating func renames() -> [String] {
        pick(["", "", "FLUSHALL;KEYS", "CONFIG"], or: ["INFO", "ROLE", "PING", "PSYNC;SYNC", "REPLCONF", "SYNC"])
            .map { "rename-command \($0) \"\"" }
    }

    private mutating func persistence() -> [String] {
        pick(["", "appendonly no", "appendonly no;save \"\"", "repl-diskless-sync no", "repl-diskless-load swapdb"])
    }
}
