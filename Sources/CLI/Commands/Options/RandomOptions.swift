import ArgumentParser
import FoundationEssentials

/// The random seed of a command.
struct RandomOptions: ParsableArguments {
    @Option(
        name: .customLong("seed"), parsing: .unconditional,
        help: ArgumentHelp("The random seed, 0 or more. (default: 1)", valueName: "seed"))
    var given: Int?

    var seed: Int { given ?? 1 }

    func validate() throws {
        if let given, given < 0 { throw ValidationError("--seed \(given) is negative") }
    }
}

/// The number of threads that a command uses.
struct ThreadOptions: ParsableArguments {
    static let maxThreads = 1024

    @Option(
        name: .customLong("jobs"), parsing: .unconditional,
        help: ArgumentHelp("Number of threads, 1 to 1024. (default: one per core)", valueName: "jobs"))
    var given: Int?

    /// The cores that this process may use. A batch queue may have assigned fewer than the machine has.
    static var cores: Int {
        let status = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8)) ?? ""
        let name = "Cpus_allowed:"
        let mask = status.split(separator: "\n").first { $0.hasPrefix(name) }?.dropFirst(name.count)
        let allowed = mask?.reduce(0) { $0 + ($1.hexDigitValue ?? 0).nonzeroBitCount } ?? 0
        // The mask also includes processors that could be hot-plugged.
        let active = ProcessInfo.processInfo.activeProcessorCount
        return allowed > 0 ? min(allowed, active) : active
    }

    var count: Int { given ?? ThreadOptions.cores }

    func validate() throws {
        if let given, !(1...ThreadOptions.maxThreads).contains(given) {
            throw ValidationError("--jobs \(given) is out of range: use 1 to \(ThreadOptions.maxThreads)")
        }
    }
}
