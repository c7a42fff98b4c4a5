import RedisCluster
import SavedText
import Settings

/// Compares names as people type them.
package enum Names {
    /// A name without case and punctuation: `nfs.latency` and `NFS_Latency` are the same.
    package static func letters(of name: String) -> String { name.lowercased().filter { !" -_.".contains($0) } }

    /// Nil unless the text means yes or no.
    package static func boolean(_ text: String) -> Bool? {
        if ["yes", "true", "on", "enabled"].contains(text.lowercased()) { return true }
        return ["no", "false", "off", "disabled", "none"].contains(text.lowercased()) ? false : nil
    }
}

/// The meaning of the name before an equals sign.
package enum SettingName: Sendable {
    case word(Word)
    /// A directive of redis.conf, or another key that the readers take as it is.
    case key(String)

    package var text: String {
        switch self {
        case .word(let word): word.name
        case .key(let key): key
        }
    }

    /// The key that the readers get for a word; nil if there is no single one.
    package var key: String? { if case .word(let word) = self { word.key } else { nil } }

    /// All words, keys and directives.
    package static let known: [String] = Word.all.map(\.name) + SettingGroup.keys + RedisDirective.all.map(\.name)

    private static let shortKeys: [String: String] = [
        "aof": "appendonly", "persistence": "appendonly", "fsync": "appendfsync", "eviction": "maxmemory-policy",
        "evictionpolicy": "maxmemory-policy", "minreplicas": "min-replicas-to-write", "ttl": "demand.lifetime",
        "backlog": "repl-backlog-size", "disklatency": "environment.disk.sync", "clients": "demand.connections",
        "k8s": "kubernetes", "volumeattach": "environment.kubernetesTimings.diskMove",
        "attach": "environment.kubernetesTimings.diskMove", "ebsattach": "environment.kubernetesTimings.diskMove",
        "ebslatency": "environment.disk.sync", "fsynclatency": "environment.disk.sync",
        "dnsttl": "environment.kubernetesTimings.dnsCache",
        "tolerationseconds": "environment.kubernetesTimings.toleration", "hotshard": "demand.hottestShard",
        "hotkey": "demand.hottestLoad",
        "bandwidth": "demand.hardware.workerBandwidth", "networkbandwidth": "demand.hardware.workerBandwidth",
        "nfsbandwidth": "demand.hardware.storageBandwidth", "snapshots": "save", "writerate": "demand.writes",
        "readrate": "demand.reads", "rdb": "save", "diskbandwidth": "demand.hardware.storageBandwidth",
        "diskthroughput": "demand.hardware.storageBandwidth",
    ]

    /// The meanings of a name, which is understood if there is just one. The value tells `storage=10Gi` from
    /// `disk=local`.
    package static func meanings(of name: String, value: String) -> [SettingName] {
        var letters = Names.letters(of: name)
        if ["storage", "environmentstorage", "disk", "disks", "volume", "volumes"].contains(letters) {
            let isSize = AmountUnit.bytes.parse(value) != nil || RelativeAmount(value) != nil
            if isSize { letters = "volume" }
            if Storage(spelled: value) != nil { letters = "storage" }
        }
        // A percentage is a share of the requests, and a number is the busiest shard's load relative to the average.
        if letters == "hotkey", value.hasSuffix("%"), RelativeAmount(value) == nil { return [.key("demand.hotKey")] }
        let word = Word.all.first { word in
            let names = ([word.name, word.key ?? word.name] + word.aliases).map(Names.letters)
            // Singular, plural and a leading "num" all match.
            return names.contains { [$0, $0 + "s", "num" + $0].contains(letters) || $0 == letters + "s" }
        }
        if let word { return [.word(word)] }
        if let key = shortKeys[letters] ?? known.first(where: { Names.letters(of: $0) == letters }) {
            return [.key(key)]
        }
        if Override("\(name)=", log: DiagnosticLog()) != nil { return [.key(name)] }
        // The last parts of a name are enough: `writes`, `response-time`, `require-full-coverage`.
        func endsAlike(_ key: String, separator: Character) -> Bool {
            let parts = key.split(separator: separator)
            return parts.indices.contains { Names.letters(of: parts[$0...].joined()) == letters }
        }
        let words = Word.all.filter { endsAlike($0.name, separator: "-") }.map(SettingName.word)
        let keys = words + SettingGroup.keys.filter { endsAlike($0, separator: ".") }.map(SettingName.key)
        let directives = RedisDirective.all.filter { $0.use != .nothing && endsAlike($0.name, separator: "-") }
        let found = keys.isEmpty ? directives.map { .key($0.name) } : keys
        // `image-pull-time` and `attach-delay` add a word that says only that the value is a duration.
        guard found.isEmpty, let stem = name.wholeMatch(of: /(?<name>.+)[-_.](?:time|delay|duration|count|rate)/) else {
            return found
        }
        return meanings(of: String(stem.name), value: value)
    }
}
