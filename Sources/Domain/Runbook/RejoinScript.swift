package import SystemModel

/// The postStart hook with which servers find each other again after all of them got new addresses.
///
/// It runs in the background, looks up a headless Service, and sends CLUSTER MEET for each moved server. Unlike
/// a start script that resolves names once, it outlasts a DNS cache. Unlike a DNS name in `cluster-announce-ip`, it
/// keeps DNS out of the servers' event loop and out of the clients' redirections.
package struct RejoinScript {
    /// The hook's name and version, which appear as a comment in the script.
    private static let marker: String = "rejoin v1"

    private let cli: RedisCLI
    private let service: String
    /// The port of the cluster bus; nil for the default.
    private let clusterPort: Int?

    /// - Parameter service: a headless Service that selects the servers' pods, including those that are not Ready.
    package init(_ model: SystemModel, service: String) {
        cli = RedisCLI(model)
        self.service = service
        clusterPort = model.kubernetes?.login.clusterPort
    }

    package var hook: HookScript {
        // `own` sends a command to the pod's own server, and `id_at` asks the server at an address for its node ID.
        let connection = [
            "service=\(service) port=\(cli.port(for: .bus))",
            "own() { \(cli.call("\"$@\"")); }",
            "id_at() { \(cli.call("CLUSTER MYID", peer: "-h \"$1\"")); }",
        ]
        let body = [cli.loginLine].compactMap(\.self) + connection + Self.loop(meetingAt: clusterPort)
        return HookScript(
            marker: Self.marker, definition: ["keep_rejoining() ("] + body.map { "  \($0)" } + [")", Self.launcher],
            function: "rejoin")
    }

    /// The Service that a postStart command looks up; nil unless the command is this version of the hook.
    ///
    /// Comments may differ, but the code may not: an edited loop is unknown, whatever its marker says. Hooks that were
    /// written before there were markers have the code of version 1.
    package static func service(in command: [String]) -> String? {
        let lines = command.flatMap { $0.split(separator: "\n") }.map { unindented($0) }
        let markers = lines.filter { $0.hasPrefix(HookScript.markerPrefix + "rejoin ") }
        guard markers.allSatisfy({ $0 == HookScript.markerPrefix + marker }) else { return nil }

        let code = withoutComments(lines)
        let expectedLoop = loop(meetingAt: clusterPort(in: command)).map { unindented($0) }
        let expectedCode = withoutComments(expectedLoop) + [")", launcher]
        // The line after the definitions must call the hook.
        guard let callIndex = code.firstRange(of: expectedCode)?.upperBound, code.indices.contains(callIndex),
            code[callIndex] == "rejoin" || code[callIndex].hasPrefix("rejoin;")
        else { return nil }
        let assignment = code.filter { $0.hasPrefix("service=") }.compactMap {
            $0.prefixMatch(of: #/service=(?<name>[a-z0-9-]+) /#)
        }.first
        return assignment.map { String($0.name) }
    }

    private static func unindented(_ line: some StringProtocol) -> String { String(line.drop { $0 == " " }) }

    private static func withoutComments(_ lines: [String]) -> [String] { lines.filter { !$0.hasPrefix("#") } }

    /// The port of the cluster bus that a hook names; nil if it relies on the default.
    package static func clusterPort(in command: [String]) -> Int? {
        let text = command.joined()
        return text.firstRange(of: meetCommand).flatMap { Int(text[$0.upperBound...].prefix(while: \.isNumber)) }
    }

    private static let meetCommand: String = #"CLUSTER MEET "$ip" "$port" "#

    /// The lines of `loop`, with the bus port added to CLUSTER MEET if one is given.
    private static func loop(meetingAt clusterPort: Int?) -> [String] {
        guard let clusterPort else { return loop }
        return loop.map { $0.replacing(meetCommand, with: "\(meetCommand)\(clusterPort) ") }
    }

    /// The user's own part of a postStart command: all of it, or the command that runs after this hook.
    package static func remainder(of command: [String]) -> [String] {
        // The hook is `sh -c SCRIPT sh`, followed by that command.
        service(in: command) == nil ? command : Array(command.dropFirst(4))
    }

    /// Starts the loop in the background. The kubelet waits until the hook's output is closed, so the subshell
    /// redirects its own streams with `exec`.
    private static let launcher = "rejoin() { (exec </dev/null >/dev/null 2>&1; keep_rejoining) & }"

    /// Runs every 2 s until all peers are connected, for about an hour at most.
    ///
    /// A stale DNS answer may point to a server of another cluster, so only known node IDs are met. The first two
    /// minutes never end the loop, because a server that has just started has not flagged any peer yet.
    private static let loop = #"""
        for turn in $(seq 1800); do
          sleep 2
          nodes=$(own CLUSTER NODES | tr -d '\r')
          echo "$nodes" | grep -q myself || continue
          peers=$(echo "$nodes" | grep -v myself)
          # Meet the known servers that have a new address.
          for ip in $(getent ahosts "$service" | awk '/STREAM/ { print $1 }'); do
            echo "$peers" | grep -qF " $ip:" || echo "$ip"
          done | head -n 8 | {
            while read -r ip; do
              id=$(id_at "$ip" </dev/null) && [ -n "$id" ] && echo "$peers" | cut -d ' ' -f 1 | grep -qxF "$id" &&
                own CLUSTER MEET "$ip" "$port" </dev/null &
            done
            wait
          }
          # A Redis replica that learnt its master's address by gossip still connects to the old one.
          peers=$(own CLUSTER NODES | tr -d '\r')
          master=$(echo "$peers" | awk '/myself/ { print $4 }')
          host=$(own INFO replication | tr -d '\r' | sed -n 's/^master_host://p')
          if [ -n "$host" ] && echo "$peers" | grep "^$master " | grep -v noaddr | grep -qvF " $host:"; then
            own CLUSTER NODES | grep -q "myself[^ ]* $master" && own CLUSTER REPLICATE "$master"
          elif [ "$turn" -gt 60 ] && ! echo "$peers" | grep -Eq ' [^ ]*(,fail|noaddr|handshake)| disconnected'; then
            break
          fi
        done
        """#.split(separator: "\n").map(String.init)
}
