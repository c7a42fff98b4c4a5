import Glibc

/// The directory of a lab's results: a recording for each trial, and trials.jsonl with a line for each.
///
/// Numbering continues from the existing trials, so a lab can be repeated to add more.
actor TrialWriter {
    /// The number of the first new trial.
    nonisolated let first: Int
    private nonisolated let directory: String
    private nonisolated let scenario: String
    private let file: Int32
    private let write: Write

    /// The signature of `write(2)`.
    typealias Write = @Sendable (_ file: Int32, _ bytes: UnsafeRawPointer?, _ count: Int) -> Int

    init(
        directory: String, scenario: String, write: @escaping Write = { Glibc.write($0, $1, $2) }
    ) throws(LabError) {
        self.write = write
        self.directory = directory
        self.scenario = scenario
        guard TrialWriter.makeDirectory(directory) else { throw .unwritable(directory, errno) }
        file = open("\(directory)/trials.jsonl", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o644)
        guard file >= 0 else { throw .unwritable("\(directory)/trials.jsonl", errno) }
        var number = 1
        while access(TrialWriter.path(directory, scenario, number), F_OK) == 0 { number += 1 }
        first = number
    }

    deinit { close(file) }

    /// Creates the directory and its parents.
    private static func makeDirectory(_ path: String) -> Bool {
        var status = stat()
        if stat(path, &status) == 0 {
            // The caller reports errno if the path is not a directory.
            errno = ENOTDIR
            return status.st_mode & S_IFMT == S_IFDIR
        }
        if let slash = path.lastIndex(of: "/"), slash > path.startIndex, !makeDirectory(String(path[..<slash])) {
            return false
        }
        return mkdir(path, 0o755) == 0 || errno == EEXIST
    }

    private static func path(_ directory: String, _ scenario: String, _ number: Int) -> String {
        let digits = String(number)
        return "\(directory)/\(scenario)-" + String(repeating: "0", count: max(0, 3 - digits.count)) + "\(digits).jsonl"
    }

    nonisolated func path(of number: Int) -> String { TrialWriter.path(directory, scenario, number) }

    /// The file for the output of a trial's application.
    nonisolated func outputPath(of number: Int) -> String { String(path(of: number).dropLast("jsonl".count)) + "log" }

    /// The file name relative to the directory.
    nonisolated func name(of number: Int) -> String { String(path(of: number).dropFirst(directory.count + 1)) }

    /// Writes the whole line or nothing, so that the next line never continues a partial one.
    func append(_ line: TrialLine) throws(LabError) {
        let end = lseek(file, 0, SEEK_END)
        var rest = ArraySlice(Array((line.text + "\n").utf8))
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if errno != EINTR {
                let failure = errno
                ftruncate(file, end)
                throw .unwritable("\(directory)/trials.jsonl", failure)
            }
        }
    }
}
