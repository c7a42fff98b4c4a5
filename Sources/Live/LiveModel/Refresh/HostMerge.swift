import SavedText

/// The user's hosts, with their names, sizes and zones, and with today's servers on them.
///
/// The numbers under `processes` change with each failover, so the servers are matched by their addresses.
struct HostMerge {
    private let oldHosts: [YAMLNode]
    private let newHosts: [YAMLNode]
    /// By the servers' numbers.
    private let oldAddresses: [String]
    private let newAddresses: [String]
    private let location: InputLocation

    init(old: YAMLNode, new: YAMLNode) {
        func addresses(_ root: YAMLNode) -> [String] {
            root["spec"]?["cluster"]?["created"]?["addresses"]?.elements?.compactMap(\.text) ?? []
        }
        oldHosts = old["spec"]?["hosts"]?.elements ?? []
        newHosts = new["spec"]?["hosts"]?.elements ?? []
        oldAddresses = addresses(old)
        newAddresses = addresses(new)
        location = (old["spec"]?["hosts"] ?? old).location
    }

    /// Whether the hosts have only the keys that an import writes, and are named after addresses.
    static func hasOnlyImportedKeys(_ hosts: YAMLNode) -> Bool {
        hosts.elements?.allSatisfy { host in
            host.entries?.map(\.key) == ["name", "processes"]
                && host["name"]?.text?.allSatisfy { $0.isHexDigit || $0 == "." || $0 == ":" } == true
        } ?? false
    }

    var merged: YAMLNode {
        // Hosts without lists are matched with the addresses when the model is read.
        guard oldHosts.contains(where: { $0["processes"] != nil }) else {
            return YAMLNode(content: .sequence(oldHosts), location: location)
        }
        let names: [String?] = newAddresses.indices.map(hostName)
        let added: [YAMLNode] = newHosts.filter { host in !oldHosts.contains { Self.name($0) == Self.name(host) } }
        let hosts: [YAMLNode] = (oldHosts + added).compactMap { host in
            let servers: [Int] = names.indices.filter { names[$0] == Self.name(host) }
            var entries: [YAMLNode.Entry] = (host.entries ?? []).filter { $0.key != "processes" }
            // A host that has lost its servers stays if the user has described it.
            if servers.isEmpty, entries.count < 2, !Self.servers(host).isEmpty { return nil }
            let numbers = servers.map { YAMLNode(content: .scalar("\($0)", .plain), location: host.location) }
            let list = YAMLNode(content: .sequence(numbers), location: host.location)
            entries.append(YAMLNode.Entry(key: "processes", keyLocation: host.location, value: list))
            return YAMLNode(content: .mapping(entries), location: host.location)
        }
        return YAMLNode(content: .sequence(hosts), location: location)
    }

    /// The host that had a server at this address, or else at this IP address, or else the host that the import names.
    private func hostName(of server: Int) -> String? {
        func ip(_ address: String) -> Substring { address[..<(address.lastIndex(of: ":") ?? address.endIndex)] }
        let address: String = newAddresses[server]
        let earlier: Int? = oldAddresses.firstIndex(of: address) ?? oldAddresses.firstIndex { ip($0) == ip(address) }
        let oldHost: YAMLNode? = earlier.flatMap { number in oldHosts.first { Self.servers($0).contains(number) } }
        return (oldHost ?? newHosts.first { Self.servers($0).contains(server) }).map(Self.name)
    }

    private static func name(_ host: YAMLNode) -> String { host["name"]?.text ?? "" }

    private static func servers(_ host: YAMLNode) -> [Int] {
        host["processes"]?.elements?.compactMap { $0.text.flatMap { Int($0) } } ?? []
    }
}
