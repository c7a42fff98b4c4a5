package import InputFields
package import SavedText
import Settings
import SystemModel

/// The inputs of a result: the files that were read, and the assumptions behind the numbers.
extension LoadedModel {
    /// The model's files and a scenario's, sorted by their paths within the model's directory.
    package func inputFiles(with scenario: SourceFile?) -> [InputFile] {
        let files = modelFiles + (scenario.map { [$0] } ?? [])
        return files.map { InputFile(path: relative($0.path), sha256: $0.sha256) }.sorted { $0.path < $1.path }
    }

    private func relative(_ file: String) -> String {
        file.hasPrefix(directoryPath + "/") ? String(file.dropFirst(directoryPath.count + 1)) : file
    }

    /// Every assumption behind a forecast, with estimates first.
    package var assumptions: [Assumption] {
        let numbers = model.environment.provenance.filter { SettingPath.isRelevant($0.path, model) }.map {
            entry in
            Assumption(
                subject: "environment.\(entry.path)", value: entry.value, source: entry.source,
                kind: Assumption.Kind(source: entry.source))
        }
        let decisions = assumed.filter { line in !numbers.contains { $0.subject == "environment.\(line.subject)" } }
            .map { line in
                Assumption(
                    subject: line.subject, value: line.text,
                    source: line.location?.fileAndLine ?? "the files leave it open",
                    kind: .reader)
            }
        var all: [Assumption] = numbers + decisions
        if let learnedTimings {
            all.append(
                Assumption(subject: "recordings", value: learnedTimings.sentence, source: "measured", kind: .stated))
        }
        return Assumption.Kind.allCases.flatMap { kind in all.filter { $0.kind == kind } }
    }
}

/// One number or decision behind a result.
package struct Assumption: Sendable, Equatable {
    package var subject: String
    package var value: String
    package var source: String
    package var kind: Kind

    package init(subject: String, value: String, source: String, kind: Kind) {
        self.subject = subject
        self.value = value
        self.source = source
        self.kind = kind
    }

    /// The source of an assumption, least certain first.
    package enum Kind: String, Sendable, CaseIterable {
        /// The file marks the value as a guess, or names no source.
        case guess
        /// The file omits the value, so Rehearse's default is used.
        case `default`
        /// The files don't specify it, so the reader made a choice.
        case reader
        /// Given on the command line.
        case set
        /// Stated with a source.
        case stated

        package init(source: String) {
            switch ValueOrigin(source) {
            case .omitted: self = .default
            case .option: self = .set
            case .guess: self = .guess
            case .stated, .statedMeasurement, .measurement, .history: self = .stated
            }
        }
    }
}
