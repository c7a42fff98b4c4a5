import DiscreteEvent
package import Kubernetes
package import SystemModel

/// The configuration of CoreDNS or of NodeLocal DNSCache, as far as it decides how long the names of pods are cached.
struct Corefile {
    /// The lines of each server block, as words.
    private var blocks: [[[Substring]]] = []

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
        guard let own = blocks.first(where: { $0.contains { $0.first == "kubernetes" } }) else { return nil }
        let domain = own.first { $0.first == "kubernetes" }?.dropFirst().first ?? "cluster.local"
        let ttl = own.drop { $0.first != "kubernetes" }.first { $0.first == "ttl" }.map { number($0, 1) ?? 3600 } ?? 5
        // A server uses its block for the root zone unless it has one for the cluster's domain.
        let forwarders = files.flatMap { file in
            let specific = file.blocks.filter { $0[0].contains { $0.contains(domain) } }
            return specific.isEmpty
                ? file.blocks.filter { $0[0].contains { $0 == "." || $0.contains(".:") } } : specific
        }
        return ([own] + forwarders).map { lifetime(of: $0, ttl: ttl, domain: domain) }.max()
    }

    private static func lifetime(of block: [[Substring]], ttl: Int, domain: Substring) -> Int {
        // An imported file or snippet may have a cache.
        let imported: [Substring]? = block.contains { $0.first == "import" } ? [] : nil
        let caches = block.filter { $0.first == "cache" }
        guard let cache = caches.max(by: { number($0, 1) ?? 3600 < number($1, 1) ?? 3600 }) ?? imported else {
            return 0
        }
        let lifetimes = (["success", "denial"] as [Substring]).map { kind -> Int in
            let isDisabled = block.contains {
                $0.starts(with: ["disable", kind]) && ($0.count == 2 || $0.contains(domain))
            }
            guard !isDisabled else { return 0 }
            // The line is "KIND CAPACITY MAXIMUM MINIMUM".
            let limits = block.first { $0.first == kind } ?? []
            let kept = min(max(ttl, number(limits, 3) ?? 5), number(limits, 2) ?? number(cache, 1) ?? 3600)
            // An expired answer is still served to the first who asks, so a short TTL proves nothing.
            return block.contains { $0.first == "serve_stale" } ? max(kept, 30) : kept
        }
        return lifetimes.max() ?? 0
    }

    private static func number(_ words: [Substring], _ index: Int) -> Int? {
        words.dropFirst(index).first.flatMap { Int($0) }.map { min(max(0, $0), 3600) }
    }
}

extension Environment {
    /// Takes the DNS cache from the Corefiles among the ConfigMaps, unless the user states it.
    package mutating func setDNSCache(from configMaps: [ConfigMap]) {
        let path = "kubernetesTimings.dnsCache"
        let open = SettingsReader.builtIn
        guard provenance.contains(where: { $0.path == path && $0.source == open }) else { return }
        guard let seconds = Corefile.lifetime(in: configMaps.compactMap { $0.data["Corefile"] }.map(Corefile.init))
        else { return kubernetes.isDNSCacheAssumed = true }
        kubernetes.dnsCache = seconds == 0 ? .constant(0) : .uniform(0, Double(seconds) * 1e9)
        recordDefault(path, kubernetes.dnsCache.description, "the Corefile", insteadOf: open)
    }
}
