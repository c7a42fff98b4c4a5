import Alternatives
import ModelFile
import Survival
import SystemModel
import Wording

/// Chooses the victims of a chain in which `shard=same` or `shard=other` relates an event to the one before it.
///
/// Such events hit named servers, by the roles at the start. Only a master of the same shard is found during the run,
/// because a failover may have replaced it.
struct ChainVictims {
    enum Victim: Equatable {
        case server(Int)
        /// The current master of the shard whose master the previous event hit.
        case successor
    }

    /// By the event's index in the chain.
    private(set) var victims: [Int: Victim] = [:]
    /// Clauses that name the victims, or say that they are random.
    private(set) var assumptions: [AssumedClause] = []

    private let question: WhatIfQuestion
    private let model: SystemModel
    /// The first master of each chosen victim's shard, by the event's index.
    private var shards: [Int: Int] = [:]

    /// - Parameter hitsOneServer: for each event, whether it hits a single server that can be chosen.
    init(_ chain: [AskedEvent], hitsOneServer: [Bool], of question: WhatIfQuestion, in model: SystemModel)
        throws(QuestionError)
    {
        self.question = question
        self.model = model
        for (index, event) in chain.enumerated() {
            // A fork matters only to the server that makes it, so the next event hits that one by default.
            let followsFork: Bool =
                index > 0 && AskedEvent.forks.contains(chain[index - 1].name) && hitsOneServer[index - 1]
                && hitsOneServer[index] && event["pod"] == nil && event.derived?.hitsReplicas != true
            let same = AskedEvent.Parameter(position: event.position, name: "shard", value: "same")
            guard let relation = event["shard"] ?? (followsFork ? same : nil) else { continue }
            guard index > 0, hitsOneServer[index - 1], hitsOneServer[index], event["pod"] == nil else {
                throw question.error(
                    at: relation.position, "it relates two events in a row that each hit one server, in place of pod")
            }
            if victims[index - 1] == nil { try chooseFirst(chain[index - 1], at: index - 1) }
            try choose(event, at: index, by: relation, after: chain[index - 1])
        }
        let random: [Int] = chain.indices.filter { hitsOneServer[$0] && victims[$0] == nil && chain[$0]["pod"] == nil }
        guard let last = random.last, chain[..<last].contains(where: { $0.name != AskedEvent.replicationLag }) else {
            return
        }
        let advice: String = hitsOneServer[last - 1] ? "shard=same or shard=other" : "pod=NAME"
        assumptions.append(
            AssumedClause(
                "victims are random, so a shard may be hit twice (\(advice) decides)"))
    }

    private var shape: ClusterShape { model.shape }

    private mutating func chooseFirst(_ event: AskedEvent, at index: Int) throws(QuestionError) {
        let servers: Range<Int> = event.derived?.hitsReplicas == true ? shape.masters..<shape.nodes : 0..<shape.masters
        var server: Int? = servers.first { shape.hasReplicas(shape.master(of: $0) ?? $0) } ?? servers.first
        if let pod = event["pod"] { server = (0..<shape.nodes).first { model.name(ofProcess: $0) == pod.value } }
        guard let server else {
            throw question.error(
                at: event["pod"]?.position ?? event.position, "there is no such pod",
                use: ["pod=\(model.name(ofProcess: 0))"])
        }
        record(server, for: event, at: index)
    }

    private mutating func choose(
        _ event: AskedEvent, at index: Int, by relation: AskedEvent.Parameter, after previous: AskedEvent
    ) throws(QuestionError) {
        let isSame: Bool = relation.value == "same"
        let hitsReplica: Bool = event.derived?.hitsReplicas == true
        let previousShard: Int = shards[index - 1] ?? 0
        let followsMaster: Bool = victims[index - 1] == .successor || victims[index - 1] == .server(previousShard)
        if isSame, !hitsReplica, followsMaster {
            victims[index] = .successor
            shards[index] = previousShard
            assumptions.append(
                AssumedClause("then \(event.name) hits that shard's master, if it has one at the time", isRoutine: true)
            )
            return
        }
        let masters: [Int] = isSame ? [previousShard] : (0..<shape.masters).filter { !shards.values.contains($0) }
        let candidates: [Int] = hitsReplica ? masters.flatMap(shape.replicas(of:)) : masters
        guard let server = candidates.first(where: { !victims.values.contains(.server($0)) }) else {
            let missing: String =
                isSame ? "the shard of \(previous.name) has no other replica" : "no other shard is left"
            throw question.error(at: relation.position, missing)
        }
        record(server, for: event, at: index)
    }

    private mutating func record(_ server: Int, for event: AskedEvent, at index: Int) {
        let master: Int? = shape.master(of: server)
        victims[index] = .server(server)
        shards[index] = master ?? server
        let role: String = master.map { " (at first a replica of \(model.name(ofProcess: $0)))" } ?? ""
        assumptions.append(
            AssumedClause(
                "\(event["shard"] == nil ? "" : "then ")\(event.name) hits \(model.name(ofProcess: server))\(role)",
                isRoutine: true))
    }
}

extension ChainReader {
    /// The servers that the event hits; nil if the scenario's own target applies.
    func target(of event: AskedEvent, count: Int, extras: [String]) throws(QuestionError) -> Target? {
        let shape = loaded.model.shape
        if extras.contains("pod"), let pod = event["pod"] {
            guard let server = state.servers.firstIndex(where: { $0.id == pod.value }) else {
                throw question.error(at: pod.position, "there is no such pod", use: ["pod=\(state.servers[0].id)"])
            }
            if count > 1 { throw question.error(at: pod.position, "give either a pod or a count") }
            if event["node"] != nil { throw question.error(at: pod.position, "give either a pod or a node") }
            if let derived = event.derived, derived.hitsReplicas, server < shape.masters {
                throw question.error(at: event.position, "\(pod.value) is a master", use: [derived.scenario])
            }
            return .process(server)
        }
        let hitsReplicas = event.derived?.hitsReplicas == true
        let available = hitsReplicas ? shape.nodes - shape.masters : shape.masters
        if count > available, let parameter = event["count"] {
            throw question.error(at: parameter.position, "there are only \(available)", use: ["count=\(available)"])
        }
        if hitsReplicas { return .replicas(count: count) }
        return count > 1 ? .masters(count: count) : nil
    }
}
