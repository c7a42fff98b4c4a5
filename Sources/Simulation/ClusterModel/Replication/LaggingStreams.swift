import SystemModel

/// The stream of a replica that a scenario keeps behind its master. Times are ns.
struct LaggingStream {
    fileprivate let replica: Int
    fileprivate let source: Int
    fileprivate let lag: Int64
    fileprivate let end: Int64
    /// The source's offset at each change of its growth, in the order of time. Never empty.
    fileprivate var samples: [(time: Int64, offset: Int64)]

    /// The source's offset at an earlier time; nil from the last sample on.
    fileprivate func offset(at time: Int64) -> Int64? {
        guard let index = samples.firstIndex(where: { $0.time > time }) else { return nil }
        guard index > 0 else { return samples[0].offset }
        let (before, after) = (samples[index - 1], samples[index])
        let fraction = Double(time - before.time) / Double(after.time - before.time)
        return before.offset + Int64(fraction * Double(after.offset - before.offset))
    }
}

/// Replicas that apply each write a fixed time after their master. The writes wait in the master's output buffer.
///
/// Such a replica still receives data and sends REPLCONF ACK every second. Redis measures only the time since those, so
/// the replica counts for min-replicas-to-write (refreshGoodSlavesCount), and may be elected
/// (clusterHandleSlaveFailover).
extension ClusterSimulation {
    /// The lag is there at once: each master gets the writes that its replicas would lack by now.
    func beginLag(_ lag: Int64, of targets: [Int], for duration: Int64?) {
        let end: Int64 = duration.map { now + $0 } ?? ClusterSimulation.never
        for r in targets where source(of: r) != nil { updateOffset(r, at: now) }
        laggingStreams.removeAll { targets.contains($0.replica) }
        for master in 0..<count {
            let replicas: [Int] = targets.filter { follows($0, master) }
            guard let applied = replicas.map({ links[$0].offset }).max() else { continue }
            let bytes = Int64(min(Double(lag) * streamRate(of: master), 1e18))
            advanceOffset(master, by: max(0, applied + bytes - offset(of: master, at: now)), at: now)
            let produced: Int64 = links[master].offset
            for r in replicas {
                note(r, "is behind its master")
                noteLag(lag)
                let samples: [(time: Int64, offset: Int64)] = [(now - lag, produced - bytes), (now, produced)]
                laggingStreams.append(LaggingStream(replica: r, source: master, lag: lag, end: end, samples: samples))
                guard Double(bytes) > load(of: r).unreadLimit else { continue }
                note(r, "is disconnected: the writes that it lacks exceed client-output-buffer-limit")
                // The replica keeps its old offset only if its stream still lags when it ends.
                endStream(to: r, at: now)
                laggingStreams.removeLast()
            }
        }
    }

    /// The highest offset that the replica's lag allows; `.max` if it has none.
    func lagLimit(of r: Int, at time: Int64) -> Int64 {
        let source = Int(links[r].source)
        guard let stream = laggingStreams.first(where: { $0.replica == r && $0.source == source && time < $0.end })
        else { return .max }
        // A master that hangs sends nothing from its buffer.
        let isSending: Bool = processes[source].state == .running && processes[source].stalledUntil <= time
        let writtenAt: Int64 = (isSending ? time : min(time, links[source].offsetTime)) - stream.lag
        return stream.offset(at: writtenAt) ?? offset(of: source, at: writtenAt)
    }

    /// Keeps a source's stored offset until its lagging replicas have passed it.
    func sampleOffset(of source: Int, at time: Int64) {
        for index in laggingStreams.indices where laggingStreams[index].source == source {
            var stream: LaggingStream = laggingStreams[index]
            guard let last = stream.samples.last, last.time <= time, time < stream.end else { continue }
            let passed: Int = stream.samples.count { $0.time <= time - stream.lag }
            stream.samples.removeFirst(max(0, passed - 1))
            stream.samples.append((time, links[source].offset))
            laggingStreams[index] = stream
        }
    }
}
