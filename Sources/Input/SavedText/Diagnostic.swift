/// An error in the user's input.
///
/// It gives the location, the input, the reason and the correction. It has the format that compilers use, so that
/// editors can jump to it: `file:line:column: what: why; write instead`.
package struct Diagnostic: Error, Sendable, Equatable, CustomStringConvertible {
    package var location: InputLocation
    /// The offending input, such as "a second document".
    package var what: String
    /// The reason, such as "an environment is one document".
    package var why: String
    /// The correction, such as "merge it into the first".
    package var instead: String
    /// True for a warning about input whose effect is known, so that it leaves no verdict in doubt.
    package private(set) var isAdvisory: Bool = false

    package init(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        self.location = location
        self.what = what
        self.why = why
        self.instead = instead
    }

    /// The same warning, which brief answers leave to `check` and `-o wide`.
    package var advisory: Diagnostic {
        var warning: Diagnostic = self
        warning.isAdvisory = true
        return warning
    }

    package var description: String { "\(location): \(what): \(why); \(instead)" }
}

/// The location of a piece of input.
package enum InputLocation: Sendable, Equatable, CustomStringConvertible {
    /// A position in a file; line and column count from 1, columns in Unicode scalars.
    case file(String, line: Int, column: Int)
    /// A `--set` option, as the user wrote it after the flag.
    case option(String)
    /// A one-based column in the argument of another option.
    case argument(option: String, text: String, column: Int)

    /// The start of a file or a directory, for messages about it as a whole.
    package static func start(of path: String) -> InputLocation { .file(path, line: 1, column: 1) }

    package var description: String {
        switch self {
        case .file(let path, let line, let column): "\(path):\(line):\(column)"
        case .option(let text): "--set \(text)"
        case .argument(let option, let text, let column): "\(option) '\(PrintableText.line(of: text))':\(column)"
        }
    }

    /// The path of the file; nil if the input is not from a file.
    package var file: String? {
        guard case .file(let path, _, _) = self else { return nil }
        return path
    }

    /// The short form for listings, without the column.
    package var fileAndLine: String {
        switch self {
        case .file(let path, let line, _): "\(path):\(line)"
        case .option(let text): "--set \(text)"
        case .argument(let option, let text, _): "\(option) '\(PrintableText.line(of: text))'"
        }
    }
}

/// Why a model can't be used: every error found in one reading, in the order of reading.
package struct ModelError: Error, Sendable, Equatable, CustomStringConvertible {
    package var diagnostics: [Diagnostic]
    /// The number of further errors that are not listed.
    package var omitted: Int

    package init(_ diagnostics: [Diagnostic], omitted: Int = 0) {
        self.diagnostics = diagnostics
        self.omitted = omitted
    }

    package var description: String {
        let lines = diagnostics.map(\.description) + (omitted > 0 ? ["and \(omitted) more"] : [])
        return lines.joined(separator: "\n")
    }
}

/// Collects the diagnostics of one read, so that the user sees all errors at once.
package final class DiagnosticLog {
    /// Nobody reads more errors than this, and a hostile file must not fill memory.
    static let limit = 200
    package private(set) var errors: [Diagnostic] = []
    /// Errors beyond the limit.
    package private(set) var omitted = 0

    package init() {}

    /// Further errors are only counted, so callers need not format them.
    package var isFull: Bool { errors.count >= Self.limit }

    package func error(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        add(Diagnostic(at: location, what, why, instead: instead))
    }

    package func add(_ diagnostic: Diagnostic) {
        guard !isFull else { return omit() }
        if !errors.contains(diagnostic) { errors.append(diagnostic) }
    }

    /// Counts an error without recording it.
    package func omit() { omitted += 1 }

    /// Throws all errors of the reading, if there are any.
    package func throwIfFailed() throws(ModelError) {
        if !errors.isEmpty { throw ModelError(errors, omitted: omitted) }
    }
}
