import InputFields
import Manifests
import ModelFile
import RedisCluster
import SystemModel

/// The faults of patch releases that show only while a cluster has two versions.
///
/// Each harm and its remedy was reproduced on real servers. The boundaries at 7.2.6, 7.4.1 and 7.4.2 come from Redis's
/// source code.
struct MixedVersions {
    private struct Release {
        let product: ServerVersion.Product
        /// Two digits for each part: 7.2.5 is 70205. A tag without a patch number means the latest, so 7.2 is 70299.
        let number: Int
        let name: String

        init(_ model: SystemModel) {
            let image = ImageVersion(of: model.versionName)
            let version = model.engine.version
            // The patch number of Redis Stack is not that of its server.
            let meaningfulParts = model.versionName.contains("redis-stack") ? 2 : 3
            let tagParts = (image.written ?? "").split(separator: ".").compactMap { Int($0) }.prefix(meaningfulParts)
            let parts: [Int] = tagParts.count > 1 ? Array(tagParts) : [version.major, version.minor]
            let patch = parts.count > 2 ? parts[2] : 99
            product = image.product ?? version.product
            number = [parts[0], parts[1], patch].reduce(0) { (sum: Int, part: Int) in 100 * sum + min(part, 99) }
            name = "\(product.displayName) \(parts.map(String.init).joined(separator: "."))"
        }

        func isRedis(_ ranges: ClosedRange<Int>...) -> Bool { product == .redis && ranges.contains { $0 ~= number } }
        func isValkey(_ ranges: ClosedRange<Int>...) -> Bool { product == .valkey && ranges.contains { $0 ~= number } }

        /// It sends ping extensions to every peer (fixed by pull request 13465), and trusts their shard IDs (13468).
        var assumesExtensions: Bool { isRedis(70200...70206, 70400...70401) }
        var fixedRelease: String { number < 70400 ? "Redis 7.2.7" : "Redis 7.4.7" }
    }

    private let old: Release
    private let new: Release
    private let announcesHostname: Bool

    init(_ versions: VersionPair) {
        old = Release(versions.old.loaded.model)
        new = Release(versions.new.loaded.model)
        announcesHostname = versions.new.directive("cluster-announce-hostname") != nil
    }

    /// A fault that every order of the rollout runs into.
    var harm: FieldClass? {
        let advice = "use \(new.fixedRelease) or a later patch release"
        if old.number < 70000, new.assumesExtensions || new.isRedis(70000...70099) && announcesHostname {
            return .harmful(
                .mixedVersions, "\(old.name) drops the pings of \(new.name): the cluster splits during the rollout",
                advice: advice)
        }
        if old.number < 70200, new.isRedis(70200...70201) {
            return .harmful(
                .mixedVersions, "\(new.name) crashes beside \(old.name): the rollout does not finish", advice: advice)
        }
        guard old.isRedis(70200...70200), new.number > old.number, !new.assumesExtensions else { return nil }
        return .harmful(
            .mixedVersions, "\(old.name) crashes on the first ping of \(new.name): all old servers exit",
            advice: "upgrade to Redis 7.2.5 first")
    }

    /// A fault that an undisturbed rollout does not run into.
    var risk: Finding? {
        guard harm == nil else { return nil }
        if old.number < 70200, new.assumesExtensions || new.isValkey(70200...70211, 80000...80004, 80100...80103) {
            return Finding(
                .mixedRestart, .note, "image",
                "a server of \(new.name) may refuse its nodes.conf if it restarts again while others run \(old.name)",
                advice: "prefer \(new.product == .redis ? new.fixedRelease : "Valkey 8.1.5") or a later patch release")
        }
        guard old.number < 80100, new.isValkey(80100...80104, 90000...90000) else { return nil }
        return Finding(
            .mixedRestart, .note, "image",
            "\(new.name) is reported to crash older peers now and then (Valkey issue 2341)",
            advice: "prefer Valkey 8.1.5, 9.0.1 or a later patch release")
    }
}
