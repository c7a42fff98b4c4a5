/// Everything that people read about one result. Its subject's module makes it, and the renderers know no command.
package struct Document {
    /// What a terminal shows by default: usually a `ShortAnswer`, and the sections that the user has asked for.
    package let screen: [Report.Section]
    private let makeReport: () -> Report

    /// - Parameter report: is made only on demand, because its pictures take time.
    package init(screen: [Report.Section], report: @autoclosure @escaping () -> Report) {
        self.screen = screen
        makeReport = report
    }

    /// The long form, for `-o wide` and for files.
    package var report: Report { makeReport() }

    package func text(isWide: Bool) -> TerminalPage { TerminalPage(isWide ? report.fullText : screen) }
}

/// A result that people can read.
package protocol Reportable: CommandResult {
    /// It depends on the result alone, so a result that is read from its JSON has the same one.
    var document: Document { get }
}

extension Report {
    /// The report's opening and closing around other sections, for a result that has no `ShortAnswer`.
    package func text(around sections: [Section]) -> [Section] {
        let first: [Block] = answer.prefix(1).map { .answer($0) } + [caption].compactMap(\.self).map { .paragraph($0) }
        var opening: [Section] = opening ?? [Section("", first)]
        if let settingsLine, !opensWithSettings, !opening.isEmpty { opening[0].blocks.append(.line(settingsLine)) }
        return [Section("", notice)] + opening + sections.filter { !$0.isInOpening }
            + [Section("", closing), Section("", change)]
    }

    /// Begins `-o wide` with short answers, which name the `--set` options themselves.
    package mutating func open(with answers: [Section]) {
        opening = answers
        opensWithSettings = true
    }

    /// All that a terminal can show of it.
    fileprivate var fullText: [Section] {
        let estimates: Int = assumptions.count(where: \.isGuess)
        let basis: [Section] = [
            Section(
                "Assumptions (\(estimates) \(estimates == 1 ? "estimate" : "estimates"), listed first)",
                [.table(AssumptionTable.of(assumptions))]),
            Section("Not modelled", [.list(notModelled)]),
        ]
        return text(around: dashboards.flatMap(\.sections) + sections + (showsAssumptions ? basis : []))
    }
}

extension ShortAnswer {
    package var section: Report.Section { Report.Section("", [.shortAnswer(self)]) }
}
