import SystemModel

/// The memory that servers have needed at other moments than that of their measurement, in bytes.
///
/// A fork's copy grows and shrinks with the keys. The cause of a peak is unknown, so its height above the server's
/// usual memory stays the same with any keys.
struct MeasuredPeaks: Sendable {
    /// The resident memory, without that of keys which the server no longer has.
    private(set) var resident: Double = 0
    /// The peak beyond that.
    private(set) var excess: Double = 0
    /// The peak that counted against `maxmemory`.
    private(set) var counted: Double = 0
    /// The copy of the last fork.
    private(set) var copied: Double = 0
    /// The copy of a fork that meets a burst of writes. No server has been seen to need it, so it only affects advice.
    var copiedInBurst: Double = 0

    /// A fork of less data copies mostly other memory than that of keys.
    private static let smallestScalable: Double = 2e6

    init() {}

    /// The largest amounts of any of these servers, if their keys take `data` bytes.
    init(_ servers: [Demand.ObservedServer], data: Double, fragmentation: Double) {
        for server in servers where server.neededMemory > server.residentMemory || server.peakUsedMemory > 0 {
            let saved = server.savedMemory(withData: data)
            var scale: Double = 1
            if server.dataMemory >= Self.smallestScalable {
                scale = saved > 0 ? data / server.dataMemory : max(1, data / server.dataMemory)
            }
            resident = max(resident, server.residentMemory - saved * fragmentation)
            excess = max(
                excess, server.peakMemory + ServerMemory.program - max(server.residentMemory, server.dataMemory))
            counted = max(counted, server.peakUsedMemory - saved)
            copied = max(copied, server.copiedMemory * scale)
        }
    }
}
