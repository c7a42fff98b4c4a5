import ClusterAnswers
import Documents
import Indirection
import Wording

/// The main sections of a capacity report: the table of sizes, their use over time, and the load after losing a worker
/// or zone. A size is the configured and the needed amount of one resource, such as the memory limit.
struct SizeSections {
    @Indirect private(set) var result: CapacityResult

    /// The planning period of `--in`; 0 if only today's workload is sized.
    private var months: Double { result.later?.months ?? 0 }
    private var isOnHosts: Bool { result.pods.isEmpty }

    /// Results of earlier releases have no `sizes`, but may have `later`.
    var sizes: [ResourceSize] {
        guard result.sizes == nil, let later = result.later else { return result.sizes ?? [] }
        let server = later.server
        let worker = later.worker
        let rows: [(String, ResourceSize.Unit, Double?)] = [
            ("memory request", .bytes, server.memoryRequest), ("memory limit", .bytes, server.memoryLimit),
            ("maxmemory", .bytes, server.maxmemory), ("CPU request", .cores, server.cores),
            ("volume", .bytes, server.volume), ("shards", .count, Double(later.shards)),
            ("workers", .count, Double(worker.count)), ("memory per worker", .bytes, worker.memory),
            ("CPU per worker", .cores, worker.cores),
        ]
        return rows.compactMap { name, unit, needed in
            needed.map {
                ResourceSize(
                    resource: name, name: name, unit: unit, today: nil, needed: $0, months: nil, date: nil, reason: "")
            }
        }
    }

    // MARK: The table

    var table: Report.Section {
        let rows = sizes.map { size in
            [
                size.name, size.today.map { KubernetesUnits.text($0, size.unit) } ?? "-",
                KubernetesUnits.text(size.needed, size.unit), size.isShort ? "raise" : "",
                PlanCalendar.when(size.months, date: size.date), size.reason,
            ]
        }
        // An order for later has larger sizes than these.
        let needed: String = result.order?.outcome == .later && months == 0 ? "needed now" : "needed"
        let table = Report.Table(
            header: ["resource", "today", needed, "", "full", "reason"], rows: rows, left: [0, 3, 4, 5])
        guard let later = result.later else { return Report.Section("Sizes for today's workload", [.table(table)]) }
        func amount(_ value: Double?) -> String { value.map(Phrase.estimate) ?? "?" }
        let keys = amount(later.keys)
        let reads = amount(later.readsPerSecond)
        let writes = amount(later.writesPerSecond)
        return Report.Section(
            "Sizes for \(PlanCalendar.span(months))" + (later.date.map { ", until \($0)" } ?? ""),
            [
                .table(table),
                .paragraph("By then: \(keys) keys, \(reads) reads and \(writes) writes per second."),
            ])
    }

    // MARK: Over time

    var trends: Report.Section {
        let pictures = result.trends.filter(Self.changesNoticeably).compactMap { trend in
            sizes.first { $0.resource == trend.resource }.map { picture(of: trend, $0) }
        }
        return Report.Section("Usage over time, with today's sizes", pictures.map { .figure($0) })
    }

    /// Whether the use changes by more than 5 %. A flatter line says no more than the table of sizes.
    private static func changesNoticeably(_ trend: ResourceTrend) -> Bool {
        let uses = trend.points.map(\.use)
        return (uses.max() ?? 0) > 1.05 * (uses.min() ?? 0)
    }

    private static func byteUnit(upTo largest: Double) -> (name: String, bytes: Double) {
        let mebibyte = 1024.0 * 1024
        return largest >= 2048 * mebibyte ? ("Gi", 1024 * mebibyte) : ("Mi", mebibyte)
    }

    private func title(of size: ResourceSize) -> String {
        let server = isOnHosts ? "server" : "pod"
        return switch size.resource {
        case "memory.limit": "Peak memory of the largest \(server)"
        case "maxmemory": "Used memory and maxmemory"
        case "replica-buffer": "Replica buffer during a full resync"
        case "cpu.request": "Main thread CPU of the busiest server"
        case "volume": "Peak disk usage of the largest \(server)"
        default: size.name.capitalizedFirst
        }
    }

