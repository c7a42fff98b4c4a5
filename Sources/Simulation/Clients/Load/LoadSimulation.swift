import ClusterModel
import DiscreteEvent
import Randomness
import RedisCluster

/// Simulates the requests at the first server of a setup, while all servers share the storage.
///
/// `SimulatedServer` has the event loop. The AOF, the disks and the NFS server are those of the cluster's simulation.
/// Times are ns since the start of the run.
package struct LoadSimulation {
    /// The first server's turns are too frequent for the event list.
    private enum Event: BitwiseCopyable {
        /// Under `always`, another server begins a turn of its event loop.
        case turn(Int32)
        /// Under `everysec`, another server may begin an fsync. Its requests are not simulated.
        case flush(Int32)
        /// A child process has written one chunk.
        case chunk(Int32)
    }

    /// A child flushes what it wrote every 4 MiB (rdb.c and rio.c, `rdb-save-incremental-fsync`).
    private static let chunkBytes: Int = 4_194_304
    /// How often `everysec` is applied to the first server, and to the others.
    private static let firstFlushPeriod: Int64 = 1_000_000
    private static let flushPeriod: Int64 = 100_000_000

    private let setup: LoadSetup
    private let horizon: Int64
    private let syncsEveryWrite: Bool
    private var first: SimulatedServer
    /// Empty unless their turns are simulated. The first entry is the second server.
    private var others: [SimulatedServer] = []
    private var storage: AppendOnlyStorage
    /// When `everysec` is next applied to the first server; `.max` if it never is.
    private var nextFlush: Int64 = .max
    private var outcome = LoadOutcome()

    /// - Parameter seconds: the simulated time, more than 0.
    package init(_ setup: LoadSetup, seconds: Double, seed: UInt64, runNumber: Int) {
        func stream(_ purpose: StreamPurpose, _ entity: Int) -> RandomStream {
            RandomStream(seed: seed, runNumber: UInt64(runNumber), purpose: purpose, entity: UInt64(entity))
        }
        func server(_ index: Int) -> SimulatedServer {
            SimulatedServer(index, of: setup, horizon: Int64(seconds * 1e9), stream: stream)
        }
        var settings = setup.storage
        settings.loads = setup.servers.map { .init(writes: $0.writes, bytesPerWrite: setup.bytesPerWrite) }
        self.setup = setup
        horizon = Int64(seconds * 1e9)
        syncsEveryWrite = settings.appendOnly && settings.appendFsync == .always
        first = server(0)
        storage = AppendOnlyStorage(settings) { stream(.storage, $0) }
        if syncsEveryWrite { others = setup.servers.indices.dropFirst().map(server) }
        if syncsEverySecond(0) { nextFlush = 0 }
    }

    private func syncsEverySecond(_ index: Int) -> Bool {
        setup.storage.appendOnly && setup.storage.appendFsync == .everysec && setup.servers[index].writes > 0
    }

    package mutating func run() -> LoadOutcome {
        var events = EventList<Event>(minimumCapacity: 64)
        for index in setup.servers.indices.dropFirst() {
            if syncsEverySecond(index) { events.schedule(.flush(Int32(index)), at: 0) }
            if syncsEveryWrite { scheduleTurn(of: index, after: 0, &events) }
        }
        // The children start 7 ms apart, so that their flushes don't coincide.
        for child in 0..<setup.rewriting { events.schedule(.chunk(Int32(child)), at: Int64(child) * 7_000_000) }
        var nextTurn = first.requests.nextArrival
        while true {
            while let event = events.next(notAfter: min(nextTurn, horizon)) { handle(event, &events) }
            guard nextTurn <= horizon else { break }
            let end = firstTurn(at: nextTurn)
            nextTurn = max(end, first.requests.nextArrival)
        }
        (outcome.latency, outcome.requests) = first.requests.finish(at: horizon)
        outcome.seconds = Double(horizon) / 1e9
        outcome.commits = storage.syncCount
        outcome.storageBusy = min(1, storage.busyTime / Double(horizon))
        return outcome
    }

    /// Returns when the turn replies.
    @inline(__always)
    private mutating func firstTurn(at time: Int64) -> Int64 {
        let (executedAt, writes) = first.turn(at: time)
        var end = executedAt
        if executedAt >= nextFlush || (syncsEveryWrite && writes > 0) {
            end = storage.appendEnd(0, writes: writes, at: executedAt, now: time)
            outcome.longestFreeze = max(outcome.longestFreeze, end - executedAt)
            if !syncsEveryWrite { nextFlush = end + Self.firstFlushPeriod }
        }
        first.requests.reply(at: end)
        return end
    }

    @inline(never)
    private mutating func handle(_ event: Event, _ events: inout EventList<Event>) {
        let now = events.now
        switch event {
        case .turn(let server):
            let (executedAt, writes) = others[Int(server) - 1].turn(at: now)
            let end = writes > 0 ? storage.appendEnd(Int(server), writes: writes, at: executedAt, now: now) : executedAt
            others[Int(server) - 1].requests.reply(at: end)
            scheduleTurn(of: Int(server), after: end, &events)
        case .flush(let server):
            events.schedule(event, at: storage.appendEnd(Int(server), writes: 0, at: now, now: now) + Self.flushPeriod)
        case .chunk(let child):
            let flushedAt = storage.childFlushEnd(Int(child) % setup.servers.count, bytes: Self.chunkBytes, now: now)
            let nextChunkReadyAt = now + Int64(Double(Self.chunkBytes) / setup.snapshotRate * 1e9)
            events.schedule(event, at: max(flushedAt, nextChunkReadyAt))
        }
    }

    private func scheduleTurn(of index: Int, after time: Int64, _ events: inout EventList<Event>) {
        let begin = max(time, others[index - 1].requests.nextArrival)
        if begin <= horizon { events.schedule(.turn(Int32(index)), at: begin) }
    }
}
