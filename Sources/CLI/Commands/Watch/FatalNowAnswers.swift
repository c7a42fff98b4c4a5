import FlightRecorder
import Foundation

/// What the overview, the advice and a killed master came to, as files of a folder.
struct FatalNowAnswers {
    let folder: String

    var overview: String { folder + "/overview.json" }
    var advice: String { folder + "/advise.json" }
    var failover: String { folder + "/kill-master.json" }

    /// What the forecast is about.
    var cluster: String? {
        get { try? String(contentsOfFile: folder + "/cluster.txt", encoding: .utf8) }
        nonmutating set { try? Data((newValue ?? "").utf8).write(to: URL(filePath: folder + "/cluster.txt")) }
    }

    /// nil if there is nothing yet.
    func read() -> FatalNow? {
        var file = stat()
        guard stat(overview, &file) == 0, let cluster = AnswerFile(overview)?["clusters"].list.first else { return nil }
        var found = FatalNow(madeAt: Double(file.st_mtim.tv_sec))
        found.headline = cluster["headline"].text ?? ""
        found.cures = cluster["fixes"].list.compactMap { $0["title"].text }
        if let what = cluster["growth"]["what"].text {
            let seconds = cluster["growth"]["months"].number.map { $0 * FatalNowAnswers.month } ?? .infinity
            found.exhaustion = [
                FatalNow.Exhaustion(resource: FatalNowAnswers.resource(of: what), at: found.madeAt + seconds)
            ]
        }
        if let advice = AnswerFile(advice) {
            found.machines = FatalNowAnswers.losses(advice["machines"])
            found.zones = FatalNowAnswers.losses(advice["zones"])
        }
        let distribution = AnswerFile(failover)?["outage"]["anySlot"]["distribution"].list.map(\.list) ?? []
        func quantile(_ share: Double) -> Double? {
            distribution.first { $0.count == 2 && ($0[0].number ?? 0) >= share }?[1].number.map { $0 / 1000 }
        }
        if let low = quantile(0.05), let high = quantile(0.95) { found.failover = (low, high) }
        return found
    }

    /// The resource in a limit's description, without its server: a metric series must survive role changes.
    private static func resource(of limit: String) -> String {
        let kinds = [
            ("memory", "memory"), ("volume", "disk"), ("disk", "disk"), ("thread", "thread"), ("cores", "cpu"),
            ("buffer", "buffer"), ("wire", "network"),
        ]
        return kinds.first { limit.contains($0.0) }?.1 ?? "other"
    }

    /// Seconds.
    private static let month = 30.44 * 86_400

    private static func losses(_ rows: AnswerFile) -> [FatalNow.Loss] {
        rows.list.compactMap { row in
            guard let name = row["name"].text,
                let survival = row["simulated"]["value"].number ?? row["simulated"].number
                    ?? row["probabilities"]["recovers"].number
            else { return nil }
            return FatalNow.Loss(name: name, survival: survival)
        }
    }
}
