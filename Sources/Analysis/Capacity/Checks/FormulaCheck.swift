package import RedisCluster
package import SystemModel

/// A formula compared with a real server: the setup, the measured value and the formula's prediction.
package struct FormulaCheck: Sendable {
    package let name: String
    /// The parameter that distinguishes the cases of one formula, such as `keys` or the value size.
    package let setting: String
    package let unit: String
    package let measured: Double
    package let formula: Double

    /// (formula - measured) / measured.
    package var error: Double { measured == 0 ? 0 : (formula - measured) / measured }

    package init(name: String, setting: String, unit: String, measured: Double, formula: Double) {
        self.name = name
        self.setting = setting
        self.unit = unit
        self.measured = measured
        self.formula = formula
    }

    /// The measurements of `measure-capacity`, with the current formulas' predictions. Memory cases come from the
    /// measured server nearest to `version`, all other cases from the first server.
    package static func recorded(for version: ServerVersion) -> (server: String, checks: [FormulaCheck]) {
        let all = MeasuredOn.servers
        guard let defaultCases = all.first, let defaultServer = defaultCases.first?.server else { return ("", []) }
        guard let nearestCases = nearest(to: version, among: all), let nearestServer = nearestCases.first?.server,
            nearestServer.name != defaultServer.name
        else { return (defaultServer.name, defaultCases.map(\.check)) }
        let nonMemoryCases = defaultCases.filter { !$0.measurement.isMemory }
        return (
            "\(nearestServer.name) (memory) and \(defaultServer.name) (all else)",
            (nearestCases + nonMemoryCases).map(\.check)
        )
    }

    /// The cases of the same product's closest version: the same minor release, else the newest version with the same
    /// key layout, else the newest older version.
    private static func nearest(to version: ServerVersion, among all: [[MeasuredCase]]) -> [MeasuredCase]? {
        let layout = StorageLayout(version)
        func newest(_ isNear: (ServerVersion) -> Bool) -> [MeasuredCase]? {
            let servers = all.compactMap { cases in cases.first.map { (cases: cases, version: $0.server.version) } }
            return servers.filter { $0.version.product == version.product && isNear($0.version) }
                .max { $0.version.isOlder(than: $1.version) }?.cases
        }
        if let sameRelease = newest({ $0.major == version.major && $0.minor == version.minor }) { return sameRelease }
        if let sameLayout = newest({ StorageLayout($0) == layout }) { return sameLayout }
        return newest { $0.isOlder(than: version) }
    }

    /// Everything that was measured, by server.
    package static var all: [[FormulaCheck]] { MeasuredOn.servers.map { $0.map(\.check) } }
}

