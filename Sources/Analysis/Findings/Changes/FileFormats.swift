import ModelFile
import RedisCluster
import SystemModel

/// Whether a new server version can read the data of the old one: its RDB file, its AOF's preamble, and a full resync.
enum FileFormats {
    /// RDB_VERSION in rdb.h, with the first release that writes it. Valkey skipped the numbers of Redis 7.4 and up.
    private static let formats: [(since: ServerVersion, number: Int)] = [
        (ServerVersion(.redis, 4, 0), 8), (ServerVersion(.redis, 5, 0), 9), (ServerVersion(.redis, 7, 0), 10),
        (ServerVersion(.redis, 7, 2), 11), (ServerVersion(.redis, 7, 4), 12), (ServerVersion(.redis, 8, 6), 13),
        (ServerVersion(.redis, 8, 8), 14), (ServerVersion(.valkey, 7, 2), 11), (ServerVersion(.valkey, 9, 0), 80),
    ]
    private static let lastCommonFormat = 11

    private static func format(of version: ServerVersion) -> Int {
        formats.last { format in
            format.since.product == version.product
                && (format.since.major, format.since.minor) <= (version.major, version.minor)
        }?.number ?? 0
    }

    static func unreadableFiles(from old: SystemModel, to new: SystemModel) -> [Finding] {
        let (writer, reader) = (old.engine.version, new.engine.version)
        let written = format(of: writer)
        let isForeign = writer.product != reader.product && written > lastCommonFormat
        guard isForeign || written > format(of: reader) else { return [] }
        return [
            Finding(
                .problem, "image",
                "\(reader.server) can't read the data of \(writer.server): a restarted server exits on its files (RDB "
                    + "version \(written)), and can't sync from an old master",
                advice: "keep the version, or copy the keys into a new cluster", isFundamental: true)
        ]
    }
}
