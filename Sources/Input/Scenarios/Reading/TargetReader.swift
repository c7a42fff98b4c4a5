import InputFields
import SavedText
import SystemModel

/// Reads the target of a step.
///
/// In a step's own mapping, the target is one of the keys `pod`, `process`, `node`, `role` (with `count`), `shard`,
/// `replicasOf`, `sameAs`, `successorOf`, `target`, `zone`, `rack`, `topology`. A standalone target may also be a
/// string (`one`, `all`, `master`, `replica`, `shard`, `pod/NAME`, `node/NAME`, `zone/NAME`, `rack/NAME`, `process/N`,
/// or such a name or number alone) or a list of targets.
struct TargetReader {
    private static let keys =
        ["pod", "process", "node", "role", "shard", "replicasOf", "sameAs", "successorOf", "target"] + DomainReader.keys
    private static let example = "write role: master, pod: NAME, process: 0 or node: NAME"

    private enum Role: String, CaseIterable { case master, replica }

    let shape: ClusterShape
    let names: SystemNames
    let earlier: EarlierSteps
    let log: DiagnosticLog

    /// The target among the keys of a step; nil, with an error logged, if there is none.
    func read(_ fields: Fields) -> Target? {
        let targetKeys = fields.keys.filter { Self.keys.contains($0) }
        guard let entry = fields.firstKey(among: Self.keys) else {
            log.error(
                at: fields.node.location, "\(fields.noun) without a target", "it needs at least one target",
                instead: Self.example)
            return nil
        }
        guard targetKeys.count == 1 else {
            log.error(
                at: fields.node.location, "\(fields.noun) with \(targetKeys.joined(separator: " and "))",
                "a step has one target",
                instead: "keep one, or write target: [...] with several")
            return nil
        }
        let node = entry.value
        switch entry.key {
        case "pod": return names.checkPod(node, log).map { .pod($0) }
        case "process": return names.process(node, log).map { .process($0) }
        case "node" where names.isNodeOfMaster(node):
            return stepOnNodeOfMaster.map { .sameAs(step: $0) } ?? Self.nodeOfMaster
        case "node": return names.checkNode(node, log).map { .node($0) }
        case "role": return role(node, count: fields.take("count"))
        case "shard": return shard(node)
        case "replicasOf": return replicasOf(node)
        case "sameAs": return step(called: node, "sameAs").map { .sameAs(step: $0) }
        case "successorOf": return successorOf(node)
        case "target": return standalone(node)
        default: return domainReader.read(entry.key, node)
        }
    }

    private var domainReader: DomainReader { DomainReader(names: names, log: log) }

    /// The meaning of `node: with-master`: the worker that runs one of the masters.
    private static let nodeOfMaster = Target.workerOf(.masters(count: 1))

    /// The first step that targets `node: with-master`. Later steps refer to the same worker.
    private var stepOnNodeOfMaster: Int? {
        earlier.actions.firstIndex { action in
            action?.targets.contains { if case .workerOf = $0 { true } else { false } } ?? false
        }
    }

    /// Like `workers`, and also accepts `node: with-master`.
    func failingWorkers(_ fields: Fields) -> Target? {
        guard fields.take("node").map(names.isNodeOfMaster) == true,
            !fields.keys.contains(where: DomainReader.keys.contains)
        else { return workers(fields) }
        return stepOnNodeOfMaster.map { .workerOf(.sameAs(step: $0)) } ?? Self.nodeOfMaster
    }

    /// The workers or hosts that a step's keys select; nil, with an error logged, if there are none.
    func workers(_ fields: Fields) -> Target? {
        let targetKeys = fields.keys.filter { $0 == "node" || DomainReader.keys.contains($0) }
        guard targetKeys.count < 2 else {
            log.error(
                at: fields.node.location, "\(fields.noun) with \(targetKeys.joined(separator: " and "))",
                "a step has one target", instead: "keep one, or write a step for each, with the same at:")
            return nil
        }
        if let domain = fields.firstKey(among: DomainReader.keys) {
            let share = fields.take("share")
            guard let target = domainReader.read(domain.key, domain.value) else { return nil }
            guard let share else { return target }
            return domainReader.part(of: target, share)
        }
        if fields.take("node")?.text == "all", !names.nodes.contains("all") {
            return .union(names.nodes.map { .node($0) })
        }
        return fields.require(
            "node", "this step needs the name of a worker or host", instead: "add node: \(names.nodes.first ?? "NAME")"
        ).flatMap { names.checkNode($0, log) }.map { .node($0) }
    }

    /// A standalone target: a string, a mapping with one of the keys, or a list of these.
    func standalone(_ node: YAMLNode) -> Target? {
        if let elements = node.elements {
            let targets = elements.compactMap { standalone($0) }
            if targets.isEmpty {
                log.error(
                    at: node.location, "an empty list of targets", "it needs at least one target", instead: Self.example
                )
                return nil
            }
            return targets.count == elements.count ? .union(targets) : nil
        }
        guard let text = node.text else {
            guard let fields = Fields(node, "a target", log) else { return nil }
            let target = read(fields)
            fields.finish()
            return target
        }
        return targetFromText(text, node)
    }

