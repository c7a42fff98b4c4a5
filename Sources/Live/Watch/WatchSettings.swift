package import FlightRecorder
import LiveCluster
package import RedisClient

/// The choices for one run of `watch`.
package struct WatchSettings {
    let seeds: [ServerAddress]
    /// The directory for incident recordings.
    let folder: String
    let retention: Retention
    let log: WatchLog
    /// Reads the password and the certificates. It is called again when their files change.
    let connect: @Sendable () throws -> ConnectionOptions
    /// The files that `connect` reads.
    package var connectionFiles: [String] = []
    /// The options with which `import` connects to the same cluster.
    package var importArguments: [String] = []
    /// An incident ends after this long without changes.
    package var quietAfter = RecordingOptions().quietAfter
    package var addresses: [StatusServer.Address] = []
    /// The path of a Prometheus web configuration file.
    package var webConfiguration: String?
    package var textfile: String?
    /// The label selector of the servers' pods.
    package var selector: String?
    package var namespace: String?
    /// The nice value of the background simulations.
    package var nice = 0

    /// Environment variables that may hold the password.
    package static let passwordVariables = ["REDIS_PASSWORD", "REDISCLI_AUTH"]

    package init(
        seeds: [ServerAddress], folder: String, retention: Retention, log: WatchLog,
        connect: @escaping @Sendable () throws -> ConnectionOptions
    ) {
        self.seeds = seeds
        self.folder = folder
        self.retention = retention
        self.log = log
        self.connect = connect
    }
}
