package import Decisions
import Kubernetes
import RedisCluster
import Runbook
import Survival
import Synchronization
package import SystemModel

/// The kinds of fix that a candidate plan consists of. `FixBuilder` turns a recipe into concrete fixes, a
/// `FixSequence`, in the order of the cases of `Proposal.Kind`.
struct Recipe: Hashable {
    var kinds: Set<Proposal.Kind> = []
    /// The value of the step that changes the node timeout, ms.
    var nodeTimeout: Int64?

    func adding(_ others: some Sequence<Proposal.Kind>) -> Recipe {
        Recipe(kinds: kinds.union(others), nodeTimeout: nodeTimeout)
    }

    func removing(_ kind: Proposal.Kind) -> Recipe { filter { $0 != kind } }

    func filter(_ isKept: (Proposal.Kind) -> Bool) -> Recipe {
        Recipe(kinds: kinds.filter(isKept), nodeTimeout: isKept(.nodeTimeout) ? nodeTimeout : nil)
    }
}

/// The fixes of a recipe that apply to a cluster, each made for the cluster after the earlier ones.
struct FixSequence {
    private(set) var fixes: [Proposal] = []
    /// The workers, the placement and the roles afterwards. The rules judge it, but it is never simulated.
    private(set) var layout: ClusterState
    /// A rollout has moved pods, so later commands depend on where the scheduler really puts them.
    private var followsRollout = false

    init(_ state: ClusterState) { layout = state }

    var kinds: Set<Proposal.Kind> { Set(fixes.map(\.kind)) }

    fileprivate mutating func append(_ fix: Proposal, _ reader: any PatchReader) {
        var fix = fix
        if followsRollout, fix.kind == .replicasElsewhere || fix.kind == .mastersElsewhere {
            let hint = Step.hint("after the rollout, if the pods land as expected:")
            fix.steps = ([hint] + fix.steps).map { $0.as(.afterRollout) }
        }
        fixes.append(fix)
        // Usually the fix brings its own model. The patched files must be read instead if the workers are only assumed,
        // or if min-replicas-to-write changes, which decides whether a loss is fatal.
        let relaxesRules = fix.kind == .minReplicas && layout.servers.contains { $0.conf.value.minReplicasToWrite > 0 }
        // A defect is removed by hand, so the files still have it.
        let placesAssumedWorkers: Bool = fix.layout != nil && layout.assumesWorkers && fix.repairedProblem != .defect
        let needsReader: Bool = relaxesRules || placesAssumedWorkers || fix.kind.isMigration
        guard let model = needsReader ? reader.read(fixes)?.model : fix.layout else { return }
        let oldPlacement = layout.kubernetes?.placement
        layout = ClusterState(model, isStrict: layout.isStrict)
        let operatorAddsPods = fix.kind == .anotherReplica && layout.kubernetes?.resource != nil
        let schedulesPods = fix.files.restartsPods || operatorAddsPods
        if schedulesPods, layout.kubernetes?.placement != oldPlacement { followsRollout = true }
    }

    var cost: Cost {
        var cost = Cost(of: layout.model)
        cost.migrations = fixes.count { Proposal.Kind.movingData.contains($0.kind) }
        cost.restarts = fixes.count { !$0.files.isEmpty }
        cost.steps = fixes.count
        return cost
    }

    var workers: Int { Int(cost.workers) }
    var pods: Int { Int(cost.pods) }
}

extension Cost {
    /// The workers and the pods of a cluster. A cordoned worker counts too, since it has been paid for.
    package init(of model: SystemModel) {
        self.init()
        workers = Double(model.kubernetes?.objects.nodes.count ?? ClusterState(model).workers.count)
        pods = Double(model.shape.nodes)
    }
}

/// Turns recipes into fixes, and remembers the results.
final class FixBuilder: Sendable {
    private let today: ClusterState
    let reader: any PatchReader
    private let cachedSequences = Mutex<[Recipe: FixSequence]>([:])
    private let obstacles = Mutex<[Proposal.Kind: WithheldFix]>([:])

    /// The kind `.connection` covers all repairs, so it can yield several fixes: at most one for each sort of repair.
    private static let mostRepairs = 8

    init(_ today: ClusterState, _ reader: any PatchReader) {
        self.today = today
        self.reader = reader
    }

    /// Nil if the files and the servers can take the fix, or if it was not tried.
    func withheld(_ kind: Proposal.Kind) -> WithheldFix? { obstacles.withLock { $0[kind] } }

    /// Why an operator's resource can't get claims, if its servers lose nodes.conf in a restart and then can't rejoin.
    var obstacleToVitalClaims: String? {
        guard let deployment = today.kubernetes, deployment.resource != nil,
            deployment.clusterOperator?.rejoinsServers != true,
            deployment.files.contains(where: { $0.identity < .worker }),
            sequence(Recipe(kinds: [.ownClaims])).fixes.isEmpty
        else { return nil }
        return withheld(.ownClaims)?.reason
    }