    private func targetFromText(_ text: String, _ node: YAMLNode) -> Target? {
        switch text {
        case "all": return .all
        case "one", "master": return masters(1, node)
        case "replica": return replicas(1, node)
        case "shard": return .shard
        default: break
        }
        if let slash = text.firstIndex(of: "/") {
            let name = YAMLNode(
                content: .scalar(String(text[text.index(after: slash)...]), .plain), location: node.location)
            switch text[..<slash] {
            case "pod": return names.checkPod(name, log).map { .pod($0) }
            case "node": return names.checkNode(name, log).map { .node($0) }
            case "process": return names.process(name, log).map { .process($0) }
            case "zone", "rack": return domainReader.read(String(text[..<slash]), name)
            default: break
            }
        }
        if names.pods.contains(text) { return .pod(text) }
        if names.nodes.contains(text) { return .node(text) }
        if let server = names.servers.firstIndex(of: text) { return .process(server) }
        if Int(text) != nil { return names.process(node, log).map { .process($0) } }
        log.error(
            at: node.location, "\(node.displayName) as a target", "it names nothing in the model",
            instead: "write one, all, master, replica, shard, pod/NAME, node/NAME, zone/NAME or process/N")
        return nil
    }

    private func role(_ node: YAMLNode, count: YAMLNode?) -> Target? {
        guard let role = Scalars.choice(node, "role", Role.self, log) else { return nil }
        var serverCount = 1
        if let count {
            guard let given = Scalars.count(count, "count", in: 1...20_000, log) else { return nil }
            serverCount = given
        }
        return role == .master ? masters(serverCount, count ?? node) : replicas(serverCount, count ?? node)
    }

    private func masters(_ count: Int, _ node: YAMLNode) -> Target? {
        guard count <= shape.masters else {
            log.error(
                at: node.location, "\(count) masters", "the cluster has \(shape.masters)",
                instead: "write \(shape.masters) or less")
            return nil
        }
        return .masters(count: count)
    }

    private func replicas(_ count: Int, _ node: YAMLNode) -> Target? {
        let replicaCount = shape.nodes - shape.masters
        guard count <= replicaCount else {
            log.error(
                at: node.location, "\(count) replicas",
                "the cluster has \(replicaCount == 0 ? "none" : "\(replicaCount)")",
                instead: replicaCount == 0
                    ? "set cluster.replicas-per-master, or target a master" : "write \(replicaCount) or less")
            return nil
        }
        return .replicas(count: count)
    }

    private func replicasOf(_ node: YAMLNode) -> Target? {
        guard shape.isReplicated else {
            log.error(
                at: node.location, "replicasOf in a cluster without replicas", "the step would affect no server",
                instead: "set cluster.replicas-per-master, or target a master")
            return nil
        }
        guard let target = standalone(node) else { return nil }
        guard !selectsReplicas(target, isFirst: earlier.isEmpty) else {
            log.error(
                at: node.location, "replicasOf a replica",
                "a replica has no replicas, so the step would affect no server",
                instead: "name a master")
            return nil
        }
        return .replicasOf(target)
    }

    /// Whether the target selects replicas, by role or, in the first step, by number.
    /// Masters are numbered first, but after the first step a failover may have changed the roles.
    func selectsReplicas(_ target: Target, isFirst: Bool) -> Bool {
        switch target {
        case .replicas: true
        case .process(let index): isFirst && index >= shape.masters
        case .pod(let name): isFirst && (names.pods.firstIndex(of: name) ?? 0) >= shape.masters
        default: false
        }
    }

    private func shard(_ node: YAMLNode) -> Target? {
        if node.text == "any" { return .shard }
        log.error(
            at: node.location, "\(node.displayName) as shard", "the shard is always chosen at random",
            instead: "write shard: any, or name a process and replicasOf it")
        return nil
    }

    /// Only a master has a successor, and only if it has a replica.
    private func successorOf(_ node: YAMLNode) -> Target? {
        guard shape.isReplicated else {
            log.error(
                at: node.location, "successorOf in a cluster without replicas", "no replica could take over the slots",
                instead: "set cluster.replicas-per-master, or write sameAs")
            return nil
        }
        guard let step = step(called: node, "successorOf") else { return nil }
        // That step's error is already reported.
        guard let action = earlier.actions[step] else { return nil }
        let victims = action.victims
        var selectsReplicas = victims.map { self.selectsReplicas($0, isFirst: step == 0) } ?? false
        if case .replicasOf = victims { selectsReplicas = true }
        guard victims == nil || selectsReplicas else { return .successorOf(step: step) }
        log.error(
            at: node.location, "successorOf a step that targets \(victims == nil ? "no server" : "replicas")",
            "only masters have slots to take over", instead: "name a step that targets a master")
        return nil
    }

    /// The index of the earlier step with this label; nil, with an error logged, if there is none.
    private func step(called node: YAMLNode, _ key: String) -> Int? {
        guard let label = Scalars.text(node, key, log) else { return nil }
        if let step = earlier.labels.firstIndex(of: label) { return step }
        log.error(
            at: node.location, "no earlier step is called \(YAMLNode.shortened(label))",
            "\(key) refers to a step's \"as\"",
            instead: "write as: \(YAMLNode.shortened(label)) in the earlier step that targets these servers")
        return nil
    }
}
