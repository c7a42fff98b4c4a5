import RedisCluster

/// Every event of the model except serverCron, for which each process has an alarm. Sixteen bytes, no references: the
/// future event list copies it freely.
///
/// An `Int16` is the index of a process. An event is ignored if its process or connection has another `generation` by
/// then, because it has been restarted or closed. A connection goes from its opener to its acceptor.
enum Event: BitwiseCopyable {
    /// A busy process is free again and has something in its inbox.
    case wake(Int16, generation: UInt32)
    /// A message reaches the kernel at the other end of a connection.
    case arrive(ConnectionID, generation: UInt32, MessageRef, toAcceptor: Bool)
    /// A connect's outcome reaches the opener.
    case connectDone(ConnectionID, generation: UInt32, succeeded: Bool)
    /// FIN or RST reaches the side that is still open.
    case closed(ConnectionID, generation: UInt32, atAcceptor: Bool)
    /// The acknowledgement that a held message waits for.
    case acknowledged(ConnectionID, generation: UInt32)
    /// A TCP timer of a bus connection that loses packets.
    case retransmit(ConnectionID, generation: UInt32)
    /// The next writes and TCP timers of a replica's stream that loses packets.
    case lossyStream(Int16, step: UInt32)
    /// The next step of a replica's synchronisation.
    case replication(Int16, generation: UInt32, step: UInt32)
    /// A server may fork, its child may end, or the pages that it has copied may exceed its memory.
    case child(Int16, step: UInt32)
    /// A step of the scenario, by index.
    case fault(Int32)
    /// Availability must be evaluated again: a partition ends, or a full disk begins or ceases to block writes.
    case cutEnds
    /// The clients of a process begin or cease to wait for longer than their timeout, because of a network fault.
    case clientsStall(Int16, fault: Int32, Bool)
    /// The link of the workers that a step of the scenario has hit goes down again.
    case flap(Int32)
    /// A process starts (again).
    case start(Int16, generation: UInt32)
    /// The dataset is loaded: the event loop begins.
    case loaded(Int16, generation: UInt32)
    /// A frozen process continues.
    case resume(Int16, generation: UInt32)
    /// A terminating process exits.
    case exit(Int16, generation: UInt32)
    /// The kernel ends a process that has run out of memory.
    case starved(Int16, generation: UInt32)
    /// A dying process's listening socket finally closes.
    case portClosed(Int16, generation: UInt32)
    /// Storage answers a process that waited for it.
    case thaw(Int16, generation: UInt32)
    /// A step in the life of a pod, a worker or a StatefulSet; see `PodWorld.Step`.
    case kubernetes(Int32, step: PodWorld.Step, count: Int32)
    /// The next command of the client that creates the cluster.
    case creation
    /// An operator's next command, by number.
    case order(Int32)
    /// A process is queried for its view of the cluster.
    case asked(Int16)
    /// An exiting master told this replica to take over.
    case handOver(Int16, generation: UInt32)
    /// The bus may fall asleep; see `BusSleep`.
    case restCheck
    /// A server will soon suspect a peer that is away, so a sleeping bus wakes.
    case timeoutNears
    /// A bus that has slept through the warm-up wakes.
    case warmUpEnds
    /// A call from outside the simulation arrives; see `RemoteControl`.
    case remoteCall
}
