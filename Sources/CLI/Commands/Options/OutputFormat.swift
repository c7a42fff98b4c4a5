import ArgumentParser
import Documents
import JSON

/// How results are written.
enum OutputFormat: String, ExpressibleByArgument, CaseIterable {
    /// Human-readable text; `wide` has more detail.
    case table, wide
    /// The same content in Markdown, for issues and wikis.
    case markdown
    /// Machine-readable formats.
    case json, yaml, csv
    /// CI formats: code scanning and test reports.
    case sarif, junit
}

extension OutputFormat {
    /// Text rather than data.
    var isText: Bool {
        switch self {
        case .table, .wide, .markdown: true
        case .json, .yaml, .csv, .sarif, .junit: false
        }
    }

    /// Whether only some results support the format, so that the command must write it itself.
    var isSpecial: Bool {
        switch self {
        case .csv, .sarif, .junit: true
        case .table, .wide, .markdown, .json, .yaml: false
        }
    }

    /// Writes a result to standard output, as a readable page or as data.
    ///
    /// - Parameter isWide: whether to print more detail, in any format.
    func print(_ result: some Reportable, isWide: Bool = false) {
        print(result, data: JSONValue(result), isWide: isWide)
    }

    func print(_ result: some Reportable, data: @autoclosure () -> JSONValue, isWide: Bool = false) {
        let stream = ResultStream()
        var page: TerminalPage { result.document.text(isWide: isWide || self == .wide) }
        switch self {
        case .table, .wide: Console.lines(of: page).forEach { stream.write($0 + "\n") }
        case .markdown: stream.write(page.markdown)
        case .json, .csv, .sarif, .junit: JSONWriter(output: stream).write(data())
        case .yaml: YAMLWriter(output: stream).write(data())
        }
        stream.flush()
    }
}

/// The set of formats that a command supports.
protocol OutputFormats {
    static var all: [OutputFormat] { get }
}

/// For results that have expectations and can be written as CSV.
enum EveryFormat: OutputFormats {
    static let all: [OutputFormat] = [.table, .wide, .markdown, .json, .yaml, .csv, .junit]
}

/// The formats of every result.
enum DetailedFormats: OutputFormats { static let all: [OutputFormat] = [.table, .wide, .markdown, .json, .yaml] }

/// The detailed formats, plus a gate's conditions as test results.
enum GateFormats: OutputFormats { static let all = DetailedFormats.all + [.junit] }

/// The detailed formats, plus findings as source annotations.
enum FindingFormats: OutputFormats { static let all = DetailedFormats.all + [.sarif, .junit] }

/// One of the formats that a command supports. Its help lists them, and other formats are refused.
struct OutputChoice<Formats: OutputFormats>: ExpressibleByArgument {
    /// Nil if the option is not given.
    let given: OutputFormat?

    var format: OutputFormat { given ?? .table }

    static var table: OutputChoice { OutputChoice() }

    private init() { given = nil }

    init?(argument: String) {
        guard let format = Formats.all.first(where: { $0.rawValue == argument }) else { return nil }
        given = format
    }

    var defaultValueDescription: String { format.rawValue }

    static var allValueStrings: [String] { Formats.all.map(\.rawValue) }
    static var defaultCompletionKind: CompletionKind { .list(allValueStrings) }
}
