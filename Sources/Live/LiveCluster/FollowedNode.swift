import Recording
import RedisCluster

/// The state of one server, from its own replies.
struct FollowedNode {
    /// The address at which the server responds, or last responded.
    var addressID: ClusterFollower.AddressID?
    /// The last recorded view.
    var view: ClusterView?
    /// The last reply, which has newer ping and pong times.
    var reply: [UInt8] = []
    /// The send and reply times of the last CLUSTER NODES that the server answered.
    var lastPoll: ObservedInterval?
    /// Why and since when (at the latest) it has been silent; nil if it answers.
    var silence: (kind: ObservedSilence.Kind, isRefusal: Bool, before: Int64)?
    /// When the last unanswered query was sent.
    var lastFailure: Int64 = 0
    /// The last recorded description of the server.
    var server: ObservedServer?
    /// The last recorded status fields.
    private(set) var status: [String: String] = [:]
    private var statusAnswered: [StatusSource: Int64] = [:]
    private var volatileRecordedAt: [StatusSource: Int64] = [:]

    var silenceKind: ObservedSilence.Kind? { silence?.kind }

    /// The interval between the previous reply from that source and this one, which is then remembered.
    mutating func interval(of source: StatusSource, _ sent: Int64, _ received: Int64) -> ObservedInterval {
        let after = statusAnswered[source] ?? sent
        statusAnswered[source] = sent
        return ObservedInterval(after: min(after, received), before: received)
    }

    /// The fields that differ from the recorded ones; nil if none is worth recording.
    mutating func changed(
        _ fields: [ObservedServer.Setting], from source: StatusSource, _ interval: ObservedInterval, _ id: NodeName
    ) -> ObservedStatus? {
        let changed = fields.filter { status[$0.name] != $0.value }
        let isVolatile = changed.allSatisfy { StatusFields.volatileFields.contains($0.name) }
        let isDue = interval.before - volatileRecordedAt[source, default: .min / 2] >= StatusFields.volatileInterval
        guard !changed.isEmpty, !isVolatile || isDue else { return nil }
        volatileRecordedAt[source] = interval.before
        for field in changed { status[field.name] = field.value }
        return ObservedStatus(interval: interval, observer: id, fields: changed)
    }
}
