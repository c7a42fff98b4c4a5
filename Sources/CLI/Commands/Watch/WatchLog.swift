import ArgumentParser
import Foundation
import ModelFile
import Recording
import SavedText

/// Lines on standard error for operators: one per event, in `logfmt` or JSON.
struct WatchLog: Sendable {
    enum Level: String, CaseIterable, ExpressibleByArgument { case debug, info, warn, error }
    enum Format: String, CaseIterable, ExpressibleByArgument { case logfmt, json }

    var level = Level.info
    var format = Format.logfmt

    typealias Field = (name: String, value: String)

    func say(_ level: Level, _ message: String, _ fields: Field...) {
        let levels = Level.allCases
        guard let rank = levels.firstIndex(of: level), let least = levels.firstIndex(of: self.level), rank >= least
        else { return }
        let all = [("time", WatchLog.time(Date())), ("level", level.rawValue), ("msg", message)] + fields
        Console.write(line(all) + "\n")
    }

    private func line(_ fields: [Field]) -> String {
        switch format {
        case .json:
            var json = JSONLine()
            for field in fields { json.put(field.name, field.value) }
            json.close()
            return json.text
        case .logfmt:
            return fields.map { "\($0.name)=\(WatchLog.quoted(PrintableText.line(of: $0.value)))" }
                .joined(separator: " ")
        }
    }

    private static func quoted(_ value: String) -> String {
        guard value.isEmpty || value.contains(where: { " =\"\\".contains($0) }) else { return value }
        return "\"" + value.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
    }

    /// `2026-12-23T01:02:03Z`.
    static func time(_ date: Date) -> String { date.formatted(.iso8601) }
}
