import Manifests
import ModelFile
import SystemModel

/// Adds options to the command line of the server in a container.
enum ServerCommandLine {
    /// The facts about `status.podIP` that decide whether a server may announce it.
    struct PodNetwork {
        let family: AddressFamily?
        let usesSecondAddress: Bool
    }

    private static let option: String = "--cluster-announce-ip"
    private static let variable: String = "POD_IP"

    /// Programs that run their arguments.
    private static let wrappers: [String] = ["docker-entrypoint.sh", "tini", "dumb-init"]

    /// The values of `bind` that match all addresses of one family (anet.c, anetV6Only).
    private static let wildcards: [String: AddressFamily] = ["0.0.0.0": .ipv4, "*": .ipv4, "::": .ipv6, "::*": .ipv6]

    /// A server that uses another interface or another address family must not announce the pod's IP.
    ///
    /// - Parameter settings: the texts that may set a directive, with an option before its value.
    static func requirePodNetwork(of workload: Fragment, settings: [String], pods: PodNetwork) throws(UnsafeEdit) {
        let template = workload[at: ["spec", "template"]]
        let hasOtherNetwork =
            template?[at: ["spec", "hostNetwork"]]?.text == "true"
            || template?[at: ["metadata", "annotations", "k8s.v1.cni.cncf.io/networks"]] != nil
        let otherAddress = UnsafeEdit("the server may use another address than the pod's IP")
        if hasOtherNetwork { throw otherAddress }
        if pods.usesSecondAddress, let family = pods.family {
            throw UnsafeEdit("status.podIP is \(family.rawValue), and CLUSTER NODES has other addresses", isFinal: true)
        }
        for addresses in bindings(in: settings) where !addresses[0].contains(variable) {
            guard wildcards[addresses[0]] != nil else { throw otherAddress }
            let families = addresses.compactMap { wildcards[$0] }
            // Nearly all clusters give pods an IPv4 address first.
            if families.contains(pods.family ?? .ipv4) { continue }
            guard let family = pods.family else { throw otherAddress }
            throw UnsafeEdit("status.podIP is \(family.rawValue), on which the server does not listen", isFinal: true)
        }
    }

    /// The addresses of each `bind` or `bind-source-addr`, as a directive or an option. Only the first may be other
    /// than a wildcard. No list is empty.
    private static func bindings(in settings: [String]) -> [[String]] {
        let pattern = /(?:^|\n|--|["'])[ \t]*bind(?:-source-addr)?[\s"']+([^\s"']+(?:[\s"']+-?[0.:*]+)*)/
        return settings.joined(separator: "\n").matches(of: pattern).map { match in
            let words = match.output.1.split { $0.isWhitespace || $0 == "\"" || $0 == "'" }
            // A leading minus marks an address as optional.
            return words.map { String($0.trimmingPrefix("-")) }
        }
    }

    /// Adds `--cluster-announce-ip $(POD_IP)`. Kubernetes expands it in `command` and `args`, also within a script.
    static func announcePodAddress(in container: inout Fragment) throws(UnsafeEdit) {
        let words = (container["command"]?.texts ?? []) + (container["args"]?.texts ?? [])
        if words.contains(where: { $0.contains(option) }) { return }
        let value = "$(\(try addVariable(to: &container)))"
        let isWrapped = words.first.map { first in wrappers.contains { first.hasSuffix($0) } } == true
        // A wrapper may have one argument before the server, as in `tini -- redis-server`.
        let startsServer = words.prefix(isWrapped ? 3 : 1).contains { !$0.contains(" ") && isServer($0) }
        // The official images' entrypoint runs the server if the first argument is a file or an option.
        let impliesServer =
            container["command"] == nil && words.first.map { $0.hasSuffix(".conf") || $0.hasPrefix("--") } == true
        if startsServer || impliesServer {
            let key = container["args"]?.items == nil ? "command" : "args"
            container[at: [key]] = .list((container[key]?.items ?? []) + [.string(option), .string(value)])
            return
        }
        for key in ["command", "args"] {
            guard var items = container[key]?.items else { continue }
            for index in items.indices {
                guard let script = items[index].text, let edited = appending("\(option) \(value)", toServerIn: script)
                else { continue }
                items[index] = .string(edited)
                container[at: [key]] = .list(items)
                return
            }
        }
        throw UnsafeEdit("the container's command and args don't end with a plain call of the server")
    }

    /// Returns the name of the variable that has the pod's IP.
    private static func addVariable(to container: inout Fragment) throws(UnsafeEdit) -> String {
        let variables = container["env"]?.items ?? []
        let existing = variables.first { $0[at: ["valueFrom", "fieldRef", "fieldPath"]]?.text == "status.podIP" }
        if let name = existing?["name"]?.text { return name }
        guard !variables.contains(where: { $0["name"]?.text == variable }) else {
            throw UnsafeEdit("the variable \(variable) has another value")
        }
        let added: Fragment = ["name": .string(variable), "valueFrom": ["fieldRef": ["fieldPath": "status.podIP"]]]
        container[at: ["env"]] = .list(variables + [added])
        return variable
    }

    private static func isServer(_ word: some StringProtocol) -> Bool {
        let program = word.split(separator: "/").last.map { String($0) }
        return program == "redis-server" || program == "valkey-server"
    }

    private static func isBalanced(_ text: String) -> Bool {
        func count(_ character: Character) -> Int { text.count { $0 == character } }
        return count("\"").isMultiple(of: 2) && count("'").isMultiple(of: 2) && count("(") == count(")")
    }

    /// Nil unless the script names the server once, in a plain command that ends its line.
    private static func appending(_ options: String, toServerIn script: String) -> String? {
        var lines = script.split(separator: "\n", omittingEmptySubsequences: false).map { String($0) }
        let serverLineIndices = lines.indices.filter {
            lines[$0].contains("redis-server") || lines[$0].contains("valkey-server")
        }
        guard serverLineIndices.count == 1, script.contains(" ") else { return nil }
        var lastCommandLine = serverLineIndices[0]
        while lines[lastCommandLine].hasSuffix("\\"), lastCommandLine + 1 < lines.count { lastCommandLine += 1 }
        let words = lines[serverLineIndices[0]...lastCommandLine].joined(separator: " ").split(separator: " ")
        guard let serverIndex = words.firstIndex(where: { isServer($0) }) else { return nil }
        let isCommand =
            serverIndex == 0 || words[serverIndex - 1] == "exec" || words[serverIndex - 1] == "&&"
            || words[serverIndex - 1].hasSuffix(";")
        let endsLine = !words[serverIndex...].joined().contains { "|&;<>#`".contains($0) }
        // Within quotes or parentheses, the end of the line is not the end of the command.
        let before = lines[..<serverLineIndices[0]].joined() + words[..<serverIndex].joined()
        guard isCommand, endsLine, isBalanced(before), isBalanced(words[serverIndex...].joined()),
            !script.contains("<<")
        else {
            return nil
        }
        lines[lastCommandLine] += " \(options)"
        return lines.joined(separator: "\n")
    }
}
