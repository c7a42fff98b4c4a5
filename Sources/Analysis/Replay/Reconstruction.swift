package import ClusterModel
package import Recording
package import RedisCluster
package import SystemModel

/// Why a recording can't be replayed at all.
package struct ReplayError: Error, Sendable, Equatable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

/// The cluster at the start of a recording, as far as the simulation can represent it.
package struct Reconstruction: Sendable {
    /// The given model's environment and storage, with the recording's topology, epochs, slots and configuration.
    package let model: SystemModel
    /// Ids by the simulation's process numbers: masters in the order of their slots, then replicas by id.
    package let names: [NodeName]
    /// When the last of the first views was read, µs after the recording's start.
    package let begins: Int64
    /// Describes what the recording shows but the simulation can't represent.
    package let caveats: [String]
    package let nodeTimeoutSource: NodeTimeoutSource
    /// Wall clock, µs since the epoch.
    private let startedAt: Int64
    private let pongTimes: [Int64?]
    private let tickTimes: [Int64?]

    /// - Parameters:
    ///   - base: the model that supplies the environment, storage and host latencies, and the configuration if the
    ///     recording has none.
    ///   - held: the directives, or `engine`, that keep the base's value regardless of the recording (`--set`).
    package init(_ recording: Recording, base: SystemModel, held: Set<String> = []) throws(ReplayError) {
        var first = FirstViews(recording)
        let roles = try InitialRoles(&first)
        var caveats = first.caveats
        names = roles.names
        begins = first.latest
        var model = base
        model.shape = ClusterShape(masters: roles.masters, attachments: roles.attachments)
        model.initialState = roles.initialState(first, &caveats)
        let unlinked = roles.names.enumerated().filter { first.withoutMaster.contains($0.element) }
        model.servers = ServerRecords()
        for (server, _) in unlinked { model.servers[server].report(.cannotTakeOver(.linkDown), from: .server) }
        model.deployment = .processes(roles.deployment(first, base: base.deployment))
        var configuration = RecordedConfiguration(base: base, held: held)
        configuration.read(first.servers, &caveats)
        configuration.estimateTimeout(recording, &caveats)
        nodeTimeoutSource = configuration.nodeTimeoutSource
        model.conf = configuration.conf
        model.engine = configuration.engine
        self.model = model
        startedAt = recording.header.startedAt
        pongTimes = first.pongTimes(names, startedAt: recording.header.startedAt)
        tickTimes = first.tickTimes(names, startedAt: recording.header.startedAt)
        self.caveats = caveats
    }

    /// The ages of pongs and ticks for a run whose first step comes `fault` µs after the recording's start. Nil if
    /// they are unknown, or if the fault comes so late that the first views say nothing about the pings by then.
    package func beginning(fault: Int64) -> ReplayStart? {
        let lead = fault.microsecondsLater(than: begins) * 1000
        let timeout = model.conf.nodeTimeout * 1_000_000
        guard lead > 0, lead <= timeout + ClusterSimulation.warmUp else { return nil }
        func age(_ time: Int64?) -> Int64? {
            guard let age = time.map({ begins.microsecondsLater(than: $0) }) else { return nil }
            return age >= 0 && age / 1000 <= model.conf.nodeTimeout ? age : nil
        }
        // `age` gives µs. The ages of pongs are needed in ms, and those of ticks in ns.
        let ages = pongTimes.map { age($0).map { $0 / 1000 } }
        guard ages.contains(where: { $0 != nil }) else { return nil }
        let wallClock = startedAt.addingReportingOverflow(begins)
        // Ignore a clock before the epoch or beyond the year 2100.
        guard !wallClock.overflow, (0...4_102_444_800_000_000).contains(wallClock.partialValue) else { return nil }
        return ReplayStart(
            lead: lead, wallClock: wallClock.partialValue, pongAges: ages,
            tickAges: tickTimes.map { age($0).map { $0 * 1000 } })
    }
}
