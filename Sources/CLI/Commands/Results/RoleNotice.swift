import Advice
import ModelFile
import SystemModel
import Wording

/// The roles and their source, shown before every answer that depends on them.
struct RoleNotice {
    private let loaded: LoadedModel
    private let name: String
    /// The model's, and then options.
    private let arguments: [String]
    private let settings: [String]

    /// - Parameters:
    ///   - name: the command's, which is asked again.
    ///   - arguments: the model's paths, and the options that reach the answer.
    init(_ name: String, _ loaded: LoadedModel, arguments: [String], settings: [String]) {
        self.name = name
        self.loaded = loaded
        self.arguments = arguments
        self.settings = settings
    }

    /// Without replicas each server is the master of its slots.
    private var areAssumed: Bool { loaded.model.evidence.roles.source == .assumed && loaded.model.shape.isReplicated }

    var entry: ResultEnvelope.Entry {
        let model = loaded.model
        var source: [ResultEnvelope.Entry] = [("source", .text(model.evidence.roles.source.rawValue))]
        if let outage = PresentOutage(loaded) { source.append(("outage", .text(outage.sentence))) }
        guard areAssumed else { return ("roles", .object(source)) }
        return (
            "roles",
            .object(
                source + [
                    ("notice", .text(notice)),
                    ("survivedOnlyIf", RoleDoubtWords(model).map { .text($0.sentence) } ?? .null),
                    ("command", .text(command)),
                ] + (model.evidence.roles.knowsReplicas ? [] : [("replicas", .text("assumed"))]))
        )
    }

    /// In one line; nil if the roles are known.
    var text: String? {
        guard areAssumed else { return nil }
        return
            ([notice] + [RoleDoubtWords(loaded.model)?.sentence].compactMap(\.self) + [
                "To use the real roles: \(command)"
            ])
            .joined(separator: " ")
    }

    /// No pod runs, and the files don't count replicas. Where pods run, the condition of survival says so.
    private var assumesReplicasOfManifests: Bool {
        !loaded.model.evidence.roles.knowsReplicas && RoleDoubt(loaded.model) == nil
    }

    private var notice: String {
        let model = loaded.model
        let names = (0..<min(model.shape.masters, 4)).map(StandardFaults(model).name(of:))
        let masters =
            model.shape.masters > names.count ? "\(names[0]) and \(model.shape.masters - 1) others" : Phrase.list(names)
        return "Roles are assumed: \(masters) "
            + "\(model.shape.masters == 1 ? "is master" : "are the masters"), as redis-cli --cluster create "
            + "assigns them."
            + (assumesReplicasOfManifests ? " Nothing says that the other pods are their replicas." : "")
    }

    /// Asks any server, and then the same question again.
    private var command: String {
        let asked = ServerShell(loaded.model).redis(0, "CLUSTER NODES")
        let paths = Array(arguments.prefix { !$0.hasPrefix("--") })
        guard !paths.contains("-") else {
            return "\(asked) > nodes.txt    # and name nodes.txt beside the model"
        }
        // Leave the replication count and the seed out of the suggested command.
        var options: [String] = []
        var rest = arguments.dropFirst(paths.count)
        while let option = rest.popFirst() {
            if ["--replications", "--seed"].contains(option) { _ = rest.popFirst() } else { options.append(option) }
        }
        return "\(asked) | \(ResultEnvelope.command(name, paths + ["-"] + options, settings))"
    }
}

/// The condition for surviving a machine's loss while the roles are assumed, in a sentence that is true for any roles.
struct RoleDoubtWords {
    let sentence: String

    /// Nil if the roles are known, or change nothing.
    init?(_ model: SystemModel) {
        guard let doubt = RoleDoubt(model), !doubt.isNone || doubt.mayLackReplicas else { return nil }
        let machines = doubt.machines
        let which = machines.count > 4 ? "any of \(machines.count) workers" : Phrase.list(machines, "or")
        let most = doubt.mostMasters == 0 ? "none" : "at most \(doubt.mostMasters)"
        let majority = "it holds \(most) of the \(doubt.masters) masters"
        let certain =
            doubt.isOneFatal ? " With so few workers, one always holds too many masters: its loss is fatal." : ""
        guard !doubt.mayLackReplicas else {
            // Without replicas any machine with a master on it is fatal.
            let first = "Losing any one machine is survived only if every master has a replica on another one"
            let largest = Phrase.list(doubt.maybeMajority, "or")
            sentence =
                (doubt.maybeMajority.isEmpty
                    ? "\(first)." : "\(first), and losing \(largest) only if \(majority), too.")
                + certain
            return
        }
        var conditions: [String] = []
        if !doubt.maybeMajority.isEmpty { conditions.append(majority) }
        if !doubt.maybeShard.isEmpty { conditions.append("no master is on it together with all its replicas") }
        sentence = "Losing \(which) is survived only if \(conditions.joined(separator: ", and ")).\(certain)"
    }

    /// Changes are tried on a cluster whose masters have replicas. Nil if that is known.
    static func adviceHoldsOnlyIf(_ model: SystemModel) -> String? {
        RoleDoubt(model)?.mayLackReplicas == true ? "every master has a replica" : nil
    }
}
