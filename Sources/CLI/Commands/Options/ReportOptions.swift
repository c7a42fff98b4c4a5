import ArgumentParser
import Documents
import FoundationEssentials
import Glibc
import WhatIfAnswers

/// The output options of a command: the format to print, and an optional report file.
struct OutputOptions<Formats: OutputFormats>: ParsableArguments {
    @Option(name: .shortAndLong, help: "The output format.")
    var output = OutputChoice<Formats>.table

    @OptionGroup var reporting: ReportOptions

    /// - Parameters:
    ///   - isWide: whether to print more detail, in any format.
    ///   - special: writes formats that only some results support, such as CSV.
    func emit(
        _ result: some Reportable, isWide: Bool = false, special: (OutputFormat, ResultStream) -> Void = { _, _ in }
    ) throws {
        if output.format.isSpecial {
            let stream = ResultStream()
            special(output.format, stream)
            stream.flush()
        } else {
            output.format.print(result, isWide: isWide)
        }
        try reporting.writer()?.write(result)
    }

    func validate() throws {
        // Report an unwritable file before the work begins.
        _ = try reporting.writer()
    }
}

/// `--report`, for every command that can produce a report.
struct ReportOptions: ParsableArguments {
    @Option(
        name: .customLong("report"),
        help: ArgumentHelp(
            "Also write a report: FILE.html (a self-contained page with charts) or FILE.md.",
            valueName: "file"),
        completion: .file(extensions: ["html", "md"]))
    var file: String?

    @Flag(name: .customLong("no-figures"), help: "Show tables in place of the report's charts.")
    var withoutFigures = false

    func validate() throws {
        if withoutFigures, file == nil { throw ValidationError("--no-figures needs --report FILE") }
    }

    /// Nil if no report is requested. Throws exit status 74 (EX_IOERR) if the report's folder is not writable.
    func writer() throws -> ReportWriter? {
        try file.map { try ReportWriter(path: $0, withoutFigures: withoutFigures) }
    }
}

/// Writes reports to a file, in the format that its name implies.
struct ReportWriter {
    enum Form {
        case html, markdown

        init(of path: String) throws {
            let name = path.lowercased()
            if name.hasSuffix(".html") || name.hasSuffix(".htm") {
                self = .html
            } else if name.hasSuffix(".md") {
                self = .markdown
            } else {
                throw ValidationError("a report is written to FILE.html or FILE.md, not to \(path)")
            }
        }
    }

    /// EX_UNAVAILABLE of sysexits.h.
    static let drawingFailure: Int32 = 69

    private let path: String
    private let form: Form
    /// Nil if the report has no charts: it is Markdown, --no-figures is set, or gnuplot is unavailable.
    private let gnuplot: Gnuplot?

    init(path: String, withoutFigures: Bool) throws {
        self.path = path
        form = try Form(of: path)
        try ReportWriter.checkFolder(of: path)
        let wantsCharts: Bool = form == .html && !withoutFigures
        gnuplot = wantsCharts ? try? Gnuplot() : nil
    }

    private static func unavailable(_ failure: Gnuplot.Failure) -> ExitCode {
        Console.error(failure.description)
        return ExitCode(drawingFailure)
    }

    /// Writes the report of an in-memory result. It is identical to the report built from the result's JSON.
    func write(_ result: some Reportable) throws { try write(ReportSet([result.document.report])) }

    func write(_ reports: ReportSet) throws {
        let text: String
        do {
            let page = HTMLPage(reports, gnuplot: gnuplot, date: Manual.Edition().date)
            text = try form == .html ? page.text() : MarkdownPage(reports).text
        } catch {
            throw ReportWriter.unavailable(error)
        }
        try ReportWriter.replace(path, by: text)
    }

    /// Replaces the file atomically, so that a reader never sees half a report.
    static func replace(_ path: String, by text: String) throws {
        // Ctrl-C must not end the process while the file is being written.
        ExitDeadline.lift()
        let temporaryPath = "\(path).\(getpid()).partial"
        do {
            guard let file = fopen(temporaryPath, "wx") else { throw unwritable(path) }
            let bytes = Array(text.utf8)
            let writtenCount = fwrite(bytes, 1, bytes.count, file)
            var failure: Int32? = writtenCount == bytes.count ? nil : errno
            // fclose flushes the rest, and some file systems report a full disk only here.
            if fclose(file) != 0 { failure = failure ?? errno }
            if let failure { throw unwritable(path, failure) }
            guard rename(temporaryPath, path) == 0 else { throw unwritable(path) }
        } catch {
            unlink(temporaryPath)
            throw error
        }
    }

    /// Throws if the folder of `path` is not writable, so that a command fails before it simulates.
    private static func checkFolder(of path: String) throws {
        let folder = URL(filePath: path).deletingLastPathComponent().path
        if access(folder, W_OK) != 0 { throw unwritable(path) }
    }

    /// Prints the error and returns the exit status to throw.
    private static func unwritable(_ path: String, _ code: Int32 = errno) -> ExitCode {
        let reason: String = String(cString: strerror(code)).lowercased()
        let remedy: String = code == ENOENT ? "create its folder first" : "choose another path"
        Console.error("\(path): the report can't be written: \(reason); \(remedy)")
        return ExitCode(ResultStream.writeFailure)
    }
}

extension OutputOptions {
    /// Writes the result of `what-if` or `diff`.
    func emit(comparison result: DiffResult) throws {
        try emit(result) { _, stream in stream.write(JUnit.text(of: result.gate?.conditions ?? result.conditions)) }
    }
}
