import FoundationEssentials

/// Merges the parts of a sweep into the journal that a single computer would have written, byte for byte.
package struct PartMerger {
    /// The command line for the whole sweep.
    package var command: [String] { files.header.command }
    private let files: PartFiles<PartHeader>

    package init(_ pile: PartContents) throws(JournalError) { files = try PartFiles(pile) }

    /// Writes the journal, from which the sweep's command answers without simulating.
    package func write(to path: String) throws(JournalError) {
        let file = try LineFile(path: path)
        let header = files.header
        let journal = JournalHeader(digest: header.digest, alternatives: header.alternatives)
        try file.begin(header: journal) { (_, _) throws(JournalError) in
            throw JournalError(path, why: "it is not empty", joinAdvice: "specify a new file")
        }
        for (part, lines) in files.inOrder {
            var begin = lines.begin
            for share in part.shares(
                alternatives: header.alternatives.count, runCount: header.replications)
            {
                let end = PartMerger.end(of: share.runs.count, linesFrom: begin, in: lines.data)
                try file.append(lines.data.subdata(in: begin..<end))
                begin = end
                guard share.runs.upperBound == header.replications else { continue }
                try file.append(
                    [AlternativeEndLine(alternative: share.alternative, replications: header.replications)])
            }
        }
        try file.sync()
    }

    private static func end(of lines: Int, linesFrom begin: Int, in data: Data) -> Int {
        var end = begin
        var left = lines
        while left > 0, let feed = data[end...].firstIndex(of: 0x0A) {
            end = feed + 1
            left -= 1
        }
        return end
    }
}
