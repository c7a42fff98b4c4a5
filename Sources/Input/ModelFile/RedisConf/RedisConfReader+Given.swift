import SavedText
import SystemModel

extension RedisConfReader {
    /// A directive that was given.
    struct Given {
        var name: String
        var value: String
        var location: InputLocation
        /// The name of its source in listings: `redis.conf`, `ConfigMap redis`, `--set`.
        var origin: String
        var source: Origin
        /// The location that an edit would change. A server's reply can't be edited, so for a reply this is the
        /// overridden line.
        var editableLocation: InputLocation?
        /// The value in the files, even if a server's answer or `--set` overrides it.
        var writtenValue: String?
    }
}
