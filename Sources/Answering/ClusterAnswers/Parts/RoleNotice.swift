import Assessment
package import Documents
import Indirection
import Kubernetes
package import ModelFile
import Requests
import Runbook
import SavedText
import Studies
import Survival
import SystemModel
import Wording

/// Tells the user if the input does not show which servers are masters, and how to add the real roles. It is shown
/// before every answer that depends on them.
package struct RoleNotice {
    @Indirect private var loaded: LoadedModel
    @Indirect private var state: ClusterState
    private let commandName: String
    /// The model's paths, followed by options.
    private let arguments: [String]
    private let settings: [String]

    /// - Parameters:
    ///   - name: the name of the command to run again.
    ///   - arguments: the model's paths, and the options that affect the result.
    package init(_ name: String, _ loaded: LoadedModel, arguments: [String], settings: [String]) {
        commandName = name
        self.loaded = loaded
        state = ClusterState(loaded.model)
        self.arguments = arguments
        self.settings = settings
    }

    /// Whether the roles are assumed and matter. They don't matter without replicas, because every server is a master,
    /// or with stale addresses, because the cluster is down anyway.
    private var needsNotice: Bool {
        let evidence = loaded.model.evidence
        return evidence.roles.source == .assumed && loaded.model.shape.isReplicated && !evidence.hasStaleAddresses
    }

    package var source: RoleSource {
        let roles = loaded.model.evidence.roles
        let outage: String? = CurrentDowntime(state)?.sentence
        guard needsNotice else { return RoleSource(source: roles.source.rawValue, outage: outage) }
        return RoleSource(
            source: roles.source.rawValue, outage: outage, notice: notice, survivedOnlyIf: Nullable(condition.sentence),
            command: command, replicas: roles.knowsReplicas ? nil : "assumed", query: query)
    }

    var condition: RoleCondition { RoleCondition(state) }

    /// The input has CLUSTER NODES, but no pods to which its addresses could belong.
    private var lacksPodAddresses: Bool {
        guard let deployment = state.kubernetes, !deployment.objects.pods.contains(where: deployment.roster.owns)
        else { return false }
        return loaded.modelFiles.contains { loaded.isListing($0.path) }
    }

    /// The shell command whose output shows the roles: usually CLUSTER NODES and INFO of each server.
    private var query: String {
        let shell = ServerShell(loaded.model)
        return lacksPodAddresses ? shell.command("get pods", ["-o", "wide"]) : shell.dump
    }

    /// The notice in one line; nil if the roles are known.
    var text: String? {
        guard needsNotice else { return nil }
        let sentences: [String?] = [notice, condition.sentence, "To use the real roles: \(command)"]
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    /// True if the input has only manifests, which don't give the replica counts. For running pods, `RoleCondition`
    /// states that assumption instead.
    private var assumesReplicasOfManifests: Bool {
        !loaded.model.evidence.roles.knowsReplicas && !state.knowsPlacement
    }

    private var notice: String {
        let model = loaded.model
        let names = (0..<min(model.shape.masters, 4)).map(StandardFaults(model).name(of:))
        var masters = Phrase.list(names)
        if model.shape.masters > names.count { masters = "\(names[0]) and \(model.shape.masters - 1) others" }
        let predicate = model.shape.masters == 1 ? "is master" : "are the masters"
        var notice = "Roles are assumed: \(masters) \(predicate), as redis-cli --cluster create assigns them."
        if assumesReplicasOfManifests { notice += " The files don't confirm that the other pods are their replicas." }
        return notice
    }

    /// A command that queries the servers and then repeats the analysis.
    private var command: String {
        let paths = Array(arguments.prefix { !$0.hasPrefix("--") })
        // If the model already comes from standard input, the roles can't be piped in too.
        guard !arguments.contains("-") else {
            let file: String = UnusedPath.like(lacksPodAddresses ? "pods.txt" : "nodes.txt")
            return "\(query) > \(file)    # then pass \(file) along with the model"
        }
        // Leave the run count and the seed out of the suggested command.
        var options: [String] = []
        var rest = arguments.dropFirst(paths.count)
        while let option = rest.popFirst() {
            if ["--runs", "--replications", "--seed"].contains(option) {
                _ = rest.popFirst()
            } else {
                options.append(option)
            }
        }
        return "\(query) | \(CommandText.suggestion(commandName, paths + ["-"] + options, settings))"
    }
}

/// The condition for surviving a worker's loss while the roles are unknown and the placement is known.
struct RoleCondition {
    @Indirect private var state: ClusterState

    init(_ state: ClusterState) { self.state = state }

    private var applies: Bool { !state.knowsRoles && state.knowsPlacement }
    private var mayLackReplicas: Bool { applies && !state.model.evidence.roles.knowsReplicas }

    /// The unverified assumption under which fixes were simulated; nil if there is none.
    var forAdvice: String? { mayLackReplicas ? "every master has a replica" : nil }

    /// States under which roles the loss of a worker is survived; nil if the roles make no difference.
    var sentence: String? {
        guard applies else { return nil }
        let risks = state.occupiedWorkers.sorted().map { (worker: $0, risk: state.risk(of: .loseWorker($0))) }
        let quorum = Quorum(of: state.situations.likeliest.shards.count)
        let tolerated = quorum.tolerated == 0 ? "none" : "at most \(quorum.tolerated)"
        let quorumCondition = "it holds \(tolerated) of the \(quorum.voters) masters"
        let isOneFatal = risks.contains { state.verdict(of: .loseWorker($0.worker)).harm == .noQuorum }
        let fatalNote = isOneFatal ? " With so few workers, one always holds too many masters: its loss is fatal." : ""
        let quorumRisks = risks.filter(\.risk.mayLoseQuorum).map(\.worker)
        if mayLackReplicas {
            // Without replicas any worker with a master on it is fatal.
            var text = "Losing any one worker is survived only if every master has a replica on another worker"
            if !quorumRisks.isEmpty { text += ", and losing \(names(quorumRisks)) only if \(quorumCondition), too" }
            return "\(text).\(fatalNote)"
        }
        let riskyWorkers = risks.filter { $0.risk.mayLoseQuorum || $0.risk.mayLoseShard }.map(\.worker)
        guard !riskyWorkers.isEmpty else { return nil }
        var conditions: [String] = []
        if !quorumRisks.isEmpty { conditions.append(quorumCondition) }
        if risks.contains(where: \.risk.mayLoseShard) {
            conditions.append("it does not hold a master and all its replicas")
        }
        return
            "Losing \(names(riskyWorkers)) is survived only if \(conditions.joined(separator: ", and ")).\(fatalNote)"
    }

    private func names(_ workers: [String]) -> String {
        workers.count > 4 ? "any of \(workers.count) workers" : Phrase.list(workers, "or")
    }
}
