import Foundation
import Testing

@testable import CommandTests

@Suite("What slow questions show first, and what they leave out")
struct FirstResultTests {
    @Test(
        "A terminal gets the first result while the work goes on, unless --quiet is given",
        arguments: [
            ("check \(Tool.twoNodes)", "does not survive lose-worker", "Simulating fixes"),
            ("run \(Tool.sixProcesses) kill-master", "In the median of the first 20 runs", "Looking for rare failures"),
            ("capacity models/growing-shop", "FITS today", "Looking for sizes"),
            (
                "replay models/six-processes/logs \(Tool.sixProcesses)", "cache-3 took over",
                "Comparing it with the simulation"
            ),
        ])
    func terminal(command: String, result: String, activity: String) throws {
        func screen(_ option: String) throws -> String {
            try Tool.shell("NO_COLOR=1 script -qec \"stty cols 100; $REHEARSE \(command) \(option)\" /dev/null").output
        }
        let parts: [String] = try screen("").components(separatedBy: "\(activity) ...")
        #expect(parts.count > 1 && parts[0].contains(result), "\(parts[0])")
        #expect(try !screen("--quiet").contains(activity))
    }

    @Test("A gate says of a lasting fault what the overview says")
    func gate() throws {
        let output: String = try Tool.run([Tool.twoNodes, "--no-advice", "--fail-on", "lose-worker"]).output
        #expect(output.contains(/lose-worker +until you act/), "\(output)")
    }
}
