import CProcessor
import DiscreteEvent
import RedisCluster

/// In a large cluster each message touches a different server's table, which is unlikely to be cached.
extension ClusterSimulation {
    /// Prefetches the next message's data while the current one is handled.
    func prepareForNext() {
        switch events.upcoming {
        case .arrive(let connection, let generation, let message, let toAcceptor):
            let item = InboxItem(
                connection: connection, generation: generation, message: message, toAcceptor: toAcceptor)
            let p = network.receiver(of: item)
            // A busy server reads it later.
            if p >= 0, processes[p].inboxCount == 0, processes[p].busyUntil <= events.now {
                servers.prefetchTable(of: p)
                prefetchGossip(of: message)
            }
        case .wake(let p, _):
            servers.prefetchTable(of: Int(p))
            prefetchNextMessage(to: Int(p))
        default: break
        }
    }

    /// Prefetches the next message in the inbox of `p`.
    func prefetchNextMessage(to p: Int) {
        if let next = queues.inboxes.first(of: processes[p].inbox), next.hasMessage {
            prefetchGossip(of: next.message)
        }
    }

    private func prefetchGossip(of message: MessageRef) {
        guard let gossip = bus.gossipPointer(message) else { return }
        prefetch(gossip, byteCount: bus.typicalGossipBytes)
    }
}

/// Prefetches bytes that will be read soon.
@inline(__always)
func prefetch(_ start: UnsafeRawPointer, byteCount: Int) {
    let cacheLineBytes = 64
    var offset = 0
    while offset < byteCount {
        prefetch(start + offset)
        offset &+= cacheLineBytes
    }
}
