import FoundationEssentials
import Glibc
import Recording
import SavedText

/// Lines for operators: one per event, in `logfmt` or JSON.
package struct WatchLog: Sendable {
    package enum Level: String, CaseIterable, Sendable { case debug, info, warn, error }
    package enum Format: String, CaseIterable, Sendable { case logfmt, json }

    private let level: Level
    private let format: Format
    /// Writes one line.
    let write: @Sendable (String) -> Void

    package init(level: Level, format: Format, write: @escaping @Sendable (String) -> Void) {
        self.level = level
        self.format = format
        self.write = write
    }

    typealias Field = (name: String, value: String)

    func say(_ level: Level, _ message: String, _ fields: Field...) {
        let levels = Level.allCases
        guard let rank = levels.firstIndex(of: level), let least = levels.firstIndex(of: self.level), rank >= least
        else { return }
        let all = [("time", WatchLog.time(Date())), ("level", level.rawValue), ("msg", message)] + fields
        write(line(all))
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
