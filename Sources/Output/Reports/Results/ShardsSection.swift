import Wording

/// How many shards take no writes at each moment after a fault (`shards` of a forecast).
struct ShardsSection {
    let root: ResultValue
    let room: Report.Room

    private static let courses = [
        (name: "withoutWrites", words: "Shards without a master that takes writes"),
        (name: "withoutMaster", words: "Shards whose master is gone and not replaced"),
    ]

    /// With fewer shards than this, the outage alone is enough.
    private static let many = 5

    /// Rows of the table of moments on a terminal, at most.
    private static let mostRows = 10

    private var moments: [ResultValue] { root.list("shards.moments") }

    /// Empty if no two shards are without writes at once, and in small clusters.
    var section: Report.Section {
        let shards = root[path: "shards.of"]?.integer ?? 0
        guard !moments.isEmpty, shards >= Self.many else { return Report.Section("", []) }
        return Report.Section(
            "How many shards take no writes",
            [.table(["In half of the cases (p50)", "most at once", "half of them back", "all back"], summary)]
                + (room == .file ? [.figure(figure)] : [])
                + [.table(["After the fault", "without writes", "master gone"], rows), coverage, bus]
                .compactMap(\.self),
            isPlain: true)
    }

    private var summary: [[String]] {
        Self.courses.map { name, words in
            let course = root[path: "shards.\(name)"]
            func time(_ end: String) -> String {
                course?[path: "\(end).p50"]?.number.map { "after \(Amounts.duration($0))" } ?? "not by the end"
            }
            let most = course?[path: "most.value"]?.number ?? 0
            if most == 0 { return [words, "none", "-", "-"] }
            let share = "\(Phrase.amount(most)) of \(root[path: "shards.of"]?.scalar ?? "?")"
            return [words, share, time("halfBack"), time("allBack")]
        }
    }

    /// Moments at which something has changed, or every so many of them.
    private var rows: [[String]] {
        let counts = moments.map { moment in Self.courses.map { Self.range(moment[$0.name]) } }
        let changes = counts.indices.filter { $0 == 0 || counts[$0] != counts[$0 - 1] }
        // The last one is a row in any case.
        let stride = (changes.count + Self.mostRows - 2) / (Self.mostRows - 1)
        return changes.enumerated().filter { $0.offset % stride == 0 || $0.offset == changes.count - 1 }.map {
            [Amounts.setting(moments[$0.element]["time"]?.number ?? 0)] + counts[$0.element]
        }
    }

    /// Why shards whose masters are there take no writes either.
    private var coverage: Report.Block? {
        func most(_ course: String) -> Double { root[path: "shards.\(course).most.value"]?.number ?? 0 }
        guard root[path: "shards.fullCoverage"]?.boolean == true, most("withoutMaster") > 0,
            most("withoutWrites") > most("withoutMaster")
        else {
            return nil
        }
        return .line(
            "A server that knows of a failed master refuses writes for all slots: "
                + "cluster-require-full-coverage is yes.")
    }

    /// "12 (9 to 15)", or one number where they are the same.
    private static func range(_ value: ResultValue?) -> String {
        let numbers = value?.elements.compactMap(\.number).map(Phrase.amount) ?? []
        guard numbers.count == 3 else { return "-" }
        return numbers[0] == numbers[2] ? numbers[1] : "\(numbers[1]) (\(numbers[0]) to \(numbers[2]))"
    }

    /// What all this costs the servers' links.
    private var bus: Report.Block? {
        func bytes(_ value: String) -> String? { root[path: value]?.number.map(Phrase.bytes) }
        guard let rest = bytes("busAtRest.mean"), let highestAtRest = bytes("busHighestAtRest.p99"),
            let busiest = bytes("busBusiest.mean"), let highest = bytes("busHighest.p99")
        else { return nil }
        return .line(
            "The cluster bus: a server sends \(rest) a second at rest (\(highestAtRest) at most), and \(busiest) in "
                + "the busiest second after the fault (\(highest) at most)")
    }

    // MARK: The chart

    private var figure: Report.Picture {
        let inks = [Chart.Ink.first, .second]
        let marks = Self.courses.enumerated().flatMap { index, course in
            [
                Chart.Mark.line(steps(course.name, 1), inks[index], dashed: false, name: course.words),
                .line(steps(course.name, 0), inks[index], dashed: true, name: nil),
                .line(steps(course.name, 2), inks[index], dashed: true, name: nil),
            ]
        }
        return Report.Picture(
            title: "Shards without a master, from the fault on",
            description:
                "The median over the cases at each moment; the middle 90 % of the cases lie between the dashed "
                + "lines.",
            chart: Chart(
                x: Chart.Axis("time after the fault, s", low: 0), y: Chart.Axis("shards", low: 0), marks: marks),
            numbers: nil)
    }

    private func steps(_ course: String, _ place: Int) -> [Chart.Point] {
        moments.compactMap { moment in
            guard let time = moment["time"]?.number, let counts = moment[course]?.elements, place < counts.count,
                let count = counts[place].number
            else { return nil }
            return Chart.Point(time / 1e3, count)
        }
    }
}
