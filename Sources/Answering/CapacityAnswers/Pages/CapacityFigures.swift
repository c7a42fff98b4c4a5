import ClusterAnswers
import Documents
import Indirection

/// The charts of a sizing.
struct CapacityFigures {
    @Indirect private(set) var result: CapacityResult

    /// More rows would be too many to read.
    private static let maxRows = 16

    private var servers: [ServerUsage] { Array(result.servers.prefix(CapacityFigures.maxRows)) }

    /// A chart of each server's peak memory, stacked by component, beside its limit.
    var memory: Report.Picture? {
        let stacks = servers.compactMap { server -> Stack? in
            guard let largest = server.memory.states.max(by: { $0.resident < $1.resident }) else { return nil }
            return Stack(
                name: server.name, parts: largest.parts.map { ($0.name, $0.bytes) }, limit: server.memory.limit)
        }
        return stacked(
            stacks, title: "Peak memory per server",
            description: "Resident memory at its peak, by component", mark: "the pod's limit")
    }

    /// The files on each volume at its peak.
    var files: Report.Picture? {
        let stacks = servers.map { server in
            let files = server.files
            let parts = [
                ("snapshot", files.snapshot), ("append-only files", files.largestAppendOnly),
                ("an older snapshot", files.kept),
            ].compactMap { name, bytes in bytes.map { (name: name, bytes: $0) } }
            let sum = parts.reduce(0) { $0 + $1.bytes }
            let peak = max(files.rewritePeak ?? 0, files.snapshotPeak ?? 0)
            return Stack(
                name: server.name,
                parts: parts + (peak > sum ? [("temporary file", peak - sum)] : []),
                limit: files.volume)
        }
        return stacked(
            stacks, title: "Peak disk usage per server",
            description: "The peak usage of each volume, by file type", mark: "the volume's size")
    }

    private struct Stack {
        var name: String
        var parts: [(name: String, bytes: Double)]
        var limit: Double?
    }

    /// A horizontal stacked bar for each server; nil if all are empty.
    ///
    /// - Parameter mark: the legend's name for the line that marks each limit.
    private func stacked(_ stacks: [Stack], title: String, description: String, mark: String) -> Report.Picture? {
        guard stacks.contains(where: { $0.parts.contains { $0.bytes > 0 } }) else { return nil }
        let rows = Array(stacks.reversed())
        var names: [String] = []
        for name in stacks.flatMap(\.parts).map(\.name) where !names.contains(name) { names.append(name) }
        var boxes = [[Chart.Box]](repeating: [], count: names.count)
        var limits: [Chart.Box] = []
        let mebibyte = 1024.0 * 1024
        for (index, stack) in rows.enumerated() {
            var start = 0.0
            // The row's centre is at y = index + 1.
            let y = (Double(index) + 0.68)...(Double(index) + 1.32)
            for part in stack.parts where part.bytes > 0 {
                let end = start + part.bytes / mebibyte
                if let series = names.firstIndex(of: part.name) {
                    boxes[series].append(Chart.Box(x: start...max(start, end), y: y))
                }
                start = end
            }
            if let limit = stack.limit, limit > 0 {
                // The limit's line is a thin box that is slightly taller than the bar.
                let width = limit / mebibyte
                limits.append(Chart.Box(x: width...(width * 1.004), y: (y.lowerBound - 0.1)...(y.upperBound + 0.1)))
            }
        }
        // The colours repeat after six series, so later series are faint.
        var marks = names.indices.map { Chart.Mark.boxes(boxes[$0], .series($0), faint: $0 >= 6, name: names[$0]) }
        if !limits.isEmpty { marks.append(.boxes(limits, .alert, faint: false, name: mark)) }
        return Report.Picture(
            title: title, description: "\(description)\(limits.isEmpty ? "" : "; the mark is \(mark)").",
            chart: .rows(rows.map(\.name), x: Chart.Axis("Mi", low: 0), marks: marks, rightMargin: 0.05),
            numbers: Report.Table(
                header: ["Server", "Part", "size"],
                rows: stacks.flatMap { stack in
                    stack.parts.map { [stack.name, $0.name, CapacityPage.amount($0.bytes, .bytes)] }
                        + (stack.limit.map { [[stack.name, mark, CapacityPage.amount($0, .bytes)]] } ?? [])
                }, left: [0, 1]))
    }
}