/// One measurement, identified by its setup. Its formula is evaluated on demand.
package enum Measurement: Sendable {
    /// Bytes of memory per key, for the given key count and sizes.
    case memory(kind: Demand.ValueClass.Kind, elements: Int, size: Int, keySize: Int, keys: Int, expiring: Bool)
    /// Bytes of the AOF for a SET.
    case appendOnly(keySize: Int, size: Int)
    /// Bytes of a snapshot for each key.
    case snapshot(keySize: Int, size: Int)
    /// Messages per second that a node sends on the bus; their size is not measured.
    case bus(nodes: Int, nodeTimeout: Double)
    /// fsyncs per second under `everysec` at the given write rate, with random or evenly spaced writes.
    case commits(writes: Double, atRandom: Bool)
    /// Copy-on-write bytes during a snapshot of `keys` strings, while random keys are overwritten.
    case copied(keys: Int, writes: Int, size: Int)
    /// Bytes of memory of a connection in use.
    case connection

    /// The number of slots that hash tags confine the measured keys to, so each slot is as full as in a shard with
    /// millions of keys.
    package static let slots = 256.0

    /// Only memory measurements differ between versions.
    var isMemory: Bool { if case .memory = self { true } else { false } }

    package func check(measured: Double, on server: MeasuredVersion) -> FormulaCheck {
        let (name, setting, unit, formula) = prediction(Allocator(quantum: server.quantum), server.layout)
        return FormulaCheck(name: name, setting: setting, unit: unit, measured: measured, formula: formula)
    }

    private typealias Prediction = (name: String, setting: String, unit: String, formula: Double)

    private func prediction(_ allocator: Allocator, _ layout: StorageLayout) -> Prediction {
        switch self {
        case .memory(let kind, let elements, let size, _, _, let expiring):
            let text = kind == .string ? "" : " of \(elements) elements"
            return (
                "memory of a key", "\(kind.rawValue)\(text), \(size) B\(expiring ? ", with TTL" : "")", "B",
                perKey(allocator, layout)
            )
        case .appendOnly(let keySize, let size):
            return (
                "AOF of a write", "SET, \(size) B", "B",
                CommandBytes(Self.demand(.string, elements: 1, size: size, keySize: keySize)).stream
            )
        case .snapshot(let keySize, let size):
            let demand = Self.demand(.string, elements: 1, size: size, keySize: keySize)
            return ("snapshot of a key", "string, \(size) B", "B", SnapshotBytes.perKey(demand))
        case .bus(let nodes, let timeout):
            let bus = ClusterBus(nodes: nodes, nodeTimeout: timeout)
            return (
                "cluster bus of a node", "\(nodes) nodes, timeout \(Int(timeout)) s", "messages/s sent",
                bus.packetsPerSecond
            )
        case .commits(let writes, let atRandom):
            return (
                "commits", "everysec, \(Self.decimal(writes)) writes/s \(atRandom ? "at random" : "evenly")", "1/s",
                atRandom
                    ? AppendOnlyCommits.everySecond(atRandom: writes) : AppendOnlyCommits.everySecond(evenly: writes)
            )
        case .copied(let keys, let writes, let size):
            var demand = Self.demand(.string, elements: 1, size: size, keySize: 12)
            demand.server.bundledAllocator = allocator == .bundled
            let pages = CopyOnWrite(demand, directives: SizingDirectives(), layout: layout)
            return (
                "copy on write", "\(writes) writes to \(keys) strings of \(size) B", "B",
                pages.duplicated(keys: Double(keys), writes: Double(writes))
            )
        case .connection: return ("memory of a connection", "in use", "B", ServerMemory.activeConnection)
        }
    }

    /// Formats with one decimal, unless that digit is 0.
    private static func decimal(_ value: Double) -> String {
        let tenths = (value * 10).rounded() / 10
        return tenths == tenths.rounded() ? "\(Int(tenths))" : "\(tenths)"
    }

    private static func demand(
        _ kind: Demand.ValueClass.Kind, elements: Int, size: Int, keySize: Int
    ) -> Demand {
        var demand = Demand()
        demand.keySize = ByteSizes(constant: Double(keySize))
        demand.values[0].kind = kind
        demand.values[0].elements = Double(elements)
        demand.values[0].size = ByteSizes(constant: Double(size))
        demand.values[0].fieldSize = ByteSizes(constant: fieldSize)
        return demand
    }

    /// Bytes of a measured hash's field names.
    package static let fieldSize = 8.0

    /// Bytes of memory per key for `.memory`, including the per-slot overhead.
    private func perKey(_ allocator: Allocator, _ layout: StorageLayout) -> Double {
        guard case .memory(let kind, let elements, let size, let keySize, let keys, let expiring) = self else {
            return 0
        }
        var demand = Self.demand(kind, elements: elements, size: size, keySize: keySize)
        demand.expiring = expiring ? 1 : 0
        demand.server.bundledAllocator = allocator == .bundled
        let costs = KeyCosts(demand, directives: SizingDirectives(), layout: layout)
        let slotTableBytes = SlotTables(layout, allocator).bytes(
            keys: Double(keys), expiring: expiring ? Double(keys) : 0, slots: Self.slots)
        return (costs.keyspace(of: Double(keys), in: Self.slots).total + slotTableBytes) / Double(keys)
    }
}

/// A server on which formulas were measured.
package struct MeasuredVersion: Sendable {
    /// As INFO reports it: `redis 7.0.15`.
    package let name: String
    package let version: ServerVersion
    /// The spacing of its allocator's smallest classes, bytes.
    package let quantum: Double

    package init(_ name: String, quantum: Double) {
        let words = name.split(separator: " ").map(String.init)
        self.name = name
        version = ServerVersion(product: words.first ?? "", version: words.last ?? "") ?? ServerVersion(.redis, 7, 0)
        self.quantum = quantum
    }

    package var layout: StorageLayout { StorageLayout(version) }

    /// Attributes measurements and their measured values to this server.
    func did(_ cases: [(Measurement, Double)]) -> [MeasuredCase] { cases.map { MeasuredCase($0, $1, on: self) } }
}

/// A measurement with its result.
package struct MeasuredCase: Sendable {
    package let measurement: Measurement
    package let value: Double
    package let server: MeasuredVersion

    package init(_ measurement: Measurement, _ value: Double, on server: MeasuredVersion) {
        self.measurement = measurement
        self.value = value
        self.server = server
    }

    package var check: FormulaCheck { measurement.check(measured: value, on: server) }
}
