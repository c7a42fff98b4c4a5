import InputFields
import RedisCluster
import SavedText
import SystemModel

/// Reads the scenario steps that are administrative commands: CLUSTER REPLICATE, FORGET, RESET and MEET, and slot
/// migrations. Each method returns nil, with an error logged, if its step is invalid.
struct AdminCommandReader {
    /// Resolves a target to its servers, if they are known before the run.
    let extent: TargetExtent
    let targets: TargetReader
    let log: DiagnosticLog

    private var isFirstStep: Bool { targets.earlier.isEmpty }

    /// `replicate: {process: 5, of: process/0}`
    func replicate(_ fields: Fields) -> Action? {
        let masterField = fields.require("of", "replicate needs the new master", instead: "add of: \(example)")
        guard let target = targets.read(fields), let masterField, let newMaster = singleServer(masterField, "of") else {
            return nil
        }
        guard !selectsMasters(target) else {
            log.error(
                at: fields.node.location, "replicate sent to a master", "a master refuses this while it has slots",
                instead: "write role: replica, or move its slots away first with moveSlots")
            return nil
        }
        guard requireMaster(newMaster, masterField, "only a master can have replicas"),
            requireDistinct(target, newMaster, masterField)
        else {
            return nil
        }
        return .replicate(target, of: newMaster)
    }

    /// `forget: {process: 5}`, sent to all other servers unless `by` is given.
    func forget(_ fields: Fields) -> Action? {
        let byField = fields.take("by")
        guard let target = targets.read(fields) else { return nil }
        guard let byField else { return .forget(target, by: .all) }
        guard let recipientTarget = targets.standalone(byField) else { return nil }
        if let forgotten = extent.processes(of: target), let recipients = extent.processes(of: recipientTarget),
            recipients.isSubset(of: forgotten)
        {
            log.error(
                at: byField.location, "forget sent to the server itself", "no server can forget itself",
                instead: "write by: all, or leave it out")
            return nil
        }
        return .forget(target, by: recipientTarget)
    }

    /// `reset: {process: 5, hard: true}`
    func reset(_ fields: Fields) -> Action? {
        let isHard = fields.boolean("hard") ?? false
        guard let target = targets.read(fields) else { return nil }
        guard !selectsMasters(target) else {
            log.error(
                at: fields.node.location, "reset of a master", "a master refuses this while it has keys",
                instead: "write role: replica, or move its slots away first with moveSlots")
            return nil
        }
        return .reset(target, isHard: isHard)
    }

    /// `meet: {process: 5, with: process/0}`, with any master unless `with` is given.
    func meet(_ fields: Fields) -> Action? {
        let withField = fields.take("with")
        guard let target = targets.read(fields) else { return nil }
        guard let withField else { return .meet(target, with: .masters(count: 1)) }
        guard let member = singleServer(withField, "with"), requireDistinct(target, member, withField) else {
            return nil
        }
        return .meet(target, with: member)
    }

    /// `moveSlots: {from: process/0, to: process/1, slots: 1000, over: 20s}`
    func moveSlots(_ fields: Fields) -> Action? {
        let fromField = fields.require("from", "moveSlots needs a source master", instead: "add from: \(example)")
        let toField = fields.require("to", "moveSlots needs a destination master", instead: "add to: \(example)")
        let slots = fields.take("slots")
        let duration = fields.take("over").map { Scalars.duration($0, "over", log) } ?? 0
        let isAtomic = fields.boolean("atomic") ?? false
        if isAtomic, !extent.model.engine.version.hasAtomicMigration, let location = (fromField ?? toField)?.location {
            log.error(
                at: location, "atomic: true in moveSlots", "atomic slot migration needs Redis 8.4 or Valkey 9",
                instead: "remove atomic, or set a later engine")
            return nil
        }
        // Nil means all slots of the source.
        var slotCount: Int?
        if let slots, slots.text != "all" {
            slotCount = Scalars.count(slots, "slots", in: 1...SlotLayout.slotCount, log)
            guard slotCount != nil else { return nil }
        }
        guard let fromField, let toField, let duration, let source = targets.standalone(fromField),
            let destination = singleServer(toField, "to"),
            requireMaster(source, fromField, "only masters have slots"),
            requireMaster(destination, toField, "only masters have slots"),
            source == .all || requireDistinct(source, destination, toField)
        else { return nil }
        return .moveSlots(from: source, to: destination, count: slotCount, duration: duration, isAtomic: isAtomic)
    }

    // MARK: Targets

    private var example: String {
        targets.names.isKubernetes ? "pod/\(targets.names.pods.first ?? "NAME")" : "process/0"
    }

    /// A target that must be exactly one server.
    private func singleServer(_ node: YAMLNode, _ key: String) -> Target? {
        guard let target = targets.standalone(node) else { return nil }
        switch target {
        case .process, .pod, .masters(count: 1), .replicas(count: 1), .sameAs, .successorOf: return target
        case .masters, .replicas, .shard, .replicasOf, .node, .workerOf, .all, .union:
            log.error(
                at: node.location, "\(node.displayName) as \(key)", "one server is needed, but this may match several",
                instead: "write \(key): \(example), or \(key): master")
            return nil
        }
    }

    /// Roles change over time, so a server's number implies a role only in the first step.
    private func selectsMasters(_ target: Target) -> Bool {
        switch target {
        case .masters, .successorOf: true
        default: isFirstStep && extent.isMastersOnly(target)
        }
    }

    /// Logs an error and returns false if the target is known to be a replica.
    private func requireMaster(_ target: Target, _ node: YAMLNode, _ why: String) -> Bool {
        guard targets.selectsReplicas(target, isFirst: isFirstStep) else { return true }
        log.error(at: node.location, "\(node.displayName), which is a replica", why, instead: "name a master")
        return false
    }

    private func requireDistinct(_ target: Target, _ other: Target, _ node: YAMLNode) -> Bool {
        guard let shared = extent.overlap(target, other) else { return true }
        log.error(
            at: node.location, "\(shared) on both sides", "a server can't be both",
            instead: "name another one")
        return false
    }
}
