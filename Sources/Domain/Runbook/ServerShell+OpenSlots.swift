extension ServerShell {
    /// Makes all keys of a half-open slot reachable again, without moving or deleting any. The slot is then open
    /// between the present masters of both shards, so that its migration can be finished.
    ///
    /// `redis-cli --cluster fix` is no substitute: it refuses while the old master is down.
    ///
    /// - Parameter slot: a shell word for the slot's number.
    package func reopenSlot(_ slot: String, source: Int, target: Int) -> [String] {
        [
            redis(target, "CLUSTER SETSLOT \(slot) NODE \(id(of: source))"),
            redis(target, "CLUSTER SETSLOT \(slot) IMPORTING \(id(of: source))"),
            redis(source, "CLUSTER SETSLOT \(slot) MIGRATING \(id(of: target))"),
        ]
    }

    /// Sets the shell variable SLOT to the open slot, which only the own line of a master that was not replaced shows.
    /// Without such a master, no server tells its number, so the command stops unless the user has set it.
    package func findOpenSlot(on master: Int?) -> String {
        guard let master else { return #": "${SLOT:?set it to the last slot that the resharding has printed}""# }
        return "SLOT=$(\(redis(master, "CLUSTER NODES")) | grep -oE '\\[[0-9]+-' | tr -d '[-' | head -n 1) && "
            + #": "${SLOT:?no slot is open}""#
    }
}
