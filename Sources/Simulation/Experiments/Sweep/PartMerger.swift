import FoundationEssentials

/// Merges the parts of a sweep into the journal that a single computer would have written, byte for byte.
package struct PartMerger {
    /// The command line for the whole sweep.
    package var command: [String] { files.header.command }
    private let files: PartFiles

    package init(_ paths: [String]) throws(JournalError) { files = try PartFiles(paths) }

    /// Writes the journal, from which the sweep's command answers without simulating.
    package func write(to path: String) throws(JournalError) {
        let file = try LineFile(path: path)
        let header = files.header
        let journal = JournalHeader(digest: header.digest, alternatives: header.alternatives)
        try file.begin(header: journal) { (_, _) throws(JournalError) in
            throw JournalError(path, why: "it is not empty", joinAdvice: "specify a new file")
        }
        for (part, partFile) in files.inOrder {
            var begin = partFile.begin
            for assigned in part.shares(
                alternatives: header.alternatives.count, runCount: header.replications)
            {
                let end = Self.offset(afterLines: assigned.runs.count, from: begin, in: partFile.data)
                try file.append(partFile.data.subdata(in: begin..<end))
                begin = end
                // The journal has an end line after the last run of each alternative.
                guard assigned.runs.upperBound == header.replications else { continue }
                try file.append(
                    [AlternativeEndLine(alternative: assigned.alternative, replications: header.replications)])
            }
        }
        try file.sync()
    }

    private static func offset(afterLines lines: Int, from begin: Int, in data: Data) -> Int {
        var end = begin
        var remaining = lines
        while remaining > 0, let newline = data[end...].firstIndex(of: LineFile.newline) {
            end = newline + 1
            remaining -= 1
        }
        return end
    }
}
