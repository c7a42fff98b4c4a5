/// Which processes can reach each other. The end of a partition or delay is known when it begins, so a packet's fate is
/// decided when it is sent: either it arrives, or its retransmission does.
struct Reachability {
    /// A partition or a delay between two sets of processes.
    struct Fault {
        var from: Int64
        var until: Int64
        /// The members of each side, by process. The fault affects packets between the sides.
        var left: [Bool]
        var right: [Bool]
        /// The extra one-way delay in ns; nil if packets are dropped.
        var delay: Int64?
        /// The left side's host is cut off: a process that restarts elsewhere moves to the right side.
        var isHostWide = false
        /// When hosts on one link expire their ARP entries for the other side; `never` if they have none.
        var forgottenAt = ClusterSimulation.never

        /// True if it affects packets between `a` and `b` at `time`.
        func parts(_ a: Int, _ b: Int, at time: Int64) -> Bool {
            from <= time && time < until && ((left[a] && right[b]) || (left[b] && right[a]))
        }
    }

    private(set) var faults: [Fault] = []

    mutating func removeAll() { faults.removeAll(keepingCapacity: true) }

    mutating func add(_ fault: Fault) { faults.append(fault) }

    /// The process's next incarnation runs on a host that can be reached.
    mutating func leaveCutsOfHost(_ p: Int) {
        for index in faults.indices where faults[index].isHostWide && faults[index].left[p] {
            faults[index].left[p] = false
            faults[index].right[p] = true
        }
    }

    /// Until when packets that `a` sends to `b` at `time` are dropped; nil if they get through.
    func cutUntil(_ a: Int, _ b: Int, at time: Int64) -> Int64? {
        var end: Int64?
        for fault in faults where fault.delay == nil && fault.parts(a, b, at: time) {
            end = max(end ?? 0, fault.until)
        }
        return end
    }

    /// Whether the host of `p` is one that is cut off at `time`; nil while no host is.
    func isHostCutOff(_ p: Int, at time: Int64) -> Bool? {
        var answer: Bool?
        for fault in faults where fault.isHostWide && fault.delay == nil && fault.from <= time && time < fault.until {
            answer = answer == true || fault.left[p]
        }
        return answer
    }

    /// When a host expires its ARP entry for the other because of a partition in effect at `time`.
    func forgottenAt(_ a: Int, _ b: Int, at time: Int64) -> Int64 {
        var earliest = ClusterSimulation.never
        for fault in faults where fault.delay == nil && fault.parts(a, b, at: time) {
            earliest = min(earliest, fault.forgottenAt)
        }
        return earliest
    }

    func extraDelay(_ a: Int, _ b: Int, at time: Int64) -> Int64 {
        var total: Int64 = 0
        for fault in faults where fault.parts(a, b, at: time) { total += fault.delay ?? 0 }
        return total
    }
}
