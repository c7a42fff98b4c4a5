import ArgumentParser
import Reports

/// How results are written.
enum OutputFormat: String, ExpressibleByArgument, CaseIterable {
    /// Text for people; `wide` says more.
    case table, wide
    /// The same as Markdown, for issues and wikis.
    case markdown
    /// For programs.
    case json, yaml, csv
    /// For what shows remarks beside a change, and test results.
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

    /// Not every result has it: the command writes it itself.
    var isSpecial: Bool {
        switch self {
        case .csv, .sarif, .junit: true
        case .table, .wide, .markdown, .json, .yaml: false
        }
    }

    /// Writes a result to standard output: its page for people, or itself for programs.
    ///
    /// - Parameter isWide: people want to read more, whatever the form.
    func print(_ result: some Reportable, isWide: Bool = false) {
        print(Document(result), isWide: isWide, report: result.report(in:))
    }

    /// Only one of `document` and `report` is evaluated.
    func print(_ document: @autoclosure () -> Document, isWide: Bool = false, report: (Report.Room) -> Report) {
        let stream = ResultStream()
        let room: Report.Room = isWide || self == .wide ? .wide : .narrow
        switch self {
        case .table, .wide: Page(report(room)).write(to: stream)
        case .markdown: stream.write(Page(report(room)).markdown)
        case .json, .csv, .sarif, .junit: JSONWriter(output: stream).write(document())
        case .yaml: YAMLWriter(output: stream).write(document())
        }
        stream.flush()
    }
}

/// Formats that some commands have.
protocol OutputFormats {
    static var all: [OutputFormat] { get }
    /// Whether reports of such answers may have charts.
    static var haveCharts: Bool { get }
}

extension OutputFormats {
    static var haveCharts: Bool { true }
}

/// For results with expectations, and rows for a spreadsheet.
enum EveryFormat: OutputFormats {
    static let all: [OutputFormat] = [.table, .wide, .markdown, .json, .yaml, .csv, .junit]
}

/// For results that are not rows.
enum AnswerFormats: OutputFormats { static let all: [OutputFormat] = [.table, .markdown, .json, .yaml] }

/// The same where a screen has the answer and `wide` what is behind it.
enum DetailedFormats: OutputFormats { static let all: [OutputFormat] = [.table, .wide, .markdown, .json, .yaml] }

/// The same with the conditions of a gate as test results.
enum GateFormats: OutputFormats { static let all = DetailedFormats.all + [.junit] }

/// For answers in words and pictures of our own.
enum StoryFormats: OutputFormats {
    static let all = AnswerFormats.all
    static let haveCharts = false
}

/// The same where there is more to say than most want to read.
enum ListingFormats: OutputFormats {
    static let all: [OutputFormat] = [.table, .wide, .markdown, .json, .yaml]
    static let haveCharts = false
}

/// The same with findings beside the lines that cause them.
enum FindingFormats: OutputFormats {
    static let all = ListingFormats.all + [.sarif, .junit]
    static let haveCharts = false
}

/// One of the formats that a command has: its help lists them, and others are refused.
struct OutputChoice<Formats: OutputFormats>: ExpressibleByArgument {
    let format: OutputFormat

    static var table: OutputChoice { OutputChoice(format: .table) }

    private init(format: OutputFormat) { self.format = format }

    init?(argument: String) {
        guard let format = Formats.all.first(where: { $0.rawValue == argument }) else { return nil }
        self.format = format
    }

    var defaultValueDescription: String { format.rawValue }

    static var allValueStrings: [String] { Formats.all.map(\.rawValue) }
    static var defaultCompletionKind: CompletionKind { .list(allValueStrings) }
}
