/// One alarm for each of a fixed number of owners, beside an `EventList`: for recurring timers that are often
/// rescheduled.
///
/// Moving an alarm costs about 2√n branch-free comparisons for n owners. Up to hundreds of owners, that is cheaper than
/// removing and inserting an entry in an event list. The earliest alarm is always available; ties go to the first
/// owner. Nothing is allocated after `init`.
@frozen
public struct Alarms: ~Copyable {
    /// By owner, ns; `.max` means unset.
    @usableFromInline let times: UnsafeMutablePointer<Int64>
    /// The owner of the earliest alarm in each group of 2^groupBits consecutive owners.
    @usableFromInline let earliestInGroup: UnsafeMutablePointer<Int>
    @usableFromInline let count: Int
    @usableFromInline let groups: Int
    @usableFromInline let groupBits: Int

    /// The earliest alarm's time, `.max` if none is set, and its owner.
    public private(set) var earliest = Int64.max
    public private(set) var owner = 0

    /// Creates unset alarms for owners 0 ..< `count`, at least one.
    public init(count: Int) {
        var bits = 3
        while 1 << (2 * bits) < count { bits += 1 }
        groupBits = bits
        groups = (count + (1 << bits) - 1) >> bits
        self.count = count
        times = .allocate(capacity: count)
        earliestInGroup = .allocate(capacity: groups)
        unsetAll()
    }

    deinit {
        times.deallocate()
        earliestInGroup.deallocate()
    }

    /// When an owner's alarm fires; `.max` if it is unset.
    @inlinable
    public subscript(_ owner: Int) -> Int64 { @inline(__always) get { times[owner] } }

    /// Sets an owner's alarm, replacing the previous one; `.max` clears it.
    public mutating func set(_ owner: Int, at time: Int64) {
        times[owner] = time
        let group = owner &>> groupBits
        var index = group &<< groupBits
        let end = min(index &+ 1 &<< groupBits, count)
        // Another alarm of the group was earliest and still is: nothing else changes.
        if earliestInGroup[group] != owner, times[earliestInGroup[group]] < time { return }
        var first = index
        var earliest = times[index]
        index &+= 1
        while index < end {
            let candidate = times[index]
            first = candidate < earliest ? index : first
            earliest = min(earliest, candidate)
            index &+= 1
        }
        earliestInGroup[group] = first
        if groups > 1 {
            compareGroups()
        } else {
            self.owner = first
            self.earliest = earliest
        }
    }

    private mutating func compareGroups() {
        var first = earliestInGroup[0]
        var earliest = times[earliestInGroup[0]]
        var group = 1
        while group < groups {
            let candidate = earliestInGroup[group]
            first = times[candidate] < earliest ? candidate : first
            earliest = min(earliest, times[candidate])
            group &+= 1
        }
        self.owner = first
        self.earliest = earliest
    }

    public mutating func unsetAll() {
        times.initialize(repeating: .max, count: count)
        for group in 0..<groups { (earliestInGroup + group).initialize(to: group << groupBits) }
        owner = 0
        earliest = .max
    }
}
