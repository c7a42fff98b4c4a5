import DiscreteEvent
import RedisCluster

/// redis-server's event loop: aeProcessEvents, serverCron and beforeSleep on one thread.
///
/// An iteration reads what is ready, runs the timer if it is due, and runs clusterBeforeSleep. Bytes queued in an
/// iteration are sent in the next, after any save of nodes.conf. A save blocks everything.
///
/// A tick is one run of serverCron, and a quiet tick is one with nothing to do; see `passQuietTicks`. The `time` of an
/// iteration advances with the work that it does, and so may be ahead of `events.now`.
extension ClusterSimulation {
    /// A time beyond every horizon. Adding durations to it does not overflow.
    static let never = Int64.max / 4

    /// A message or the end of a stream reaches a kernel. The process reads it in its next loop iteration.
    @inline(__always)
    func arrive(_ item: InboxItem) {
        guard network.isCurrentConnection(item.connection, item.generation) else {
            if item.hasMessage { bus.release(item.message) }
            return
        }
        let p = network.receiver(of: item)
        guard network.isOpen(for: item) else {
            arriveAtClosedSocket(item, p)
            return
        }
        if item.hasMessage, !item.toAcceptor { network.replyArrived(item.connection, &events, &bus) }
        let time = events.now
        let process = processes + p
        endIsolation(of: p)
        passQuietTicks(p, until: time)
        let isIdle = process.pointee.state == .running && process.pointee.busyUntil <= time
        guard isIdle, process.pointee.inboxCount == 0 else {
            queues.inboxes.append(item, to: &process.pointee.inbox)
            process.pointee.inboxCount += 1
            // `inboxRepeats` tells `readInbox` that some socket has more than one item waiting.
            if network.connections.pool.waits(item) { process.pointee.inboxRepeats = true }
            network.connections.pool.setWaits(item, true)
            scheduleWake(p)
            return
        }
        iterate(p, reading: item, at: time)
    }

    /// An iteration that begins with a single pending packet.
    @inline(__always)
    private func iterate(_ p: Int, reading item: InboxItem, at start: Int64) {
        var time = start
        read(p, item, &time)
        finishIteration(p, time)
        processes[p].readUntil = processes[p].busyUntil
    }

    /// A busy process polls its sockets again as soon as it is free.
    func scheduleWake(_ p: Int) {
        let process = processes + p
        guard process.pointee.state == .running, !process.pointee.wakePending,
            process.pointee.busyUntil < ClusterSimulation.never
        else { return }
        process.pointee.wakePending = true
        events.schedule(
            .wake(Int16(p), generation: processes[p].generation), at: max(processes[p].busyUntil, events.now))
    }

    /// Runs an iteration for the input or the AOF write that waited while the process was busy.
    func wake(_ p: Int) {
        processes[p].wakePending = false
        // A tick may have read, or written, everything at this very instant.
        guard processes[p].state == .running,
            processes[p].inboxCount > 0 || (storage.appends && storage.isWritePostponed(p))
        else { return }
        passRefusals(p, until: events.now)
        if processes[p].busyUntil > events.now {
            scheduleWake(p)
            return
        }
        iterate(p, at: events.now)
    }

    /// Runs one loop iteration, and further ones while there is something to write.
    func iterate(_ p: Int, at start: Int64) {
        var time = start
        let hasInput = processes[p].inboxCount > 0
        if hasInput { readInbox(p, &time) }
        finishIteration(p, time)
        if hasInput { processes[p].readUntil = processes[p].busyUntil }
    }

    /// An iteration that reads no sockets. Stopping and continuing a process ends its epoll_wait with EINTR, which ae.c
    /// treats as no socket being ready, so it goes on to the timers (aeApiPoll, signal(7)).
    func iterateInterrupted(_ p: Int, at start: Int64) { finishIteration(p, start) }

