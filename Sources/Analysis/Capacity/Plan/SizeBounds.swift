/// The largest servers and workers that Rehearse recommends.
package enum SizeBounds {
    /// Above this utilisation of a server's thread, clients notice the queueing.
    package static let thread = 0.7
    /// Bytes. A larger server stops for 0.4 s whenever it forks, and needs minutes for a full resync.
    package static let serverMemory = 32 * 0x1p30
    package static let workerGibibytes = 256
    package static let workerCores = 32
}
