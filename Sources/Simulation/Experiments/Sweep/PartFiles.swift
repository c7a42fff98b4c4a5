import FoundationEssentials

/// The files of all parts of one job, read in any order. Duplicates count once.
struct PartFiles {
    typealias Header = PartHeader

    let header: Header
    /// The files by part number, from 1.
    private let parts: [Int: Part]

    /// A header with larger numbers than these is rejected as invalid.
    private static var maxParts: Int { 1_000_000 }
    private static var maxRuns: Int { 1_000_000_000 }

    struct Part {
        let path: String
        let data: Data
        /// Where the lines after the header begin.
        let begin: Int
    }

    /// All parts with their files, by part number.
    var inOrder: [(part: SweepPart, file: Part)] {
        (1...header.parts).compactMap { number in
            guard let file = parts[number], let part = SweepPart(number: number, of: header.parts) else { return nil }
            return (part, file)
        }
    }

    /// Each file is read only once, because some may be pipes.
    init(_ paths: [String]) throws(JournalError) {
        var firstFile: (header: Header, path: String)?
        var parts: [Int: Part] = [:]
        for path in paths {
            guard let data = try? Data(contentsOf: URL(filePath: path), options: .mappedIfSafe) else {
                throw JournalError(path, why: "it can't be read", joinAdvice: "pass the part files")
            }
            guard let headerEnd = data.firstIndex(of: LineFile.newline),
                let header = try? JSONDecoder().decode(Header.self, from: data[..<headerEnd]),
                Self.isValid(header)
            else {
                throw JournalError(
                    path, why: "it is not a part of a sweep",
                    joinAdvice: "pass files that `sweep --part` wrote; `report` opens other results")
            }
            if let firstFile, !Self.areOfSameJob(firstFile.header, header) {
                throw JournalError(
                    path, why: "it belongs to a different study than \(firstFile.path)",
                    joinAdvice: "pass only parts of the same study")
            }
            if let duplicate = parts[header.part], duplicate.data != data {
                throw JournalError(
                    path, why: "\(duplicate.path) is part \(header.part) as well, and differs",
                    joinAdvice: "leave one out")
            }
            parts[header.part] = Part(path: path, data: data, begin: headerEnd + 1)
            firstFile = firstFile ?? (header, path)
        }
        guard let firstFile else { throw JournalError("", why: "no file was given", joinAdvice: "pass the part files") }
        header = firstFile.header
        self.parts = parts
        try checkComplete()
    }

    private static func isValid(_ header: Header) -> Bool {
        header.format == Header.currentFormat && (1...maxParts).contains(header.parts)
            && (1...header.parts).contains(header.part) && (1...maxRuns).contains(header.replications)
    }

    /// Whether two headers are equal apart from their part numbers.
    private static func areOfSameJob(_ one: Header, _ other: Header) -> Bool {
        var other = other
        other.part = one.part
        return one == other
    }

    /// Throws if a part is missing, or does not have the expected number of runs.
    private func checkComplete() throws(JournalError) {
        let missing = (1...header.parts).filter { parts[$0] == nil }
        guard missing.isEmpty else {
            let maxListed = 20
            var names = missing.prefix(maxListed).map(String.init).joined(separator: ", ")
            if missing.count > maxListed { names += ", ..." }
            let subject = missing.count == 1 ? "this one is" : "these are"
            throw JournalError(
                parts.values.map(\.path).min() ?? "",
                why: "of \(header.parts) parts \(subject) missing: \(names)",
                joinAdvice: "pass them too, or run them first")
        }
        for (part, file) in inOrder {
            let expectedLines = header.size(of: part)
            let lines = file.data[file.begin...].count { $0 == LineFile.newline }
            if lines != expectedLines {
                throw JournalError(
                    file.path, why: "it has \(lines) of \(expectedLines) runs",
                    joinAdvice: "run its command again to resume it")
            }
        }
    }
}
