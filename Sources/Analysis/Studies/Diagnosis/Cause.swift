import Kubernetes
import RedisCluster
package import Survival
package import SystemModel
import Wording

/// One reason for a run's result, with the things that it involves.
package struct Cause: Sendable, Equatable {
    /// The kinds of all causes that were joined in this one. Never empty.
    package private(set) var ids: [CauseID]
    /// A clause. It may begin with the name of a pod, so it must not be capitalized.
    package var text: String
    package var servers: [Int]
    package var workers: [String]
    package var settings: [String]

    package var id: CauseID { ids[0] }

    package init(_ id: CauseID, _ text: String, servers: [Int] = [], workers: [String] = [], settings: [String] = []) {
        ids = [id]
        self.text = text
        self.servers = servers
        self.workers = workers
        self.settings = settings
    }

    /// Both causes in one clause, with the ID of this one.
    package func joined(with other: Cause, by separator: String = "; ") -> Cause {
        var joined = Cause(
            id, text + separator + other.text, servers: servers + other.servers.filter { !servers.contains($0) },
            workers: workers + other.workers.filter { !workers.contains($0) },
            settings: settings + other.settings.filter { !settings.contains($0) })
        joined.ids = ids + other.ids.filter { !ids.contains($0) }
        return joined
    }
}

extension [Cause] {
    /// Nil if there are none.
    package var joined: Cause? { first.map { dropFirst().reduce($0) { $0.joined(with: $1) } } }
}

/// Turns the facts that the runs of one model have recorded into causes. Its extensions are in this folder.
package final class CauseReader: Sendable {
    let model: SystemModel
    /// The event says how long a killed server stays away, so the kubelet's timings don't explain it.
    let isRestartTimeStated: Bool

    package init(_ model: SystemModel, fault: Fault? = nil) {
        self.model = model
        let steps: [Scenario.Step] = if case .scenario(let asked)? = fault { asked.scenario.timeline } else { [] }
        isRestartTimeStated = steps.contains { if case .kill(_, .some, _) = $0.action { true } else { false } }
    }

    var serverNoun: String { model.kubernetes == nil ? "server" : "pod" }
    var workerNoun: String { model.kubernetes == nil ? "host" : "worker" }
    var shardCount: Int { model.initialState.masters(model.shape).count }
    var nodeTimeout: String { Phrase.setting(Double(model.conf.nodeTimeout) * 1e6) }

    func name(_ server: Int) -> String { model.name(ofProcess: server) }

    /// "cache-0 and cache-1", or "cache-0 and 5 other pods".
    func names(_ servers: [Int]) -> String {
        guard servers.count > 3 else { return Phrase.list(servers.map(name)) }
        return "\(name(servers[0])) and \(servers.count - 1) other \(serverNoun)s"
    }

    /// The names with the singular or the plural verb, such as "cache-0 and cache-1 are".
    func subject(_ servers: [Int], _ singular: String, _ plural: String) -> String {
        "\(names(servers)) \(servers.count == 1 ? singular : plural)"
    }

    func names(ofWorkers workers: [String]) -> String {
        workers.count > 4 ? "\(workers.count) \(workerNoun)s" : Phrase.list(workers)
    }

    /// Where a server keeps a file, as the end of "it is in ..."; nil if that is a volume that follows the pod.
    func transientPlace(of file: (ServerFiles) -> ServerFiles.Survival, server: Int) -> String? {
        guard let pods = model.kubernetes else { return nil }
        return switch file(pods.files[pods.roster.seats[server].set]) {
        case .container: "the container, not on a volume"
        case .memory, .pod: "an emptyDir"
        case .worker: "a directory of its worker"
        case .volume: nil
        }
    }

    /// A time with two digits, such as "0.9 s" or "26 s".
    package static func time(_ nanoseconds: Double) -> String {
        if nanoseconds < 50e6 { return Phrase.duration(nanoseconds) }
        return nanoseconds < 9.95e9 ? "\(Digits.fixed(nanoseconds / 1e9, 1)) s" : Phrase.workingTime(nanoseconds)
    }
}
