import Foundation
import Synchronization

/// The times, in seconds, and the memory of one run of a program.
struct ProcessCost {
    /// It includes the programs that it starts.
    let cpu: Double
    let wall: Double
    /// Until the first byte on standard output, and on standard error.
    let firstResult: Double
    let firstMessage: Double
    /// The peak of all programs that this process has run.
    let peakMegabytes: Double

    private struct Failure: Error, CustomStringConvertible { let description: String }

    private final class Reader: Sendable {
        let pipe = Pipe()
        private let read = Mutex<(first: ContinuousClock.Instant, data: Data)?>(nil)

        var result: (first: ContinuousClock.Instant, data: Data) { read.withLock { $0 } ?? (.now, Data()) }

        func readToEnd() {
            let (head, time) = (pipe.fileHandleForReading.availableData, ContinuousClock.now)
            let data = head + pipe.fileHandleForReading.readDataToEndOfFile()
            read.withLock { $0 = (time, data) }
        }
    }

    init(of program: String, _ arguments: [String]) throws {
        let (process, output, errors, reading) = (Process(), Reader(), Reader(), DispatchGroup())
        (process.executableURL, process.arguments) = (URL(filePath: program), arguments)
        (process.standardOutput, process.standardError) = (output.pipe, errors.pipe)
        let (before, start) = (Self.usage().cpu, ContinuousClock.now)
        try process.run()
        DispatchQueue.global().async(group: reading) { errors.readToEnd() }
        output.readToEnd()
        wall = start.duration(to: .now) / .seconds(1)
        reading.wait()
        process.waitUntilExit()
        // A gate that fails or is undecided has given its answer too.
        guard [0, 2, 3].contains(process.terminationStatus) else {
            let message = String(decoding: errors.result.data, as: UTF8.self)
            throw Failure(description: "\(program) ended with \(process.terminationStatus):\n\(message)")
        }
        firstResult = start.duration(to: output.result.first) / .seconds(1)
        firstMessage = start.duration(to: errors.result.first) / .seconds(1)
        (cpu, peakMegabytes) = (Self.usage().cpu - before, Self.usage().megabytes)
    }

    private static func usage() -> (cpu: Double, megabytes: Double) {
        var usage = rusage()
        getrusage(RUSAGE_CHILDREN.rawValue, &usage)
        let times = [usage.ru_utime, usage.ru_stime].map { Double($0.tv_sec) + Double($0.tv_usec) / 1e6 }
        return (times.reduce(0, +), Double(usage.ru_maxrss) / 1000)
    }
}
