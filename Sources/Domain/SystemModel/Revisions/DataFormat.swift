import Kubernetes
package import RedisCluster

/// The data that a server can take from a server of another version, in its files or in a full resync.
package struct DataFormat: Sendable, Equatable {
    package struct Options: Sendable, Equatable {
        /// `aof-use-rdb-preamble no`
        package var writesPlainAOF: Bool = false
        /// `rdb-version-check relaxed`
        package var triesNewerFiles: Bool = false

        package init() {}
    }

    /// The result of starting on the files of another server.
    package enum Start: Sendable {
        case loads
        /// It does not look for those files.
        case empty
        case exits
    }

    /// RDB_VERSION in rdb.h, with the first release that writes it. Valkey skipped the numbers of Redis 7.4 and up.
    private static let formats: [(since: ServerVersion, number: Int)] = [
        (ServerVersion(.redis, 4, 0), 8), (ServerVersion(.redis, 5, 0), 9), (ServerVersion(.redis, 7, 0), 10),
        (ServerVersion(.redis, 7, 2), 11), (ServerVersion(.redis, 7, 4), 12), (ServerVersion(.redis, 8, 6), 13),
        (ServerVersion(.redis, 8, 8), 14), (ServerVersion(.valkey, 7, 2), 11), (ServerVersion(.valkey, 9, 0), 80),
    ]
    /// The newest RDB version that both Redis and Valkey write.
    private static let lastCommonFormat: Int = 11

    package let rdbVersion: Int
    private let version: ServerVersion
    private let options: Options
    private let hasAOF: Bool
    private let hasSavePoints: Bool
    /// Otherwise a replica deletes its keys before it finds that it can't read its master's.
    package let keepsKeysIfSyncFails: Bool

    package init(_ version: ServerVersion, conf: RedisConf, options: Options = Options()) {
        self.version = version
        self.options = options
        hasAOF = conf.appendOnly
        hasSavePoints = conf.savePoints
        rdbVersion = Self.formats.last { version.isAtLeast($0.since) }?.number ?? 0
        keepsKeysIfSyncFails = conf.disklessLoad == .swapDatabase || version.isAtLeast(ServerVersion(.valkey, 9, 1))
    }

    package func readsRDB(of writer: DataFormat) -> Bool {
        let isForeignFormat = writer.version.product != version.product && writer.rdbVersion > Self.lastCommonFormat
        guard isForeignFormat else { return writer.rdbVersion <= rdbVersion }
        // With the relaxed check, Valkey loads version 12 (Redis 7.4). Later ones have opcodes that it does not know.
        return options.triesNewerFiles && writer.rdbVersion == 12
    }

    /// Since 9.1, Valkey sends the last common format to older replicas, unless a hash field has a TTL.
    package func canSync(from master: DataFormat) -> Bool {
        if readsRDB(of: master) { return true }
        return master.version.isAtLeast(ServerVersion(.valkey, 9, 1)) && rdbVersion >= Self.lastCommonFormat
    }

    package func start(after writer: DataFormat) -> Start {
        guard hasAOF else {
            // Even a server without save points has a dump.rdb from its last full resync.
            guard readsRDB(of: writer) else { return .exits }
            return writer.hasAOF && !writer.hasSavePoints ? .empty : .loads
        }
        // With an AOF, a server ignores dump.rdb. Since 7.0 the AOF is a folder, which older servers ignore too.
        if !writer.hasAOF || (version.major < 7 && writer.version.major >= 7) { return .empty }
        return writer.options.writesPlainAOF || readsRDB(of: writer) ? .loads : .exits
    }
}

extension ServerVersion {
    /// It is the same product, in that minor version or a later one.
    package func isAtLeast(_ other: ServerVersion) -> Bool {
        product == other.product && (major, minor) >= (other.major, other.minor)
    }
}

extension SystemModel {
    package var dataFormat: DataFormat { DataFormat(engine.version, conf: conf, options: formatOptions) }

    /// The version as the user wrote it: the image, or else the engine.
    package var versionName: String {
        guard let container = kubernetes?.containers.first(where: { !$0.image.isEmpty }) else { return engine.rawValue }
        let withoutDigest = container.image.prefix { $0 != "@" }
        return String(withoutDigest)
    }
}
