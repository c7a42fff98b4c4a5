import Advice
import ArgumentParser
import Foundation
import ModelFile
import RedisCluster
import SavedText
import Statistics
import SystemModel
import Wording

/// What must be survived, and how long it may take: `--fail-on` and policy files.
struct Gate {
    struct Condition {
        let kind: OverviewEvent.Kind
        /// ns; nil uses the event's default limit.
        let limit: Int64?
    }

    private enum Verdict: String { case passed, failed = "FAILED", undecided }
    private typealias Judgement = (Verdict, found: String, allowed: String)

    private(set) var conditions: [Condition] = []

    /// - Parameters:
    ///   - text: `lose-worker:15s,drain`
    ///   - file: of such conditions, one a line; what follows `#` is a comment.
    init(_ text: String?, file: String?) throws {
        for part in text?.split(separator: ",") ?? [] {
            conditions.append(try Gate.condition(String(part), .start(of: "--fail-on")))
        }
        // An empty variable in a pipeline must not make the gate pass.
        if text != nil, conditions.isEmpty { throw ValidationError("--fail-on names no event, as in lose-worker:15s") }
        guard let file else { return }
        let before = conditions.count
        guard let lines = try? String(contentsOfFile: file, encoding: .utf8) else {
            throw ValidationError("--policy \(file): it can't be read")
        }
        for (index, line) in lines.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
            let words = String(line.prefix { $0 != "#" })
            guard words.contains(where: { !$0.isWhitespace }) else { continue }
            conditions.append(try Gate.condition(words, .file(file, line: index + 1, column: 1)))
        }
        if conditions.count == before {
            throw ValidationError("--policy \(file): it has no condition, as in lose-worker: 15s")
        }
    }

    private static func condition(_ text: String, _ place: Place) throws -> Condition {
        let parts = text.split(separator: ":", maxSplits: 1).map { $0.trimmingCharacters(in: .whitespaces) }
        let name = parts.first ?? ""
        guard let kind = OverviewEvent.Kind(rawValue: name == "lose-host" ? "lose-worker" : name) else {
            let names = OverviewEvent.Kind.allCases.map(\.rawValue)
            let hint = Suggestion.nearest(to: name, among: names).map { "did you mean \"\($0)\"? " } ?? ""
            throw ModelError([
                Diagnostic(
                    at: place, "no event \"\(PrintableText.line(of: name))\"",
                    "\(hint)there are \(names.joined(separator: ", "))", instead: "write one of these")
            ])
        }
        guard parts.count > 1 else { return Condition(kind: kind, limit: nil) }
        guard let limit = DurationText.nanoseconds(parts[1]) else {
            throw ModelError([
                Diagnostic(
                    at: place, "\(PrintableText.line(of: parts[1])) as a limit", "a duration is needed",
                    instead: "write \(name):15s")
            ])
        }
        return Condition(kind: kind, limit: limit)
    }

    // MARK: Against what was found

    private func verdict(_ condition: Condition, _ report: OverviewReport) -> Judgement {
        if let outage = PresentOutage(report.loaded), outage.isCertain { return (.failed, outage.clause, "-") }
        let zones = report.loaded.model.zones
        if condition.kind == .loseZone, zones.count == 1 { return (.failed, "all servers are in one zone", "-") }
        // A zone with one machine is lost when that machine is.
        let isMachine = condition.kind == .loseZone && !zones.isEmpty && zones.allSatisfy { $0.machines.count == 1 }
        // Machines that fare differently are separate events, and each of them must pass.
        let all = report.study.events.filter { $0.kind == (isMachine ? .loseMachine : condition.kind) }.map {
            verdict(condition, $0, timeout: report.loaded.model.conf.nodeTimeout)
        }
        guard let worst = all.first(where: { $0.0 == .failed }) ?? all.first(where: { $0.0 == .undecided }) ?? all.first
        else {
            guard condition.kind == .loseMachine else { return (.passed, "does not apply to this cluster", "-") }
            return (.failed, "all servers are on one machine", "-")
        }
        return worst
    }

    private func verdict(_ condition: Condition, _ event: OverviewEvent, timeout: Int64) -> Judgement {
        let limit = condition.limit.map(Double.init) ?? event.limit(nodeTimeout: timeout)
        let allowed = Phrase.setting(limit)
        let late = event.downtime.p99.value
        let hasEnd = !event.hangs && !event.isDown
        // Writes may be back while a server is missing for good.
        let isWhole = !hasEnd || event.recovered.value >= 0.99
        let found =
            (hasEnd ? "downtime p99 \(Phrase.duration(late))" : "downtime has no end")
            + (isWhole ? "" : ", but the cluster does not always recover") + " (\(event.words))"
        let isMissed = !hasEnd || late > 1.1 * limit || event.recovered.value < 0.99 || event.endless > 0
        if isMissed ? event.mayBeBetterWithOtherRoles : event.dependsOnRoles {
            return (.undecided, "\(found), with assumed roles: add the output of CLUSTER NODES", allowed)
        }
        return (isMissed ? .failed : late > 0.9 * limit ? .undecided : .passed, found, allowed)
    }

    func document(_ reports: [OverviewReport]) -> Document {
        guard !conditions.isEmpty else { return .null }
        let all = reports.flatMap { report in conditions.map { ($0, verdict($0, report), report) } }
        let rows = all.map { condition, found, report in
            Document.object([
                ("id", .text(condition.kind.rawValue)), ("cluster", .text(report.cluster)),
                ("verdict", .text(found.0.rawValue)), ("found", .text(found.found)), ("allowed", .text(found.allowed)),
            ])
        }
        return .object([("passed", .boolean(all.allSatisfy { $0.1.0 == .passed })), ("conditions", .list(rows))])
    }

    /// Ends with 2 where one is missed, with 3 where none is, and one can't be decided.
    func check(_ reports: [OverviewReport]) throws {
        let verdicts = reports.flatMap { report in conditions.map { verdict($0, report).0 } }
        if verdicts.contains(.failed) { throw ExitCode(ExpectationStatus.missed) }
        if verdicts.contains(.undecided) { throw ExitCode(ExpectationStatus.undecided) }
    }
}
