import InputFields
import SystemModel

enum FileFormats {
    /// A problem if the new version can't read the data of the old one.
    static func unreadableFiles(from old: SystemModel, to new: SystemModel) -> [Finding] {
        let writer = old.dataFormat
        let reader = new.dataFormat
        guard !reader.readsRDB(of: writer) else { return [] }
        let start =
            switch reader.start(after: writer) {
            case .exits: "exits on its files"
            case .empty: "starts empty"
            case .loads: "loads its plain AOF"
            }
        let sync =
            reader.canSync(from: writer)
            ? "it can sync from an old master unless a hash field has a TTL" : "it can't sync from an old master"
        return [
            Finding(
                .unreadableFiles, .problem, "image",
                "\(new.versionName) can't read the data of \(old.versionName) (RDB version \(writer.rdbVersion)): a "
                    + "restarted server \(start), and \(sync)",
                advice: "keep the version, or copy the keys into a new cluster", isFundamental: true)
        ]
    }
}