    /// Ends an iteration of the event loop, after all ready input has been read.
    private func finishIteration(_ p: Int, _ start: Int64) {
        let process = processes + p
        var time = start
        guard process.pointee.state == .running else { return }
        let isTickDue = time >= process.pointee.timerDue
        if isTickDue { serverCron(p, &time) }
        guard process.pointee.state == .running else { return }
        // Up to 7.0 epoll's timeout is computed before beforeSleep runs: a save in there postpones the tick by its
        // length.
        var timeoutComputedAt: Int64
        while true {
            timeoutComputedAt = time
            // `todo` has the flags for clusterBeforeSleep. Reading `rawValue` avoids a copy of the whole node.
            if nodes[p].todo.rawValue != 0, !isLoadingRDB(p) { perform(.beforeSleep, p, &time) }
            if storage.appends, !storage.hasSyncedThisSecond(p, at: time) { flushAppendOnly(p, &time) }
            if queues.outgoing.isEmpty { break }
            flush(p, &time)
        }
        process.pointee.busyUntil = time
        if watch.isOn { observe(p, at: time) }
        let plannedTick = process.pointee.tickAt
        setTick(process, computedAt: timeoutComputedAt, time)
        if process.pointee.inboxCount > 0 { scheduleWake(p) }
        if isTickDue || process.pointee.tickAt < plannedTick || !isAlarmValid(p) { ensureTick(p) }
    }

    /// Sets the time of the next tick, for an epoll_wait that begins at `time`.
    ///
    /// - Parameter beforeSleepStart: when beforeSleep began. Versions up to 7.0 compute epoll's timeout at that time.
    @inline(__always)
    func setTick(_ process: UnsafeMutablePointer<RedisProcess>, computedAt beforeSleepStart: Int64, _ time: Int64) {
        let due = process.pointee.timerDue
        let p = process - processes
        let timeoutComputedAt = nodes[p].rules.computesTimeoutLast ? time : beforeSleepStart
        if due <= timeoutComputedAt {
            process.pointee.tickAt = time
        } else {
            let epollTimeout = roundedUp(due - timeoutComputedAt)
            process.pointee.tickAt = epollTimeout + time + process.pointee.wakeUp
        }
    }

    /// epoll_wait takes whole milliseconds, rounded up.
    @inline(__always)
    func roundedUp(_ duration: Int64) -> Int64 { (duration + 999_999) / 1_000_000 * 1_000_000 }

    /// Reads socket by socket in epoll's order, which is the order in which they became ready. The exception is the
    /// socket read in the previous round, during whose save the new data arrived: it stays first until a round finds
    /// nothing to read.
    ///
    /// So a busy server may first learn that a peer is now a master, and then read that peer's older message on its
    /// other link. It then treats the peer as a replica until the next ping, about a second later. Real servers do the
    /// same, more often when they wait for a CPU, which makes their ticks coincide.
    private func readInbox(_ p: Int, _ time: inout Int64) {
        let lastSocket = processes[p].lastRead
        let followsReadDirectly = processes[p].readUntil == time
        if processes[p].inboxCount > 1, followsReadDirectly,
            processes[p].inboxRepeats || network.connections.pool.waits(lastSocket)
        {
            readSocket(p, lastSocket, among: processes[p].inboxCount, &time)
        }
        while let next = queues.inboxes.first(of: processes[p].inbox) {
            // In a large cluster hundreds of items wait, each from a different socket: scan for more only if a socket
            // repeats.
            let itemsToScan = processes[p].inboxRepeats ? processes[p].inboxCount : 1
            readSocket(p, next.connection, among: itemsToScan, &time)
        }
        processes[p].inboxRepeats = false
    }

    /// Reads a socket until it is empty (clusterReadHandler). It scans the first `waiting` items of the inbox, and
    /// moves those of other sockets to the back.
    private func readSocket(_ p: Int, _ connection: ConnectionID, among waiting: Int32, _ time: inout Int64) {
        for _ in 0..<waiting {
            guard let item = queues.inboxes.popFirst(&processes[p].inbox) else { return }
            guard item.connection == connection else {
                queues.inboxes.append(item, to: &processes[p].inbox)
                continue
            }
            processes[p].inboxCount -= 1
            network.connections.pool.setWaits(item, false)
            if servers.exceedsCache { prefetchNextMessage(to: p) }
            // Unread data is lost if the server itself has closed the socket.
            if network.isCurrentConnection(connection, item.generation), network.isOpen(for: item) {
                read(p, item, &time)
            } else if item.hasMessage {
                bus.release(item.message)
            }
        }
    }

