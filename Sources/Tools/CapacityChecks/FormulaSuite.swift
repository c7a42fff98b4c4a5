package import Capacity
import SystemModel

/// The measurements on real servers from which the errors of the sizing formulas are computed. They take about five
/// minutes on an idle machine, plus one for each further server version, on which only memory is measured.
package struct FormulaSuite: Sendable {
    private let measurements: FormulaMeasurements
    /// Called with each case as it is measured.
    private let onCase: @Sendable (MeasuredCase) -> Void

    package init(_ measurements: FormulaMeasurements, onCase: @escaping @Sendable (MeasuredCase) -> Void) {
        self.measurements = measurements
        self.onCase = onCase
    }

    /// Measures memory, the only quantity that differs between versions.
    package func runMemory() async throws -> [MeasuredCase] {
        try await measurements.withServer { server in
            let cases = try await memory(server)
            for measured in cases { onCase(measured) }
            return cases
        }
    }

    /// Makes all measurements, in a fixed order.
    package func run() async throws -> [MeasuredCase] {
        var cases: [MeasuredCase] = []
        func record(_ measured: MeasuredCase) {
            onCase(measured)
            cases.append(measured)
        }
        try await measurements.withServer { server in
            for measured in try await memory(server) { record(measured) }
            record(try await measurements.connection(server))
            for size in [10, 1000] { record(try await measurements.snapshot(server, size: size, keys: 20_000)) }
            for (size, keys, writes) in [(100, 200_000, 5000), (100, 200_000, 50_000), (10_000, 10_000, 2000)] {
                record(try await measurements.copied(server, size: size, keys: keys, writes: writes, seconds: 20))
            }
        }
        try await measurements.withServer(.writingAOF) { writer in
            for size in [10, 1000] { record(try await measurements.appendOnly(writer, size: size, writes: 2000)) }
        }
        for (writes, atRandom, seconds) in [(1, false, 20), (1, true, 120), (50, false, 20)] {
            record(try await measurements.commits(writes: writes, atRandom: atRandom, seconds: seconds))
        }
        for timeout in [5000, 2000] {
            record(try await measurements.bus(nodes: 6, nodeTimeout: timeout, seconds: 20))
        }
        return cases
    }

    private func memory(_ server: MeasuredServer) async throws -> [MeasuredCase] {
        var cases: [MeasuredCase] = []
        // 44 bytes is the longest string that Redis embeds in its object header.
        let strings = [(10, 50_000), (44, 50_000), (45, 50_000), (100, 50_000), (1000, 20_000), (10_000, 4000)]
        for (size, keys) in strings {
            cases.append(try await measurements.memory(server, .string, size: size, keys: keys))
        }
        cases.append(try await measurements.memory(server, .string, size: 100, keys: 50_000, expiring: true))
        for (elements, keys) in [(8, 10_000), (100, 1500), (600, 500)] {
            for kind in [Demand.ValueClass.Kind.hash, .set, .list, .zset] {
                cases.append(
                    try await measurements.memory(server, kind, elements: elements, size: 40, keys: keys))
            }
        }
        return cases
    }
}

/// Writes the measurements of one server version as Swift source, for the generated table of measurements.
extension [MeasuredCase] {
    /// The declaration of a constant with these cases. One constant for each version compiles faster than a single
    /// table.
    package var source: String {
        let lines = map { "        (\($0.measurement.source), \(($0.value * 1000).rounded() / 1000))," }
        return """
                private static let \(constantName): [(Measurement, Double)] = [
            \(lines.joined(separator: "\n"))
                ]
            """
    }

    /// This server's line in the generated list of all servers.
    package var entry: String {
        guard let server = first?.server else { return "" }
        return "        MeasuredVersion(\"\(server.name)\", quantum: \(Int(server.quantum))).did(\(constantName)),"
    }

    private var constantName: String {
        (first?.server.name ?? "").replacing(" ", with: "").replacing(".", with: "_")
    }
}

extension Measurement {
    /// The Swift expression for this value.
    fileprivate var source: String {
        switch self {
        case .memory(let kind, let elements, let size, let keySize, let keys, let expiring):
            ".memory(kind: .\(kind.rawValue), elements: \(elements), size: \(size), keySize: \(keySize), "
                + "keys: \(keys), expiring: \(expiring))"
        case .appendOnly(let keySize, let size): ".appendOnly(keySize: \(keySize), size: \(size))"
        case .snapshot(let keySize, let size): ".snapshot(keySize: \(keySize), size: \(size))"
        case .bus(let nodes, let timeout): ".bus(nodes: \(nodes), nodeTimeout: \(timeout))"
        case .commits(let writes, let atRandom): ".commits(writes: \(writes), atRandom: \(atRandom))"
        case .copied(let keys, let writes, let size): ".copied(keys: \(keys), writes: \(writes), size: \(size))"
        case .connection: ".connection"
        }
    }
}
