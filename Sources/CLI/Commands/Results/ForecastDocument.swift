import Advice
import ClusterModel
import Experiments
import Quantities
import RedisCluster
import Statistics
import SystemModel

/// The forecast for programs: JSON and YAML, described in docs/results.md. Names and units here are a promise.
extension ForecastReport {
    private typealias Entry = (key: String, value: Document)

    var document: Document {
        var entries: [Entry] = [
            ("model", .text(model.name)),
            ("scenario", .text(scenario.name)), ("seed", .integer(seed)),
            ("replications", .integer(forecast.replications)), ("engine", .text(model.engine.rawValue)),
            ("question", .text(scenario.question)),
            ("parameters", .object(scenario.parameters.map { (key: $0.name, value: .text($0.value)) })),
            ("set", .texts(overrides)), ("horizon", .milliseconds(scenario.horizon)),
            (
                "probabilities",
                .object([
                    ("promoted", share(forecast.promoted)), ("recovered", share(forecast.recovered)),
                    ("withoutReplica", share(forecast.withoutReplica)), ("withoutPod", share(forecast.withoutPod)),
                    ("undrained", share(forecast.undrained)), ("withoutKeys", share(forecast.withoutKeys)),
                ])
            ),
            (
                "outage",
                .object([
                    ("anySlot", outage(forecast.anySlotUnserved, \.anySlotUnserved)),
                    ("worstSlot", outage(forecast.worstSlotUnserved, \.worstSlotUnserved)),
                ])
            ),
            ("obstacles", .list(forecast.obstacles.map(obstacle))), ("shards", shards),
        ]
        entries += Figure.allCases.map { figure in
            (key: figure.name, value: spread(forecast[figure], scale: figure.kind == .duration ? 1e-6 : 1))
        }
        entries += [
            ("milestones", .object(forecast.stages.map { (key: $0.milestone.name, value: stage($0)) })),
            ("cases", .list(cases.map(example))), ("placement", placement), ("related", related),
            ("remains", remains.map(remainsDocument) ?? .null), ("work", work.map(workDocument) ?? .null),
            ("end", end.map(endDocument) ?? .null), ending.entry, ("picture", picture ?? .null),
            ("intervention", intervention?.document ?? .null),
        ]
        if let precision { entries.append(("precision", PrecisionReport.document(precision))) }
        if !verdicts.isEmpty { entries.append(("expectations", .list(verdicts.map(VerdictReport.document)))) }
        if let observed { entries.append(("observed", observed.document)) }
        if let sensitivity { entries.append(("sensitivity", sensitivity.document)) }
        return envelope.document(entries + conditions)
    }

    /// The document with one row for each replication, which had better stand behind everything else.
    func withSamples(_ document: Document) -> Document {
        guard case .object(let entries) = document else { return document }
        return .object(entries + [("samples", .rows(count: table.count) { .object(sample($0)) })])
    }

    func writeCSV(withSamples: Bool, to stream: ResultStream) {
        let writer = CSVWriter(output: stream)
        if withSamples {
            let milestones = Milestone.allCases
            let header = ["replication"] + milestones.map(\.name) + facts(0).map(\.key)
            writer.write(header: header, rows: table.count) { index in
                let times = milestones.map { table.time(of: $0, in: index).map(Document.milliseconds) ?? .null }
                return [.integer(index)] + times + facts(index).map(\.value)
            }
        } else {
            let names = ["mean", "p50", "p90", "p95", "p99"]
            let header = ["milestone", "count"] + names.flatMap { [$0, "\($0)_low", "\($0)_high"] }
            writer.write(header: header, rows: forecast.stages.count) { index in
                let stage = forecast.stages[index]
                let cells = stage.spread.map { spread in
                    ForecastReport.estimates(of: spread).flatMap { _, estimate in
                        [estimate.value, estimate.interval.low, estimate.interval.high].map(Document.milliseconds)
                    }
                }
                let empty = [Document](repeating: .null, count: names.count * 3)
                return [.text(stage.milestone.name), .integer(stage.count)] + (cells ?? empty)
            }
        }
    }

    // MARK: Parts

    private func remainsDocument(_ remains: EndState) -> Document {
        let wrong = (0..<table.count).count { !table[$0].recovered || !table[$0].missing.isEmpty }
        return .object(
            [
                ("sentence", .text(remains.sentence)), ("count", .integer(remains.same)),
                ("of", .integer(remains.count)),
            ] + (wrong < table.count ? [("wrong", .integer(wrong))] : []))
    }

