import OperatingSystem

/// The times, in seconds, and the memory of one run of a program.
struct ProcessCost {
    /// It includes the programs that it starts.
    let cpu: Double
    let wall: Double
    /// Until the first byte on standard output, and on standard error.
    let firstResult: Double
    let firstMessage: Double
    let peakMegabytes: Double

    private struct Failure: Error, CustomStringConvertible { let description: String }

    /// The program was stopped at the time limit, so it needs more than `cpu`.
    let wasStopped: Bool

    init(of program: String, _ arguments: [String], limit: Duration = .seconds(3600)) throws {
        let output = try OpenFile.inMemory()
        let errors = try OpenFile.inMemory()
        let start = ContinuousClock.now
        func elapsed() -> Double { start.duration(to: .now) / .seconds(1) }

        var firstOutput: Double?
        var firstError: Double?
        let child = try Invocation([program] + arguments, .background).start(output: output, errors: errors)
        let ending = child.wait(timeout: limit) {
            if firstOutput == nil, output.size > 0 { firstOutput = elapsed() }
            if firstError == nil, errors.size > 0 { firstError = elapsed() }
            return false
        }
        let end = elapsed()
        // A gate that fails or is undecided has given its answer too.
        wasStopped = start.duration(to: .now) >= limit
        guard wasStopped || [0, 2, 3].contains(ending.status) else {
            throw Failure(description: "\(program) ended with \(ending.status):\n\(errors.text())")
        }
        wall = end
        firstResult = firstOutput ?? end
        firstMessage = firstError ?? end
        cpu = child.cpuTime / .seconds(1)
        peakMegabytes = Double(child.peakKibibytes) / 1000
    }
}
