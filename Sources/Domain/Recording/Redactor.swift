package import RedisCluster

/// Replaces everything that identifies a cluster, including in notes: node IDs, run IDs, addresses, host names, and
/// names of pods and workers. The same value gets the same pseudonym for the redactor's lifetime. Ports are kept.
///
/// IDs are hashed with a random key that is never stored, so that they can't be recovered by brute force. Their order,
/// which Redis uses to break epoch ties, is not preserved. IPv4 addresses are mapped to 198.18.0.0/15 (RFC 2544) and
/// IPv6 addresses to 2001:db8::/32 (RFC 3849), in order of appearance.
package struct Redactor {
    private let key = (UInt64.random(in: .min ... .max), UInt64.random(in: .min ... .max))
    /// The pseudonym of each real name or address so far.
    private var pseudonyms: [String: String] = [:]
    /// The number of pseudonyms of each kind so far.
    private var counts: [Kind: Int] = [:]

    private enum Kind: String { case ipv4, ipv6, host, pod, worker, name }

    package init() {}

    package mutating func redact(_ entry: Recording.Entry) -> Recording.Entry {
        switch entry {
        case .server(var server):
            server.id = redact(server.id)
            server.address = redact(server.address)
            server.runID = redactIfID(server.runID)
            server.pod = server.pod.map { pseudonym($0, .pod) }
            server.worker = server.worker.map { pseudonym($0, .worker) }
            return .server(server)
        case .view(var observation):
            observation.observer = redact(observation.observer)
            observation.view = ClusterView(nodes: observation.view.nodes.map { redact($0) })
            return .view(observation)
        case .change(var change):
            change.observer = redact(change.observer)
            change.lines = change.lines.map { redact($0) }
            change.gone = change.gone.map { redact($0) }
            return .change(change)
        case .status(var status):
            status.observer = redact(status.observer)
            status.fields = status.fields.map { redact($0) }
            return .status(status)
        case .silence(var silence):
            silence.observer = redact(silence.observer)
            return .silence(silence)
        case .note(var note):
            note.text = redact(text: note.text)
            note.targets = note.targets.map { redact($0) }
            return .note(note)
        }
    }

    private mutating func redact(_ node: ClusterView.Node) -> ClusterView.Node {
        var redacted = node
        redacted.id = redact(node.id)
        redacted.address = redact(node.address)
        redacted.master = node.master.map { redact($0) }
        redacted.moves = node.moves.map { move in
            ClusterView.SlotMove(slot: move.slot, direction: move.direction, node: redact(move.node))
        }
        return redacted
    }

    private mutating func redact(_ address: NodeAddress) -> NodeAddress {
        var redacted = address
        redacted.ip = redact(host: address.ip)
        redacted.hostname = address.hostname.map { $0.isEmpty ? $0 : pseudonym($0, .host) }
        redacted.auxiliary = address.auxiliary.map { field in
            guard let equals = field.firstIndex(of: "=") else { return pseudonym(field, .name) }
            let value = String(field[field.index(after: equals)...])
            // Only ports and shard ids are known fields; any other value may be a name.
            var redactedValue = value
            if Int(value) == nil, !value.isEmpty {
                redactedValue = isID(value) ? redactIfID(value) : redactAddressOrName(value)
            }
            return field[...equals] + redactedValue
        }
        return redacted
    }

    /// An auxiliary field's value: an address or any name.
    private mutating func redactAddressOrName(_ value: String) -> String {
        Redactor.addressKind(value) == nil ? pseudonym(value, .name) : redact(host: value)
    }

    private mutating func redact(_ field: ObservedServer.Setting) -> ObservedServer.Setting {
        switch field.name {
        case "master_host": ObservedServer.Setting(name: field.name, value: redact(host: field.value))
        case "master_replid": ObservedServer.Setting(name: field.name, value: redactIfID(field.value))
        default: field
        }
    }

    /// Redacts an address or a host name. Empty if the node has none.
    private mutating func redact(host: String) -> String {
        host.isEmpty ? host : pseudonym(host, Redactor.addressKind(host) ?? .host)
    }

    private mutating func pseudonym(_ name: String, _ kind: Kind) -> String {
        if let known = pseudonyms[name] { return known }
        let number = counts[kind, default: 0] + 1
        counts[kind] = number
        let replacement =
            switch kind {
            case .ipv4: "198.\(18 + ((number >> 16) & 1)).\((number >> 8) & 255).\(number & 255)"
            case .ipv6: "2001:db8::\(String(number, radix: 16))"
            case .host, .pod, .worker, .name: "\(kind.rawValue)-\(number)"
            }
        pseudonyms[name] = replacement
        return replacement
    }

    // MARK: Ids

    package func redact(_ id: NodeName) -> NodeName {
        let (high, middle, low) = hashed(id.text)
        return NodeName(high: high, middle: middle, low: UInt32(truncatingIfNeeded: low))
    }

    private func isID(_ text: String) -> Bool { NodeName(text) != nil }

    private func redactIfID(_ text: String) -> String { NodeName(text).map { redact($0).text } ?? text }

    /// Three hashes, enough for a 160-bit ID. `Hasher` is SipHash with a key per process; `key` is mixed in too.
    private func hashed(_ text: String) -> (UInt64, UInt64, UInt64) {
        func word(_ number: Int) -> UInt64 {
            var hasher = Hasher()
            hasher.combine(key.0)
            hasher.combine(number)
            hasher.combine(text)
            hasher.combine(key.1)
            return UInt64(bitPattern: Int64(hasher.finalize()))
        }
        return (word(0), word(1), word(2))
    }

    // MARK: Free text

    /// Redacts the words of a note that are known, or that look like an ID or an address.
    private mutating func redact(text: String) -> String {
        var result = ""
        var word = ""
        for character in text {
            if character.isLetter || character.isNumber || "-.:_".contains(character) {
                word.append(character)
            } else {
                result += redact(word: word) + String(character)
                word = ""
            }
        }
        return result + redact(word: word)
    }

    private mutating func redact(word: String) -> String {
        if word.isEmpty { return word }
        if let known = pseudonyms[word] { return known }
        if isID(word) { return redactIfID(word) }
        // A time such as 12:30:45 is never an IPv6 address, which has `::` or at least six colons.
        if word.wholeMatch(of: /[0-2]?[0-9]:[0-5][0-9]:[0-5][0-9](\.[0-9]+)?[.:]?/) != nil { return word }
        if let kind = Redactor.addressKind(word) { return pseudonym(word, kind) }
        // The word may end with a port or a full stop, so try again without its last part.
        guard let separator = word.lastIndex(where: { $0 == ":" || $0 == "." }) else { return word }
        let head = redact(word: String(word[..<separator]))
        return head == word[..<separator] ? word : head + word[separator...]
    }

    /// `.ipv4` or `.ipv6`; nil for other text. The test for IPv6 is loose, so it errs on the side of redacting.
    private static func addressKind(_ text: String) -> Kind? {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        if parts.count == 4, parts.allSatisfy({ UInt8($0) != nil }) { return .ipv4 }
        let colons = text.count { $0 == ":" }
        let isHexadecimal = text.allSatisfy { $0.isHexDigit || $0 == ":" || $0 == "." || $0 == "%" }
        return colons >= 2 && isHexadecimal ? .ipv6 : nil
    }
}
