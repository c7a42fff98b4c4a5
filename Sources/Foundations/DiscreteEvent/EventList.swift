public import CProcessor

/// The future events of one simulation, ordered by time and then by order of scheduling.
///
/// Times are integer nanoseconds. Each pending event has a slot in the list with a 128-bit key:
///
///     time (62 bits) | sequence (40 bits) | slot (24 bits)
///
/// so that one comparison settles time and tie together and the order is total: the same schedule calls give the same
/// order of events, always. The earliest event is found by a tournament tree (`EventTournament.swift`), by comparisons
/// that are arithmetic rather than branches, because the branches would be unpredictable.
///
/// Taking an event leaves its key in place for now. Nearly every handler schedules something, and that first new event
/// reuses the slot, with one walk through the tournament instead of two.
///
/// Bounds: times in 0 ..< 2^62 ns (146 years), 2^24 events pending, 2^40 - 2 (10^12) schedules between two
/// `removeAll()`; beyond them it traps. Memory grows with the largest number pending and is reused; steady state
/// allocates nothing.
@frozen
public struct EventList<Payload: BitwiseCopyable>: ~Copyable {
    @usableFromInline var tournament: EventTournament
    /// By slot.
    @usableFromInline var payloads: UnsafeMutablePointer<Payload>
    /// A stack of free slots.
    @usableFromInline var freeSlots: UnsafeMutablePointer<UInt32>
    @usableFromInline var freeCount = 0
    /// Slots from this index on have never been used.
    @usableFromInline var usedSlots = 0
    /// The next sequence number, shifted above the slot bits; 0 is never used.
    @usableFromInline var sequence = Self.firstSequence
    /// True while the first event is taken and its slot is not reused yet.
    @usableFromInline var isFirstTaken = false
    @usableFromInline var clock: Int64 = 0

    /// Sequence number 1, shifted above the 24 slot bits. It is also the step between sequence numbers, and the maximum
    /// number of slots.
    @inlinable @inline(__always) static var firstSequence: UInt64 { 1 << 24 }
    @inlinable @inline(__always) static var slotMask: UInt64 { firstSequence - 1 }

    /// An empty list at time 0 with room for `minimumCapacity` pending events before it first grows.
    @inlinable
    public init(minimumCapacity: Int) {
        var width = 16
        while width < minimumCapacity && width < Int(Self.firstSequence) { width *= 2 }
        tournament = EventTournament(width: width)
        payloads = .allocate(capacity: width)
        freeSlots = .allocate(capacity: width)
    }

    @inlinable
    deinit {
        tournament.deallocate()
        payloads.deallocate()
        freeSlots.deallocate()
    }

    /// The time of the last event taken, or the last horizon reached, in ns.
    @inlinable @inline(__always)
    public var now: Int64 { clock }

    /// Events pending: scheduled, neither taken nor cancelled.
    @inlinable @inline(__always)
    public var count: Int { usedSlots &- freeCount &- (isFirstTaken ? 1 : 0) }

    /// The number of events that the allocated memory can hold.
    @inlinable
    public var capacity: Int { tournament.width }

    /// Schedules a payload at a time in `now` ..< 2^62; traps outside.
    @inlinable @inline(__always) @discardableResult
    public mutating func schedule(_ payload: Payload, at time: Int64) -> EventToken {
        precondition(time >= clock, "an event cannot be scheduled in the past")
        precondition(time < 1 << 62, "event times end at 2^62 ns")
        let slot = isFirstTaken ? slotOfFirst : allocateSlot()
        isFirstTaken = false
        // The stamp is the low half of the key: sequence and slot. It identifies the event for `cancel`.
        let stamp = sequence | UInt64(truncatingIfNeeded: slot)
        sequence += Self.firstSequence
        payloads[slot] = payload
        tournament.put(UInt128(UInt64(bitPattern: time)) << 64 | UInt128(stamp), at: slot)
        return EventToken(stamp: stamp)
    }

    /// Takes the next event and advances `now` to its time; nil when nothing is pending.
    @inlinable @inline(__always)
    public mutating func next() -> Payload? {
        if isFirstTaken { releaseFirst() }
        let time = timeOfFirst
        return time < 0 ? nil : takeFirst(time)
    }

