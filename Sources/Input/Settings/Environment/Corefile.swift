import DiscreteEvent
package import Kubernetes
package import SystemModel

/// The configuration of CoreDNS or of NodeLocal DNSCache, as far as it decides how long the names of pods are cached.
struct Corefile {
    /// The words of a line, without braces.
    private typealias Line = [Substring]
    /// A server block. Its first line lists its zones.
    private typealias Block = [Line]

    // CoreDNS's limit and defaults, in seconds.
    private static let maxTTL = 3600
    private static let defaultRecordTTL = 5
    private static let defaultMinimumCacheTTL = 5

    private var blocks: [Block] = []

    init(_ text: String) {
        var depth = 0
        for line in text.split(whereSeparator: \.isNewline) {
            let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
            guard !words.isEmpty else { continue }
            if depth <= 0 { blocks.append([]) }
            blocks[blocks.count - 1].append(words.filter { $0 != "{" && $0 != "}" })
            depth += words.count { $0 == "{" } - words.count { $0 == "}" }
        }
    }

    /// The longest time for which some server keeps an answer, in seconds; nil if none has the kubernetes plugin.
    static func lifetime(in files: [Corefile]) -> Int? {
        let blocks = files.flatMap(\.blocks)
        guard let main = blocks.first(where: { line("kubernetes", in: $0) != nil }) else { return nil }
        let domain = line("kubernetes", in: main)?.dropFirst().first ?? "cluster.local"
        var ttl = defaultRecordTTL
        if let ttlLine = line("ttl", in: Array(main.drop { $0.first != "kubernetes" })) {
            ttl = seconds(in: ttlLine, at: 1) ?? maxTTL
        }
        let forwarders = files.flatMap { $0.servingBlocks(for: domain) }
        return ([main] + forwarders).map { lifetime(of: $0, ttl: ttl, domain: domain) }.max()
    }

    /// A server uses its block for the root zone unless it has one for the cluster's domain.
    private func servingBlocks(for domain: Substring) -> [Block] {
        let specific = blocks.filter { block in block[0].contains { zone in zone.contains(domain) } }
        if !specific.isEmpty { return specific }
        return blocks.filter { block in block[0].contains { zone in zone == "." || zone.contains(".:") } }
    }

    /// How long a block caches an answer whose record has this TTL, in seconds.
    private static func lifetime(of block: Block, ttl: Int, domain: Substring) -> Int {
        let cacheTTLs = block.filter { $0.first == "cache" }.map { seconds(in: $0, at: 1) ?? maxTTL }
        // An imported file or snippet may have a cache.
        guard !cacheTTLs.isEmpty || line("import", in: block) != nil else { return 0 }
        let cacheTTL = cacheTTLs.max() ?? maxTTL
        let lifetimes = (["success", "denial"] as [Substring]).map { kind -> Int in
            let isDisabled = block.contains {
                $0.starts(with: ["disable", kind]) && ($0.count == 2 || $0.contains(domain))
            }
            guard !isDisabled else { return 0 }
            // The line is "KIND CAPACITY MAXIMUM MINIMUM".
            let limits = line(kind, in: block) ?? []
            let maximum = seconds(in: limits, at: 2) ?? cacheTTL
            let minimum = seconds(in: limits, at: 3) ?? defaultMinimumCacheTTL
            let kept = min(max(ttl, minimum), maximum)
            // With serve_stale, the first client still gets an expired answer, so at least 30 s are assumed.
            return line("serve_stale", in: block) == nil ? kept : max(kept, 30)
        }
        return lifetimes.max() ?? 0
    }

    /// The first line that begins with a keyword.
    private static func line(_ keyword: Substring, in block: Block) -> Line? { block.first { $0.first == keyword } }

    private static func seconds(in line: Line, at index: Int) -> Int? {
        line.dropFirst(index).first.flatMap { Int($0) }.map { min(max(0, $0), maxTTL) }
    }
}

extension Environment {
    /// Takes the DNS cache from the Corefiles among the ConfigMaps, unless the user states it.
    package mutating func setDNSCache(from configMaps: [ConfigMap]) {
        let path = "kubernetesTimings.dnsCache"
        let defaultSource = SettingsReader.builtIn
        guard provenance.contains(where: { $0.path == path && $0.source == defaultSource }) else { return }
        let files = configMaps.compactMap { $0.data["Corefile"] }.map(Corefile.init)
        guard let seconds = Corefile.lifetime(in: files) else {
            kubernetes.isDNSCacheAssumed = true
            return
        }
        kubernetes.dnsCache = seconds == 0 ? .constant(0) : .uniform(0, Double(seconds) * 1e9)
        recordDefault(path, kubernetes.dnsCache.description, "the Corefile", insteadOf: defaultSource)
    }
}