    func withhold(_ fix: Proposal, because reason: String) {
        obstacles.withLock { $0[fix.kind] = WithheldFix(fix, because: reason) }
    }

    func isPlainEdit(_ fix: Proposal) -> Bool { reader.isPlainEdit(fix.files) }

    /// Builds the sequence without the recipe's last kind, and appends that kind's fix. A fix that is withheld is left
    /// out, and its reason is stored for `withheld(_:)`, which keeps the latest one of any recipe.
    func sequence(_ recipe: Recipe) -> FixSequence {
        if let sequence = cachedSequences.withLock({ $0[recipe] }) { return sequence }
        guard let lastKind = Proposal.Kind.allCases.last(where: recipe.kinds.contains) else {
            return FixSequence(today)
        }
        var sequence = sequence(recipe.removing(lastKind))
        if lastKind.companions.contains(.moreMemory), recipe.kinds.contains(.moreMemory), today.model.defect == nil {
            // The new memory sizes are applied before the last fix, but must be computed for the cluster after it.
            let withoutSizing = recipe.removing(.moreMemory)
            sequence = self.sequence(withoutSizing.removing(lastKind))
            let sizes = reader.sizes(after: self.sequence(withoutSizing).fixes)
            if let sizes = sizes.flatMap(ifPossible) { sequence.append(sizes, reader) }
        }
        let maxFixes = lastKind == .connection ? Self.mostRepairs : 1
        for _ in 0..<maxFixes {
            let isFirstRepair = lastKind == .connection && sequence.fixes.isEmpty
            // Only a person can remove a defect from the files, and nothing else can be judged before that.
            guard today.model.defect == nil || isFirstRepair,
                let fix = fix(lastKind, after: sequence, nodeTimeout: recipe.nodeTimeout),
                !sequence.fixes.contains(where: fix.repeats)
            else { break }
            sequence.append(fix, reader)
        }
        cachedSequences.withLock { [sequence] in $0[recipe] = sequence }
        return sequence
    }

    private func fix(_ kind: Proposal.Kind, after sequence: FixSequence, nodeTimeout: Int64?) -> Proposal? {
        let proposals = Proposals(sequence.layout, homes: reader.homes, processor: reader.processor)
        let proposal: Proposal? =
            switch kind {
            case .liveness where sequence.fixes.contains(where: \.changesLivenessProbe): nil
            case .nodeTimeout: nodeTimeout.map(proposals.nodeTimeout)
            case .moreMemory: reader.sizes(after: sequence.fixes.filter(\.kind.isMigration))
            default: proposals.proposal(kind)
            }
        if kind == .disruptionBudget, sequence.layout.kubernetes?.hasPartialBudgets == true {
            withhold(
                Proposal(kind: kind, title: "Use one PodDisruptionBudget for all pods", steps: []),
                because: "you must remove today's first; that may save a purchase")
        }
        guard var proposal else { return nil }
        if kind.isMigration {
            if let reason = proposals.obstacle(toMigration: kind) {
                withhold(proposal, because: reason)
                return nil
            }
            let companions: [String] = reader.companions(of: proposal, after: sequence.fixes)
            proposal.words += companions
            proposal.title += companions.map { ", with \($0.replacing("=", with: " "))" }.joined()
            guard reader.read(sequence.fixes + [proposal]) != nil else { return nil }
        }
        guard proposal.layout.map(strandsFiles) != true else {
            withhold(proposal, because: "pods would move away from their hostPath files")
            return nil
        }
        return ifPossible(proposal)
    }

    /// Whether some pod has left the worker that has its nodes.conf.
    private func strandsFiles(_ layout: SystemModel) -> Bool {
        guard let deployment = layout.kubernetes, let placement = deployment.placement else { return false }
        return placement.indices.contains { pod in
            guard deployment.files[deployment.roster.seats[pod].set].identity == .worker else { return false }
            let todaysWorker = today.servers.first { $0.id == deployment.roster.name(of: pod) }?.worker.value
            return todaysWorker != nil && todaysWorker != placement[pod]
        }
    }

    /// Nil, with the obstacle noted, if the files or the servers can't take the fix.
    private func ifPossible(_ fix: Proposal) -> Proposal? {
        let blocksRollout = today.model.restartsPods(for: fix.files) && !today.model.crossedReplicas.isEmpty
        let reason: String? =
            if blocksRollout {
                "the operator can't restart pods while replicas follow other shards' masters"
            } else {
                today.kubernetes?.login.obstacle(toRunning: fix.kind.commands)
            }
        guard let obstacle = reason ?? reader.obstacle(to: fix.files + fix.filesAfterSteps) else { return fix }
        withhold(fix, because: obstacle)
        return nil
    }
}

extension Recipe {
    /// The steps that wait until the data has left NFS.
    var afterVolumes: Set<Proposal.Kind> {
        kinds.isDisjoint(with: Proposal.Kind.leavingNFS) ? [] : kinds.intersection(Proposal.Kind.harmfulOnNFS)
    }
}