    /// Discards the unread data in its sockets.
    func dropInbox(of p: Int) {
        while let item = queues.inboxes.popFirst(&processes[p].inbox) {
            network.connections.pool.setWaits(item, false)
            if item.hasMessage { bus.release(item.message) }
        }
        processes[p].inboxCount = 0
        processes[p].inboxRepeats = false
    }

    @inline(__always)
    private func read(_ p: Int, _ item: InboxItem, _ time: inout Int64) {
        guard item.hasMessage else {
            // A closed socket is removed from epoll's lists.
            processes[p].lastRead = -1
            endOfStream(p, item)
            return
        }
        time += costs.packet.sample(&rng[p].loop)
        processes[p].lastRead = item.connection
        let (link, from, local) = network.view(of: item)
        if underLoad { nodes[p].replication.offset = offset(of: p, at: time) }
        nodes[p].receive(
            item.message, link, from: from, local: local, at: wall(time), rng: &rng[p].node, bus: &bus,
            effects: &queues.effects)
        if !queues.effects.isEmpty {
            // Most packets are pings, which have one effect.
            if queues.effects.count == 1, case .reply(let message, let connection) = queues.effects[0] {
                queues.effects.removeAll()
                queue(message, connection, toAcceptor: false)
            } else {
                performEffects(p, &time)
            }
        }
        bus.release(item.message)
    }

    /// serverCron, in order: shutdown, the postponed AOF write, replicationCron once a second and clusterCron ten times
    /// a second, as `cronPeriods` schedules them.
    @inline(__always)
    private func serverCron(_ p: Int, _ time: inout Int64) {
        if processes[p].shutdownRequested, shutdownStep(p, &time) { return }
        if storage.appends, storage.isWritePostponed(p) { flushAppendOnly(p, &time) }
        if processes[p].untilReplicationCron == 0 {
            processes[p].untilReplicationCron = cronPeriods.replication
            replicationCron(p, at: time)
            processes[p].secondsRun += 1
        }
        processes[p].untilReplicationCron -= 1
        // While the cluster is idle or the server is isolated, gossip is not simulated; see `BusSleep`.
        if skipsGossip(of: p) { return skipToReplicationCron(p, at: time) }
        // Whether a tick is quiet is decided at its start, as in `catchUpTicks`.
        let isClusterTick = advanceClusterCronCounter(p)
        let isQuiet = isClusterTick && nodes[p].passQuietTick(at: wall(time))
        let tick = servers.ticks.next(p).pointee
        servers.ticks.pass(p, 1)
        time += tick.cost
        if isQuiet { connectWhereMissing(p, &time) } else if isClusterTick { clusterCron(p, &time) }
        processes[p].timerDue = time + cronPeriods.period
        processes[p].wakeUp = tick.wakeUp
    }

    /// Whether this tick runs clusterCron. Advances the counter.
    @inline(__always)
    private func advanceClusterCronCounter(_ p: Int) -> Bool {
        if cronPeriods.cluster == 1 { return true }
        let isDue = processes[p].untilClusterCron == 0
        processes[p].untilClusterCron = isDue ? cronPeriods.cluster - 1 : processes[p].untilClusterCron - 1
        return isDue
    }

    @inline(__always)
    private func clusterCron(_ p: Int, _ time: inout Int64) {
        if underLoad { nodes[p].replication.offset = offset(of: p, at: time) }
        nodes[p].cron(wall(time), &rng[p].node, &bus, &queues.effects)
        if !queues.effects.isEmpty { performEffects(p, &time) }
    }

    // MARK: Node inputs and effects

    /// Delivers an input other than a packet or a tick in the server's next loop iteration.
    func act(_ input: Input, _ p: Int) {
        noteChange(at: p)
        guard var time = nextTurn(p) else { return }
        perform(input, p, &time)
        finishSideIteration(p, time)
    }

    /// Catches up on the server's quiet ticks, and returns when it is free to do something else; nil if never.
    func nextTurn(_ p: Int) -> Int64? {
        passQuietTicks(p, until: events.now)
        let time = max(events.now, processes[p].busyUntil)
        return time < ClusterSimulation.never ? time : nil
    }

