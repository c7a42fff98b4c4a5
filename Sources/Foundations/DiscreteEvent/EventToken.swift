/// Names one scheduled event, so that it can be cancelled.
///
/// A token is harmless after its event was taken or cancelled, even if another event has its slot by then.
/// `EventList.removeAll()` restarts the numbering and invalidates all tokens, so don't keep one across runs.
@frozen
public struct EventToken: Sendable, Equatable, BitwiseCopyable {
    /// The lower half of the event's key: the sequence number in the upper bits, the slot in the lower; 0 is no event.
    @usableFromInline let stamp: UInt64

    /// A token of no event: cancelling it returns false.
    @inlinable @inline(__always)
    public static var none: EventToken { EventToken(stamp: 0) }

    @inlinable @inline(__always)
    init(stamp: UInt64) { self.stamp = stamp }
}