    /// What only some results have to say.
    private var conditions: [Entry] {
        var entries: [Entry] = []
        let (wanted, lag) = (model.conf.minReplicasToWrite, model.conf.minReplicasMaxLagSeconds)
        if wanted > 0, lag > 0 { entries.append(("minReplicas", .integer(Int(wanted)))) }
        if let keys, keys > 0 {
            let shards = model.standing.masters(model.shape).count
            entries.append(
                (
                    "keys",
                    .object([
                        ("count", .integer(Int(keys))), ("writesPerSecond", .number(writes ?? 0, decimals: 3)),
                        ("shards", .integer(shards)),
                    ])
                ))
        }
        if case .kubernetes(let deployment) = model.deployment, deployment.placement == nil {
            entries.append(("drawn", .boolean(true)))
        }
        // Nothing need be said of victims.
        if !scenario.timeline.contains(where: { $0.action.hitsServers }), let action = scenario.timeline.first?.action {
            entries.append(("stagesMean", .text(action.meaningOfStages)))
        }
        return entries
    }

    private func endDocument(_ end: Endings) -> Document {
        let machines = end.machines.map { machine in
            Document.object([
                ("name", .text(machine.name)), ("masters", .number(machine.masters, decimals: 2)),
                ("replicas", .number(machine.replicas, decimals: 2)), ("fatal", share(machine.fatal)),
            ])
        }
        let masters = end.holders.map { holder in
            Document.object([
                ("slots", .text("\(holder.slots.lowerBound)-\(holder.slots.upperBound)")),
                ("master", holder.server.map { .text(model.name(ofProcess: $0)) } ?? .null),
                ("machine", holder.machine.map { .text($0) } ?? .null), ("share", share(holder.share)),
            ])
        }
        return .object([
            ("replications", .integer(end.replications)), ("of", .integer(end.known)),
            ("anyFatal", share(end.anyFatal)), ("machines", .list(machines)), ("masters", .list(masters)),
        ])
    }

    private func workDocument(_ work: WorkLength) -> Document {
        .object([("name", .text(work.work.name)), ("takes", .durations(work.length))])
    }

    /// One replication: milestones in ms after the fault, absent where they did not happen, and the other facts.
    private func sample(_ index: Int) -> [Entry] {
        var entries: [Entry] = [("replication", .integer(index))]
        for milestone in Milestone.allCases {
            if let time = table.time(of: milestone, in: index) { entries.append((milestone.name, .milliseconds(time))) }
        }
        return entries + facts(index)
    }

    private func facts(_ index: Int) -> [Entry] {
        let row = table[index]
        func entry(_ figure: Figure) -> Entry {
            (figure.name, figure.kind.document(table.figure(figure, in: index)))
        }
        let leading: [Figure] = [.promotions, .elections]
        let outage: [Entry] = [
            ("recovered", .boolean(row.recovered)), ("anySlotUnserved", .milliseconds(row.anySlotUnserved)),
            ("worstSlotUnserved", .milliseconds(row.worstSlotUnserved)),
        ]
        let others = Figure.allCases.filter { !leading.contains($0) }
        return leading.map(entry) + outage + others.map(entry)
            + [("obstacle", row.recovered ? .null : .text(row.obstacle.rawValue))]
    }

    private func share(_ share: Forecast.Share) -> Document { .object(shares(share)) }

    private func shares(_ share: Forecast.Share) -> [Entry] {
        [
            ("count", .integer(share.count)), ("value", .number(share.value, decimals: 6)),
            ("interval", .interval(share.interval, scale: 1, decimals: 6)),
        ]
    }

    private func stage(_ stage: Forecast.Stage) -> Document {
        let count: Entry = ("count", .integer(stage.count))
        guard let found = stage.spread else {
            return .object([count, ("mean", .null), ("p50", .null), ("p90", .null), ("p95", .null), ("p99", .null)])
        }
        guard case .object(let entries) = spread(found, scale: 1e-6) else { return .object([count]) }
        return .object([count] + entries)
    }

    private static func estimates(of spread: Forecast.Spread) -> [(name: String, estimate: Estimate)] {
        [("mean", spread.mean)] + spread.quantiles
    }

    private func spread(_ spread: Forecast.Spread, scale: Double) -> Document {
        estimates(ForecastReport.estimates(of: spread), scale: scale)
    }

    private func outage(_ outage: Forecast.Outage, _ length: (OutcomeTable.Row) -> Int64) -> Document {
        let mean = outage.mean.map { [(name: "mean", estimate: $0)] } ?? []
        guard case .object(let entries) = estimates(mean + outage.quantiles, scale: 1e-6) else { return .null }
        return .object(
            [("unended", .integer(outage.unended))] + entries + [("distribution", distribution(length))])
    }

    private func estimates(_ estimates: [(name: String, estimate: Estimate)], scale: Double) -> Document {
        let values = estimates.map { (key: $0.name, value: Document.number($0.estimate.value * scale, decimals: 3)) }
        let intervals = estimates.map {
            (key: $0.name, value: Document.interval($0.estimate.possibleInterval, scale: scale, decimals: 3))
        }
        return .object(values + [(key: "intervals", value: .object(intervals))])
    }

    private func obstacle(_ entry: (obstacle: Outcome.Obstacle, share: Forecast.Share)) -> Document {
        .object([("why", .text(entry.obstacle.rawValue))] + shares(entry.share))
    }
}
