import Advice
import Statistics

extension Intervention {
    /// For programs, and for the page of every result that has one.
    var document: Document {
        .object([
            ("title", .text(title)), ("commands", .texts(commands)), ("risk", risk.map { .text($0) } ?? .null),
            ("at", .milliseconds(at)), ("recovered", .share(recovered)), ("outage", .durations(outage)),
            ("setting", setting.map { .text($0) } ?? .null),
        ])
    }
}
