import CapacityAnswers
import ClusterAnswers
import Documents
import JSON
import ReplayAnswers
import WhatIfAnswers

/// A result as a command printed it with `-o json`.
struct ResultFile {
    static let formats: [any Reportable.Type] = [
        RunResult.self, SweepTable.self, TimelineResult.self, ClientsResult.self, CapacityResult.self,
        ReplayResult.self, CheckResult.self, ScenariosResult.self, PodPlacementResult.self, OverviewResult.self,
        DiffResult.self, PlaceResult.self, AvailabilityResult.self, DesignResult.self,
    ]

    /// The name that messages use.
    let name: String
    /// Nil if this version does not know the format.
    let result: (any Reportable)?
    let report: Report

    /// Why a text is not a valid result. Line and column are one-based.
    struct Fault: Error, Equatable {
        var line: Int
        var column: Int
        var what: String
        var why: String
        var instead: String
    }

    init(name: String, bytes: [UInt8]) throws(Fault) {
        self.name = name
        let root: JSONValue
        do {
            root = try Self.tree(of: bytes)
        } catch {
            let (line, column) = ResultFile.position(ofByte: error.column - 1, in: bytes)
            throw Fault(
                line: line, column: column, what: "not JSON", why: error.what,
                instead: "pass the output of a command run with -o json")
        }
        guard let common = try? root.decoded(as: UnknownResult.Heading.self), let format = common.format,
            format.hasPrefix("rehearse."), case .object(let fields) = root
        else {
            throw Fault(
                line: 1, column: 1, what: "not a result file", why: "its \"format\" does not begin with rehearse.",
                instead: "pass the output of a command run with -o json")
        }
        do throws(FieldError) {
            result = try ResultFile.decode(root, format: format)
        } catch {
            throw Fault(
                line: 1, column: 1, what: "damaged \(format) result", why: error.description,
                instead: "pass the unmodified output of a command run with -o json")
        }
        report = result?.document.report ?? UnknownResult(common, fields: fields).report
    }

    /// A part of a study has a header in its first line, and a run in each of the others.
    private static func tree(of bytes: [UInt8]) throws(JSONSyntaxError) -> JSONValue {
        let lines: [ArraySlice<UInt8>] = bytes.split(separator: UInt8(ascii: "\n"))
        guard lines.count > 1, case .object(let header)? = try? JSONValue(parsing: lines[0]),
            header.contains(where: { $0.name == "parts" })
        else { return try JSONValue(parsing: bytes[...]) }
        var runs: [JSONValue] = []
        for line in lines.dropFirst() {
            do { runs.append(try JSONValue(parsing: line)) } catch {
                var shifted: JSONSyntaxError = error
                shifted.column += line.startIndex
                throw shifted
            }
        }
        return .object(header + [("runs", .list(runs))])
    }

    private static func decode(_ root: JSONValue, format: String) throws(FieldError) -> (any Reportable)? {
        guard let type = formats.first(where: { $0.format == format }) else { return nil }
        return try root.decoded(as: type)
    }

    private static func position(ofByte offset: Int, in bytes: [UInt8]) -> (line: Int, column: Int) {
        let before = bytes.prefix(max(0, offset))
        let newline = UInt8(ascii: "\n")
        let line = before.count { $0 == newline } + 1
        let start = before.lastIndex(of: newline).map { $0 + 1 } ?? 0
        // UTF-8 continuation bytes don't count as columns.
        return (line, before[start...].count { $0 & 0xC0 != 0x80 } + 1)
    }
}

extension ReportSet {
    /// One report for each result, in order. A `replay` result serves as the validation of the other results.
    init(of files: [ResultFile]) {
        let replays: [ReplayResult?] = files.map { ($0.result as? ReplayResult).flatMap { $0.logs == nil ? $0 : nil } }
        let statements: [String] = zip(files, replays).filter { $1 != nil }.flatMap { $0.0.report.validation }
        let reports: [Report] = files.map { file in
            var report: Report = file.report
            guard !(file.result is ReplayResult), !statements.isEmpty else { return report }
            report.validation = statements + report.validation
            for index in report.dashboards.indices {
                report.dashboards[index].summary?.certainty.drills = statements.joined(separator: " ")
            }
            return report
        }
        self = ReportSet(reports).comparing(replays)
    }
}
