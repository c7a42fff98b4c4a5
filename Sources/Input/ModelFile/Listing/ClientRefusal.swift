import SavedText

/// An error message of `redis-cli` or `kubectl` that was piped in or saved instead of their output.
struct ClientRefusal {
    /// A description of the file's contents.
    let what: String
    let why: String
    let instead: String

    /// A longer text is a file that merely mentions these words, such as a script.
    private static let longest = 10

    init?(_ text: String) {
        let lines = text.split(whereSeparator: \.isNewline)
        guard let first = lines.first.map(String.init) else { return nil }
        let complaint = lines.count <= Self.longest ? lines : []
        let known = Self.table.lazy.compactMap { entry in
            complaint.first { line in entry.signs.contains { line.contains($0) } }.map { (entry, String($0)) }
        }.first
        if let (entry, line) = known {
            what = "what \(entry.client) received instead of an answer: \(PrintableText.line(of: line))"
            (why, instead) = (entry.why, entry.instead)
        } else if lines.prefix(3).contains(where: { $0.hasPrefix("redis_version:") || $0.hasPrefix("cluster_state:") })
        {
            what = "what INFO prints"
            why = "it does not say who belongs to the cluster"
            instead = "redis-cli cluster nodes | rehearse run -"
        } else if lines.contains(where: { $0.contains(" keys | ") && $0.contains(" slots | ") }) {
            what = "what redis-cli --cluster info prints"
            why = "it counts keys and slots, and does not say who follows whom"
            instead = "ask for CLUSTER NODES: redis-cli cluster nodes | rehearse run -"
        } else if first.hasPrefix("1) 1) (integer)") {
            what = "what CLUSTER SLOTS prints"
            why = "it does not say how the servers know each other"
            instead = "ask for CLUSTER NODES: redis-cli cluster nodes | rehearse run -"
        } else if first.hasPrefix("NAME "), first.contains(" AGE") || first.contains(" STATUS") {
            what = "a table for people"
            why = "kubectl leaves out of it most of what an answer needs"
            instead = "add -o yaml: \(Self.kubectl)"
        } else {
            return nil
        }
    }

    private struct Entry {
        let client: String
        /// The entry matches a line that contains any of these strings.
        let signs: [String]
        let why: String
        let instead: String
    }

    private static let kubectl = "kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb -n NAMESPACE -o yaml | rehearse run -"

    /// Specific entries come before general ones.
    private static let table = [
        Entry(
            client: "redis-cli", signs: ["NOAUTH", "WRONGPASS"], why: "the server asks for a password",
            instead: "set REDISCLI_AUTH to it, and ask again: redis-cli cluster nodes | rehearse run -"),
        Entry(
            client: "redis-cli", signs: ["NOPERM"], why: "the user may not do that",
            instead: "connect as a user who may run CLUSTER NODES: redis-cli --user NAME cluster nodes"),
        Entry(
            client: "redis-cli", signs: ["Could not connect to Redis"], why: "no server is listening there",
            instead: "name a server that runs: redis-cli -h HOST -p PORT cluster nodes | rehearse run -"),
        Entry(
            client: "redis-cli", signs: ["cluster support disabled"], why: "the server belongs to no cluster",
            instead: "ask one that does"),
        Entry(
            client: "kubectl", signs: ["(Forbidden)"], why: "you may not list one of the kinds that it was asked for",
            instead: "leave that kind out, or ask somebody who may; without nodes nothing is known of their zones"),
        Entry(
            client: "kubectl", signs: ["(Unauthorized)", "must be logged in"], why: "the cluster does not know you",
            instead: "log in, and ask again: \(kubectl)"),
        Entry(
            client: "kubectl",
            signs: [
                "The connection to the server", "Unable to connect to the server", "current server API group list",
            ],
            why: "no API server answers there",
            instead: "choose a cluster that does: kubectl config use-context NAME"),
        Entry(
            client: "kubectl", signs: ["No resources found"], why: "the namespace has none of what it was asked for",
            instead: "name the one with the servers: \(kubectl)"),
        Entry(
            client: "kubectl", signs: ["doesn't have a resource type"], why: "the cluster has no such kind",
            instead: "correct its name, or leave it out: \(kubectl)"),
        Entry(
            client: "kubectl", signs: ["Error from server", "error: "], why: "there is no object in it",
            instead: "fix the command, and ask again: \(kubectl)"),
    ]
}
