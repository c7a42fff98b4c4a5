import Capacity
import CapacityChecks
import Foundation

// Measures the values that the sizing formulas predict on real servers, and prints the Swift file that stores them:
// `measure-capacity [SERVER...]`, or `make capacity-checks`. For servers after the first, only memory is measured.

func say(_ text: String) { FileHandle.standardError.write(Data((text + "\n").utf8)) }

do {
    let given = Array(CommandLine.arguments.dropFirst())
    var servers: [[MeasuredCase]] = []
    for binary in given.isEmpty ? [FormulaMeasurements.defaultBinary] : given {
        let campaign = FormulaSuite(FormulaMeasurements(binary: binary)) { measured in
            let check = measured.check
            say("\(measured.server.name): \(check.name), \(check.setting): \((check.error * 1000).rounded() / 10) %")
        }
        servers.append(try await servers.isEmpty ? campaign.run() : campaign.runMemory())
    }
    print(
        """
        // Written by `make capacity-checks`; measure again instead of editing.

        import SystemModel

        /// Measurements of real servers.
        enum MeasuredOn {
            static let servers: [[MeasuredCase]] = [
        \(servers.map(\.entry).joined(separator: "\n"))
            ]

        \(servers.map(\.source).joined(separator: "\n\n"))
        }
        """)
} catch {
    say("measure-capacity: \(error)")
    exit(1)
}
