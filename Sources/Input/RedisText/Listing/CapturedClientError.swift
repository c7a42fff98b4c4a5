import SavedText

/// An error message of `redis-cli` or `kubectl` that was piped in or saved instead of their output.
package struct CapturedClientError {
    /// A description of the file's contents.
    package let what: String
    package let why: String
    package let instead: String

    /// A longer text is a file that merely mentions these words, such as a script.
    private static let maxErrorLines = 10

    package init?(_ text: String) {
        let lines = text.split(whereSeparator: \.isNewline)
        guard let first = lines.first.map(String.init) else { return nil }
        let candidateLines = lines.count <= Self.maxErrorLines ? lines : []
        let known = Self.table.lazy.compactMap { entry in
            candidateLines.first { line in entry.markers.contains { line.contains($0) } }.map { (entry, String($0)) }
        }.first
        if let (entry, line) = known {
            what = "an error message from \(entry.client): \(PrintableText.line(of: line))"
            why = entry.why
            instead = entry.instead
        } else if lines.prefix(3).contains(where: { $0.hasPrefix("redis_version:") || $0.hasPrefix("cluster_state:") })
        {
            what = "the output of INFO"
            why = "it does not list the cluster's servers"
            instead = "redis-cli cluster nodes | rehearse run -"
        } else if lines.contains(where: { $0.contains(" keys | ") && $0.contains(" slots | ") }) {
            what = "the output of redis-cli --cluster info"
            why = "it counts keys and slots, but does not show each replica's master"
            instead = "use CLUSTER NODES: redis-cli cluster nodes | rehearse run -"
        } else if first.hasPrefix("1) 1) (integer)") {
            what = "the output of CLUSTER SLOTS"
            why = "it lacks the servers' flags and epochs"
            instead = "use CLUSTER NODES: redis-cli cluster nodes | rehearse run -"
        } else if first.hasPrefix("NAME ") || first.hasPrefix("NAMESPACE "),
            first.contains(" AGE") || first.contains(" STATUS")
        {
            what = "kubectl's table output"
            why = "it omits most of the fields that Rehearse needs"
            instead = "pass kubectl get pods -o wide with CLUSTER NODES, or add -o yaml: \(Self.kubectl)"
        } else {
            return nil
        }
    }

    private struct Entry {
        let client: String
        /// The entry matches a line that contains any of these strings.
        let markers: [String]
        let why: String
        let instead: String
    }

    private static let kubectl =
        "kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb,cj,netpol,hpa -n NAMESPACE -o yaml | rehearse run -"

    /// Specific entries come before general ones.
    private static let table = [
        Entry(
            client: "redis-cli", markers: ["NOAUTH", "WRONGPASS"], why: "the server requires a password",
            instead: "set REDISCLI_AUTH to the password, and try again: redis-cli cluster nodes | rehearse run -"),
        Entry(
            client: "redis-cli", markers: ["NOPERM"], why: "the user lacks permission for that command",
            instead: "connect as a user who may run CLUSTER NODES: redis-cli --user NAME cluster nodes"),
        Entry(
            client: "redis-cli", markers: ["Could not connect to Redis"], why: "no server is listening there",
            instead: "connect to a running server: redis-cli -h HOST -p PORT cluster nodes | rehearse run -"),
        Entry(
            client: "redis-cli", markers: ["cluster support disabled"], why: "the server is not in cluster mode",
            instead: "connect to a server of the cluster"),
        Entry(
            client: "kubectl", markers: ["(Forbidden)"], why: "you lack permission to list one of the requested kinds",
            instead: "leave that kind out, or ask somebody who has permission; without nodes, the zones are unknown"),
        Entry(
            client: "kubectl", markers: ["(Unauthorized)", "must be logged in"],
            why: "you are not logged in to the cluster",
            instead: "log in, and try again: \(kubectl)"),
        Entry(
            client: "kubectl",
            markers: [
                "The connection to the server", "Unable to connect to the server", "current server API group list",
            ],
            why: "the API server is unreachable",
            instead: "choose a reachable cluster: kubectl config use-context NAME"),
        Entry(
            client: "kubectl", markers: ["No resources found"], why: "the namespace has none of the requested objects",
            instead: "use the servers' namespace: \(kubectl)"),
        Entry(
            client: "kubectl", markers: ["doesn't have a resource type"], why: "the cluster has no such kind",
            instead: "correct its name, or leave it out: \(kubectl)"),
        Entry(
            client: "kubectl", markers: ["Error from server", "error: "], why: "the output contains no objects",
            instead: "fix the command, and try again: \(kubectl)"),
    ]
}
