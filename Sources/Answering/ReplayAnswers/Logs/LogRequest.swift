import Documents
package import InputFields
package import LogIncidents
package import LogLines
import ModelFile
import ModelSources
import RedisCluster
package import Replay
package import Requests
import SavedText
import SystemModel

/// The input of `replay` for logs.
package struct LogRequest {
    package var scanner: LogScanner
    /// The files that the scanner has read, in its order.
    package var files: [InputFile] = []
    /// The paths of those without any line of a server.
    package var emptyFiles: [String] = []
    package var events: [PodEvent] = []
    package var eventFiles: [InputFile] = []
    package var cluster: ClusterInput?
    let arguments: [String]
    let overrides: [String]

    /// - Parameter now: ms since 1970.
    package init(arguments: [String], overrides: [String], now: Int) {
        scanner = LogScanner(now: now)
        self.arguments = arguments
        self.overrides = overrides
    }

    /// An option of `--set` that is invalid, or that needs a model which is missing.
    package var unusableOverride: String? {
        var model: SystemModel = LoggedCluster(nil, overrides: []).model
        return cluster == nil ? overrides.first { !Self.apply($0, to: &model) } : nil
    }

    /// Applies one of the two settings that need no model.
    static func apply(_ setting: String, to model: inout SystemModel) -> Bool {
        let value = String(setting.drop { $0 != "=" }.dropFirst())
        if setting.hasPrefix("engine="), let engine = Engine(rawValue: value) {
            model.engine = engine
            return true
        }
        guard setting.hasPrefix("cluster-node-timeout="), let timeout = Int64(value), (100...600_000).contains(timeout)
        else { return false }
        model.conf.nodeTimeout = timeout
        return true
    }

    /// Other commands refuse a cluster whose slots belong to no pod, but that is a state to repair.
    private static func load(_ cluster: ClusterInput) throws -> LoadedModel {
        do { return try cluster.load() } catch {
            var input = cluster.forReader
            input.context.allowsLostMasters = true
            guard let loaded = try? ModelReader.read(input) else { throw error }
            return loaded
        }
    }

    package func answer(_ options: ReplayOptions, failsOnDrift: Bool) throws -> ReplayResult {
        let loaded: LoadedModel? = try cluster.map(Self.load)
        do { return try LogReport(self, loaded, options).result(failsOnDrift: failsOnDrift) } catch {
            let problem = Diagnostic(
                at: .file(files[error.file].path, line: error.line, column: 1),
                "the lines of several servers are mixed",
                "they don't say which pod wrote each",
                instead: "export the pod's name too, use kubectl logs --prefix, or save one file for each pod")
            throw ModelError([problem])
        }
    }
}