    private func picture(of trend: ResourceTrend, _ size: ResourceSize) -> Report.Picture {
        // The axis follows the band of growth rates only up to 40 % above the forecast, so that the forecast stays
        // legible.
        let largestValue = trend.points.map { max(min($0.high, 1.4 * $0.use), $0.limit ?? 0) }.max() ?? 0
        let (unit, scale): (String, Double) =
            size.unit == .cores ? ("cores", 1) : Self.byteUnit(upTo: largestValue)
        let band = trend.points.map {
            Chart.Bar(at: $0.months, value: $0.use / scale, low: $0.low / scale, high: $0.high / scale)
        }
        let limit = trend.points.compactMap { point in point.limit.map { Chart.Point(point.months, $0 / scale) } }
        var marks: [Chart.Mark] = [
            .band(band, .muted, name: result.history == nil ? "at 0.5 to 1.5 times the stated growth rate" : "range"),
            .line(band.map { Chart.Point($0.at, $0.value) }, .first, dashed: false, name: "use"),
        ]
        if !limit.isEmpty { marks.append(.line(limit, .alert, dashed: false, name: "today's limit")) }
        if size.isShort, size.unit == .bytes {
            let label = "needed: \(KubernetesUnits.bytes(size.needed))"
            marks += [
                .horizontalRule(size.needed / scale, "", .text),
                .text(label, at: Chart.Point(0, size.needed / scale), .aboveRight, .text),
            ]
        }
        if months > 0 { marks.append(.verticalRule(months, "", .muted)) }
        func text(_ value: Double?) -> String {
            value.map { size.unit == .cores ? Digits.shortest($0, 2) : KubernetesUnits.approximate($0) } ?? "-"
        }
        let fullSentence = size.months.map { "Today's size is full \($0 > 0 ? "in \(PlanCalendar.span($0))" : "now")." }
        return Report.Picture(
            title: title(of: size),
            description: "It grows from \(text(trend.points.first?.use)) to \(text(trend.points.last?.use)) in "
                + "\(PlanCalendar.span(trend.points.last?.months ?? 0))." + (fullSentence.map { " \($0)" } ?? ""),
            chart: Chart(
                height: 280, x: Chart.Axis("months from today", low: 0, high: trend.points.last?.months),
                y: Chart.Axis(unit, low: 0, high: max(largestValue, size.isShort ? size.needed : 0) * 1.12 / scale),
                marks: marks
            ),
            numbers: Report.Table(
                header: ["months", "use", "slower growth", "faster growth", "limit"],
                rows: trend.points.map {
                    [Digits.shortest($0.months, 1)] + [$0.use, $0.low, $0.high, $0.limit].map(text)
                }))
    }

    // MARK: After a loss

    var losses: [Report.Section] {
        result.losses.map { loss in
            let kind = isOnHosts && loss.kind == "worker" ? "host" : loss.kind
            let heading =
                "Memory with \(kind) \(loss.name) lost" + (months > 0 ? ", in \(PlanCalendar.span(months))" : "")
            return Report.Section(heading, [.figure(picture(of: loss, title: heading)), .paragraph(remarks(on: loss))])
        }
    }

    private func remarks(on loss: LoadAfterLoss) -> String {
        let unplaced = loss.podsWithoutWorker
        let shards = loss.shardsLost
        let pending = isOnHosts ? "Servers that stay down: \(unplaced)." : "Pods that stay Pending: \(unplaced)."
        let sentences = [
            unplaced > 0 ? pending : nil, shards > 0 ? "Shards that lose all their servers: \(shards)." : nil,
            "This covers only the load. To see whether writes resume, run rehearse with the same files.",
        ]
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    /// More rows would be too many to read.
    private static let maxRows = 12

    /// A bar for each remaining worker. `largest` is the peak memory of its own pods, `largestWithAll` includes the
    /// relocated pods, and `room` is the memory that it has.
    private func picture(of loss: LoadAfterLoss, title: String) -> Report.Picture {
        func utilisation(_ worker: LoadAfterLoss.Worker) -> Double { worker.largestWithAll / (worker.room ?? 1) }
        let workers = Array(loss.workers.sorted { utilisation($0) > utilisation($1) }.prefix(Self.maxRows))
        let largestValue = workers.map { max($0.largestWithAll, $0.room ?? 0) }.max() ?? 0
        let (unit, scale): (String, Double) = Self.byteUnit(upTo: largestValue)
        func mark(_ name: String, _ ink: Chart.Ink, _ span: (LoadAfterLoss.Worker) -> (Double, Double)?) -> Chart.Mark?
        {
            let boxes = workers.reversed().enumerated().compactMap { index, worker -> Chart.Box? in
                guard let (from, to) = span(worker), to > from else { return nil }
                return Chart.Box(x: from / scale...to / scale, y: Chart.extent(ofRow: index))
            }
            return boxes.isEmpty ? nil : .boxes(boxes, ink, faint: false, name: name)
        }
        let servers = isOnHosts ? "servers" : "pods"
        let marks = [
            mark("its own \(servers)", .first) { (0, $0.largest) },
            mark("relocated pods", .second) { ($0.largest, $0.largestWithAll) },
            // The worker's memory is a thin box that looks like a line.
            mark("its memory today", .alert) { worker in
                worker.room.map { memory in (memory, memory + largestValue * 0.005) }
            },
        ]
        let numbers = Report.Table(
            header: [isOnHosts ? "host" : "worker", servers, "peak memory", "of"],
            rows: workers.map { worker in
                [
                    worker.name, "\(worker.podsWithAll)", KubernetesUnits.approximate(worker.largestWithAll),
                    worker.room.map(KubernetesUnits.approximate) ?? "unknown",
                ]
            })
        return Report.Picture(
            title: title,
            description:
                "The peak memory of the \(servers) on each remaining \(isOnHosts ? "host" : "worker"), fullest first.",
            chart: .rows(
                workers.reversed().map(\.name), x: Chart.Axis(unit, low: 0), marks: marks.compactMap(\.self),
                rightMargin: 0.05), numbers: numbers, textFallback: [.table(numbers)])
    }
}

extension SizeSections {
    /// The options with their facts, and the arguments that try each.
    var cures: Report.Section {
        let options: [CapacityCure] = result.cures + [result.order?.smaller].compactMap(\.self)
        let blocks = options.enumerated().flatMap { index, option -> [Report.Block] in
            let text = OptionText(option: option, result: result)
            let facts = text.facts.map { "\($0.name): \($0.value)." }
            let title: String = "\(index + 1). \(option.order.capitalizedFirst)."
            return [.paragraph(([title] + facts).joined(separator: " "))] + (text.arguments.map { [.code([$0])] } ?? [])
        }
        return Report.Section("Options", blocks)
    }
}
