import Advice
import Capacity
import Clients
import Foundation
import ModelFile
import RedisCluster
import Reports
import SavedText
import Statistics
import SystemModel
import Wording

/// What `rehearse CLUSTER` has simulated, for one cluster or all of a dump.
struct OverviewSurvey {
    let options: StudyOptions
    /// Names of presets; empty for some of each kind.
    let clients: [String]

    private static let usualClients = ["jedis", "go-redis", "lettuce", "node-redis"]

    /// The workloads of each cluster; nil if there is one, or one was chosen.
    var choices: [[String]?] {
        let hasChoice = options.system.overrides.contains { $0.hasPrefix("environment.redis.statefulSet") }
        let clusters = hasChoice ? [] : ModelReader.clusters(in: options.system.paths)
        return clusters.isEmpty ? [nil] : clusters
    }

    func reports() throws -> [OverviewReport] { try choices.map(report) }

    /// - Parameter sets: the workloads of one cluster of several.
    private func report(of sets: [String]?) throws -> OverviewReport {
        let names = sets.map { $0.count == 1 ? $0[0] : "[\($0.joined(separator: ", "))]" }
        let choice = names.map { ["environment.redis.statefulSet=\($0)"] } ?? []
        let overrides = options.system.overrides + choice
        var teller = WarningTeller()
        let loaded = try teller.readToRun(options.system.paths, overrides)
        let reader = loaded.changeReader(options.system.paths, overrides)
        let plan = AdvicePlan(loaded.model, homes: loaded.homes, reader: reader)
        let growth = growth(of: loaded)
        let options = options.suited(to: loaded.model)
        func report(_ study: OverviewStudy, _ applications: [ClientStudy.Row]) -> OverviewReport {
            OverviewReport(
                loaded: loaded, name: sets?.joined(separator: "+"), study: study, applications: applications,
                growth: growth, paths: options.system.paths, settings: overrides, replications: options.replications)
        }
        var look = FirstLook(options)
        let (study, applications) = options.study(total: plan.replications(each: options.replications) * 2) { effort in
            if look != nil,
                let first = OverviewStudy(of: loaded.model, effort.limited(to: FirstLook.replications))
            {
                look?.show(lines(of: report(first, [])))
            }
            let study = OverviewStudy(plan, reader: reader, effort)
            return (study, study.isComplete ? back(loaded.model, effort) : [])
        }
        look?.clear()
        return report(study, applications)
    }

    private func lines(of first: OverviewReport) -> [String] {
        let cluster = first.document.result
        return OverviewScreen(cluster, replications: FirstLook.replications, width: Console.width).lines
            + ["Simulating more cases and possible fixes ..."]
    }

    private func back(_ model: SystemModel, _ effort: Effort) -> [ClientStudy.Row] {
        let chosen = (clients.isEmpty ? Self.usualClients : clients).compactMap(ClientBehaviour.preset(named:))
        guard let fault = ClientFaults(model).all.first else { return [] }
        let rows = ClientStudy(model, fault, clients: chosen, effort.limited(to: 12)).rows
        // By the servers' addresses: the Service differs little.
        return chosen.compactMap { client in rows.first { $0.client.name == client.name } }
    }

    private func growth(of loaded: LoadedModel) -> LimitForecast? {
        guard let demand = loaded.demand, let directives = try? loaded.sizingDirectives() else { return nil }
        let capacity = CapacityModel(
            loaded.model, directives: directives, volumeBytes: loaded.dataVolumeBytes, demand: demand)
        return LimitForecast.all(of: capacity).min { $0.factor < $1.factor }
    }
}

/// A preliminary overview on a terminal, erased when the full page is ready.
private struct FirstLook {
    /// Enough for a first figure of each event, in a second or two.
    static let replications = 10

    private let height: Int
    private let width: Int
    private var shown = 0

    /// Nil if the output is not interactive.
    init?(_ options: StudyOptions) {
        var size = winsize()
        guard !options.quiet, options.output.output.format == .table, options.replications > Self.replications,
            Console.isInteractive, ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0
        else { return nil }
        (height, width) = (Int(size.ws_row), Int(size.ws_col))
    }

    mutating func show(_ lines: [String]) {
        // Lines that have scrolled off the screen can't be erased.
        let rows = lines.reduce(0) { $0 + max(1, ($1.count + width - 1) / width) }
        guard rows + 2 < height else { return }
        Console.write("\r\u{1B}[K" + lines.map { PrintableText.line(of: $0) + "\n" }.joined())
        shown = rows
    }

    mutating func clear() {
        if shown > 0 { Console.write("\r\u{1B}[\(shown)A\u{1B}[J") }
        shown = 0
    }
}