    /// Ends an iteration that an event other than a packet or a tick began.
    func finishSideIteration(_ p: Int, _ start: Int64) {
        var time = start
        var timeoutComputedAt: Int64
        repeat {
            flush(p, &time)
            timeoutComputedAt = time
            if underLoad || nodes[p].todo.rawValue != 0 { perform(.beforeSleep, p, &time) }
        } while !queues.outgoing.isEmpty
        processes[p].busyUntil = max(processes[p].busyUntil, time)
        if watch.isOn { observe(p, at: time) }
        guard processes[p].state == .running else { return }
        setTick(processes + p, computedAt: timeoutComputedAt, time)
        ensureTick(p)
    }

    /// Lets the node handle one input, and performs its effects in order. Blocking effects advance `time`.
    func perform(_ input: Input, _ p: Int, _ time: inout Int64) {
        if underLoad { nodes[p].replication.offset = offset(of: p, at: time) }
        deliver(input, p, at: time)
        if !queues.effects.isEmpty { performEffects(p, &time) }
    }

    /// Lets the node handle one input; the caller executes the effects.
    func deliver(_ input: Input, _ p: Int, at time: Int64) {
        nodes[p].handle(input, at: wall(time), rng: &rng[p].node, bus: &bus, effects: &queues.effects)
    }

    private func performEffects(_ p: Int, _ time: inout Int64) {
        var position = 0
        var mayBeginServing = false
        // The count is read each time, because `beginConnect` may deliver an input that appends effects.
        while position < queues.effects.count {
            let effect = queues.effects[position]
            position += 1
            switch effect {
            case .send(let message, let peer): queue(message, network.connections.outbound(p, peer), toAcceptor: true)
            case .reply(let message, let connection): queue(message, connection, toAcceptor: false)
            case .connect(let peer): beginConnect(p, peer, &time)
            case .disconnect(let peer): network.disconnect(p, peer, at: time, &events, &bus)
            case .identify(let connection, let peer): network.identify(connection, as: peer)
            case .closeAccepted(let connection):
                network.closeAccepted(connection, by: p, at: time, &events)
            case .save(let fsync): time = save(p, fsync: fsync, at: time + timeToDescribeTable(of: p))
            case .follow: follow(p, at: time)
            case .forgetOffset: forgetOffset(p, at: time)
            case .stopFollowing: stopFollowing(p, at: time)
            case .pauseWrites(let until):
                // Convert the node's wall-clock ms to simulated ns.
                pauseWrites(p, until: until * 1_000_000 - clock.offset, at: time)
            case .resumeWrites:
                processes[p].writesPausedUntil = 0
                servingChanged(at: time)
            case .observed(let observation):
                if !observation.kind.isReport { noteChangeOfView(observation, by: p) }
                mayBeginServing = mayBeginServing || observation.kind.mayBeginService
                observe(observation, by: p, at: time)
            }
        }
        queues.effects.removeAll()
        // A new master saves its role before it answers clients. A longer wait ends with a `thaw` event.
        if mayBeginServing, processes[p].stalledUntil <= events.now { servingChanged(at: time) }
    }

    /// Queues a message for the next `flush`. It is dropped if there is no connection (a negative ID).
    @inline(__always)
    private func queue(_ message: MessageRef, _ connection: ConnectionID, toAcceptor: Bool) {
        guard connection >= 0 else {
            bus.release(message)
            return
        }
        queues.outgoing.append(
            Outgoing(
                connection: connection, generation: network.connections.generation(of: connection), message: message,
                toAcceptor: toAcceptor))
    }

    /// Sends the queued messages at `time`. If storage blocks the process for long, they are kept until it resumes.
    @inline(__always)
    func flush(_ p: Int, _ time: inout Int64) {
        if time - events.now > ClusterSimulation.longWait {
            deferSends(p, until: time)
        } else if queues.outgoing.count > Self.calibratedPeers {
            broadcast(from: p, &time)
        } else {
            for position in queues.outgoing.indices {
                network.transmit(queues.outgoing[position], from: p, at: time, &events, &bus)
            }
        }
        queues.outgoing.removeAll()
    }
}
