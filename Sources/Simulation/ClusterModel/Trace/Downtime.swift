/// The time in which something was out of service, added up over a run.
struct Downtime {
    /// -1 while it is in service.
    private var since: Int64 = -1
    private var past: Int64 = 0

    var isDown: Bool { since >= 0 }

    /// Discards everything before the fault.
    mutating func begin(at time: Int64) {
        past = 0
        if isDown { since = time }
    }

    mutating func note(isDown: Bool, at time: Int64) {
        if isDown, since < 0 {
            since = time
        } else if !isDown, since >= 0 {
            past += max(0, time - since)
            since = -1
        }
    }

    func total(at horizon: Int64) -> Int64 { past + (isDown ? max(0, horizon - since) : 0) }
}