    /// Takes the next event if its time is at most `horizon`; otherwise returns nil, and `now` is the horizon.
    @inlinable @inline(__always)
    public mutating func next(notAfter horizon: Int64) -> Payload? {
        if isFirstTaken { releaseFirst() }
        let time = timeOfFirst
        if time >= 0 && time <= horizon { return takeFirst(time) }
        clock = Swift.max(clock, horizon)
        return nil
    }

    /// After an event was taken: a likely next event, for prefetching.
    @inlinable @inline(__always)
    public var upcoming: Payload? {
        let key = isFirstTaken ? tournament.likelyFirst(without: slotOfFirst) : tournament.first
        return key == EventTournament.emptyKey ? nil : payloads[Self.slot(key)]
    }

    /// Cancels a pending event; false if it was taken or cancelled before.
    @inlinable
    public mutating func cancel(_ token: EventToken) -> Bool {
        let slot = Int(truncatingIfNeeded: token.stamp & Self.slotMask)
        // The event is pending if its slot still has its stamp, unless it was just taken and its key left in place.
        guard token.stamp != 0, slot < usedSlots, !isFirstTaken || slot != slotOfFirst,
            UInt64(truncatingIfNeeded: tournament[slot]) == token.stamp
        else { return false }
        freeSlot(slot)
        return true
    }

    /// Removes all events and restarts at time 0 and sequence 1, keeping the storage.
    @inlinable
    public mutating func removeAll() {
        tournament.removeAll()
        freeCount = 0
        usedSlots = 0
        sequence = Self.firstSequence
        isFirstTaken = false
        clock = 0
    }
}

// MARK: Slots

extension EventList {
    @inlinable @inline(__always)
    static func slot(_ key: UInt128) -> Int {
        Int(truncatingIfNeeded: UInt64(truncatingIfNeeded: key) & slotMask)
    }

    @inlinable @inline(__always)
    var slotOfFirst: Int { Self.slot(tournament.first) }

    /// Negative if nothing is pending.
    @inlinable @inline(__always)
    var timeOfFirst: Int64 { Int64(truncatingIfNeeded: tournament.first >> 64) }

    @inlinable @inline(__always)
    mutating func takeFirst(_ time: Int64) -> Payload {
        isFirstTaken = true
        clock = time
        if _slowPath(tournament.width > Self.cachedWidth) { Self.prefetchUpcoming(tournament, payloads) }
        return payloads[slotOfFirst]
    }

    /// Up to this many slots the list stays in the processor's nearer caches.
    @inlinable @inline(__always) static var cachedWidth: Int { 4096 }

    /// Prefetches the likely next event's data while this one is handled.
    @inlinable @inline(never)
    static func prefetchUpcoming(_ tournament: EventTournament, _ payloads: UnsafeMutablePointer<Payload>) {
        // The mask keeps the index in bounds if no other event is pending.
        let slot = slot(tournament.likelyFirst(without: slot(tournament.first))) & (tournament.width &- 1)
        prefetch(payloads + slot)
        tournament.prefetchPath(from: slot)
    }

    /// Gives up the slot of the event taken last, if no schedule reused it.
    @inlinable
    mutating func releaseFirst() {
        isFirstTaken = false
        freeSlot(slotOfFirst)
    }

    @inlinable @inline(__always)
    mutating func freeSlot(_ slot: Int) {
        tournament.put(EventTournament.emptyKey, at: slot)
        freeSlots[freeCount] = UInt32(truncatingIfNeeded: slot)
        freeCount &+= 1
    }

    @inlinable @inline(__always)
    mutating func allocateSlot() -> Int {
        if freeCount > 0 {
            freeCount &-= 1
            return Int(freeSlots[freeCount])
        }
        if usedSlots == tournament.width { grow() }
        usedSlots &+= 1
        return usedSlots &- 1
    }

    @inlinable @inline(never)
    mutating func grow() {
        precondition(usedSlots <= Int(Self.slotMask), "more than 2^24 events pending")
        let wider = EventTournament(widening: tournament)
        tournament.deallocate()
        tournament = wider
        let widerPayloads = UnsafeMutablePointer<Payload>.allocate(capacity: wider.width)
        widerPayloads.update(from: payloads, count: usedSlots)
        payloads.deallocate()
        payloads = widerPayloads
        // The free list is empty, or the list would not have to grow.
        freeSlots.deallocate()
        freeSlots = .allocate(capacity: wider.width)
    }
}
