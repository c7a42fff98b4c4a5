import ArgumentParser
import Experiments
import FoundationEssentials
import SavedText

/// Merges the parts that several machines computed into one result.
struct MergeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merge",
        abstract: "Merge the parts of a distributed sweep.",
        discussion: """
            EXAMPLES
              rehearse sweep experiment.yaml --part 1/2        # on one host
              rehearse sweep experiment.yaml --part 2/2        # on another
              rehearse merge part-*-of-2.jsonl --report sweep.html

            The output is identical to that of a single host. Run merge in the directory where you started the command,
            with the model at the same path. Missing or unfinished parts are reported.
            """.reflowed)

    @Argument(help: "The part files, in any order.", completion: .file(extensions: ["jsonl"]))
    var parts: [String]

    @Option(help: ArgumentHelp("Save all runs in this file, as sweep --resume does.", valueName: "file"))
    var journal: String?

    @OptionGroup var output: OutputOptions<EveryFormat>

    /// Joins the parts into one journal, and resumes the original sweep from it. The sweep finds all its runs done,
    /// and only prints the result.
    func run() throws {
        let merger = try PartMerger(parts)
        let path = journal ?? FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID()).jsonl").path
        defer { if journal == nil { try? FileManager.default.removeItem(atPath: path) } }
        try merger.write(to: path)
        guard let sweep = try Rehearse.parseAsRoot(merger.command + ["--quiet", "--resume", path]) as? SweepCommand
        else { throw ValidationError("\(parts[0]): not written by `rehearse sweep`") }
        do { try sweep.answer(output) } catch let error as JournalError where !error.isOutput {
            if journal != nil { try? FileManager.default.removeItem(atPath: path) }
            throw modelMismatch
        }
    }

    private var modelMismatch: ModelError {
        ModelError([
            Diagnostic(
                at: .start(of: parts[0]), "the parts are from a different model",
                "the model, the scenario or rehearse itself has changed since they were written",
                instead: "merge with the same model, scenario and version, or run the parts again")
        ])
    }
}
