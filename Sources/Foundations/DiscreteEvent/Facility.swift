/// A single server with a first-in, first-out queue.
///
/// Work is offered in arrival order, as the simulation produces it. If nothing interrupts the work, its end is known on
/// arrival, so waiting needs no events.
public struct Facility: Sendable, Equatable {
    /// When the server has done all work offered so far, in ns.
    public private(set) var freeAt: Int64 = 0
    /// The latest arrival so far, in ns.
    private var lastArrival: Int64 = 0

    public init() {}

    /// Start and end, in ns, of work of `service` ns that arrives at `arrival`.
    ///
    /// Work that arrives out of order still queues behind earlier offers. A negative service time counts as 0.
    public mutating func offer(arrival: Int64, service: Int64) -> (start: Int64, finish: Int64) {
        lastArrival = max(lastArrival, arrival)
        let service = max(service, 0)
        let start = max(lastArrival, freeAt)
        freeAt = start + service
        return (start, freeAt)
    }

    /// Nothing is served before `time`: the server is stalled, and the work offered later waits.
    public mutating func hold(until time: Int64) { freeAt = max(freeAt, time) }
}
