import ClusterAnswers
import Documents
import FlightRecorder
import FoundationEssentials
import Glibc
import JSON

/// The folder in which `watch` keeps its latest overview.
struct ForecastFolder {
    let folder: String

    var overview: String { folder + "/overview.json" }

    /// A fingerprint (`LiveClusterState.modelText`) of the cluster state that the overview describes.
    var cluster: String? {
        get { try? String(contentsOfFile: folder + "/cluster.txt", encoding: .utf8) }
        nonmutating set { try? Data((newValue ?? "").utf8).write(to: URL(filePath: folder + "/cluster.txt")) }
    }

    private static let secondsPerMonth = 30.44 * 86_400

    /// Nil if there is no overview yet, or only one of an earlier release that has no verdicts.
    func read() -> SimulatedForecast? {
        var file = stat()
        guard stat(overview, &file) == 0, let data = FileManager.default.contents(atPath: overview),
            let cluster = try? JSONValue(parsing: Array(data)[...]).decoded(as: OverviewResult.self).clusters.first,
            let workers = cluster.workers
        else { return nil }
        var forecast = SimulatedForecast(madeAt: Double(file.st_mtim.tv_sec), cluster: self.cluster ?? "")
        forecast.headline = cluster.headline
        forecast.fixes = cluster.fixes.map(\.title)
        if let growth = cluster.growth {
            let seconds = growth.months.map { $0 * Self.secondsPerMonth } ?? .infinity
            forecast.exhaustion = [
                SimulatedForecast.Exhaustion(resource: growth.resource ?? "other", at: forecast.madeAt + seconds)
            ]
        }
        forecast.workers = Self.losses(workers)
        forecast.zones = Self.losses(cluster.zones ?? [])
        if let low = cluster.crashDowntime?.low, let high = cluster.crashDowntime?.high {
            // The overview has ms, and the forecast has seconds.
            forecast.failover = (low / 1000, high / 1000)
        }
        return forecast
    }

    /// The losses that are not survived.
    private static func losses(_ all: [ClusterOverview.Loss]) -> [LossSurvival] {
        all.filter { $0.verdict.verdict == .fails }.map { loss in
            // Writes may resume although the loss is not survived, for example without the keys.
            LossSurvival(name: loss.name, survival: loss.survival == 1 ? 0 : loss.survival)
        }
    }
}
