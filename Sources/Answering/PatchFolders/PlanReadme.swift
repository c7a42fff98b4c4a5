import Kubernetes
import ModelSources
import Planning
package import Rollouts
import Runbook
import SavedText
package import SystemModel
import Wording

/// The README.md of a patch folder, for a reviewer: the changes, their cost, and how to apply and undo them.
package struct PlanReadme {
    private let plan: RolloutPlan
    private let shell: ServerShell
    private let name: String
    /// The update strategies before the plan, as JSON by workload.
    private var originalStrategies: [String: String] = [:]
    private var changes: [String]
    package var cost: String?
    private var paths: [String]
    private var additions: [String] = []
    private var commands: [String] = []
    private var hasPostRenderer: Bool = false
    private var hasRecovery: Bool = false
    private var hasDelayedCommands: Bool = false

    package init(plan: RolloutPlan, model: SystemModel) {
        self.plan = plan
        shell = ServerShell(model)
        name = model.kubernetes?.roster.sets.first?.name ?? model.name
        changes = plan.sections.flatMap(\.summaries).map { "\($0.capitalizedFirst)." }
        paths = (plan.change?.manifests ?? []) + (plan.change?.release?.valuesFiles ?? [])
        for set in model.kubernetes?.roster.sets ?? [] { originalStrategies[set.resource] = set.strategyJSON }
    }

    /// Replaces the generic description from the plan's sections with that of the fixes. Call it before reading `file`.
    ///
    /// - Parameter benefits: the reason for each fix; it may be empty.
    package mutating func describe(_ rollout: PatchRollout, benefits: [String]) {
        let fixes = rollout.steps.recovery + rollout.steps.fixes
        changes = fixes.enumerated().map { index, fix in
            ["\(fix.title).", benefits.dropFirst(index).first, fix.condition].compactMap(\.self).joined(separator: " ")
        }
        for case .awaitWorkers(let order) in plan.steps.reversed() { changes.insert("You: \(order.text).", at: 0) }
        if let repair = rollout.steps.scriptRepair { changes.insert(repair, at: 0) }
        cost = rollout.steps.sentence(cost: plan.cost)
        paths = rollout.layout.changedPaths
        additions = rollout.layout.additions
        let steps = fixes.flatMap { $0.steps.prefix { $0.role != .applyingFiles } }.filter { $0.role != .afterRollout }
        commands = steps.flatMap { $0.planned.flatMap(precautions) + $0.shown }
        hasPostRenderer = rollout.layout.hasPostRenderer
        hasDelayedCommands = rollout.steps.commands.isDelayed
        hasRecovery = !rollout.steps.recovery.isEmpty
    }

    package var file: PatchFolder.File {
        func text(_ phrase: String) -> String { MarkdownText.escaped(PrintableText.line(of: phrase)) }
        func code(_ lines: [String]) -> [String] { lines.map { "    \(PrintableText.line(of: $0))" } }
        let namespace = plan.kubernetes?.namespace.map { " in namespace \($0)" } ?? ""
        var blocks: [[String]] = [["# Plan for \(text(name + namespace))"]]
        if let refusal = plan.refusal { blocks.append(["**rehearse apply refuses this plan:** \(text(refusal))."]) }
        blocks.append(changes.enumerated().map { "\($0.offset + 1). \(text($0.element))" })
        if !paths.isEmpty { blocks.append(["Files to review: \(text(paths.joined(separator: ", ")))."]) }
        if !additions.isEmpty { blocks.append(["New objects: \(text(additions.joined(separator: ", ")))."]) }
        let otherCautions = plan.cautions.filter { !costText.contains($0) }.map { "- \(text($0))" }
        blocks += [["## Cost"], [text(costText)], otherCautions]
        blocks += [["## Apply and undo"], code(usage), [text(undoText)]]
        if let reminder = plan.reminder { blocks += [["## Afterwards"], [text(reminder)]] }
        blocks += [["## By hand"], [text(caution)]]
        if plan.refusal == nil, !plan.replacesClaims, !hasDelayedCommands {
            blocks.append(code(commands + stepsByHand))
        }
        let page = blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
        return PatchFolder.File(path: PatchIndex.readmeName, text: page)
    }

    private var usage: [String] {
        var lines: [String] = []
        if hasRecovery { lines.append("rehearse apply . --recover   # first: ends the current outage") }
        lines.append("rehearse apply . --dry-run   # checks the cluster and each change, and only reads")
        lines.append("rehearse apply .             # asks first; if it is interrupted, run it again")
        if plan.irreversible == nil {
            let undoRange = plan.oneWay == nil ? ", from any step" : ", until a new server has started"
            lines.append("rehearse apply . --undo      # the way back\(undoRange)")
        }
        return lines
    }

    private var undoText: String {
        if let reason = plan.irreversible { return "There is no way back: \(reason)." }
        return "Undoing restores the objects, the settings and the roles. " + plan.lastingEffects.joined(separator: " ")
    }

    private var costText: String {
        let basis = plan.cost == nil ? "This plan's rollout was not simulated." : "Manual steps are not counted."
        return [cost, basis].compactMap(\.self).joined(separator: " ")
    }

    private var caution: String {
        if plan.refusal != nil { return "There are no steps to run by hand, for the reason at the top of this page." }
        if plan.replacesClaims { return "Use rehearse apply for this plan, because a wrong step can delete a volume." }
        if hasDelayedCommands {
            return "Use rehearse apply for this plan, because no server may restart or resync under the old probe."
        }
        let context = plan.kubernetes?.context.map { " in context \($0)" } ?? ""
        return "Run one command at a time\(context), and wait each time until all replicas are in sync."
    }

    /// The precautions that `apply` takes in addition to the commands that a fix shows.
    private func precautions(for step: RolloutStep) -> [String] {
        switch step {
        case .reassign:
            return [
                "# until the last move is in sync, CONFIG SET cluster-migration-barrier 9999 on every server",
                "# from before its move until its sync, CONFIG SET cluster-replica-no-failover yes on each replica",
            ]
        case .resize(let server, let request, let limit) where server == plan.servers.first?.name:
            let resources: Fragment = ["requests": ["memory": .string(request)], "limits": ["memory": .string(limit)]]
            let container: Fragment = ["name": .string(plan.servers[0].container ?? ""), "resources": resources]
            let patch: Fragment = ["spec": ["containers": [container]]]
            return [
                "# for each POD; if that fails, or its resizePolicy would restart it, skip the CONFIG SETs too",
                shell.command("patch pod", ["POD", "--subresource", "resize", "-p", patch.json]),
            ]
        default: return []
        }
    }

    private var stepsByHand: [String] {
        let steps = plan.steps
        return steps.indices.flatMap {
            byHand(steps[$0], endsHold: !steps[$0...].contains(.applyChange)) + resizeCommands(steps[$0])
        }
    }

    /// The commands for the steps that belong to no single fix.
    ///
    /// - Parameter endsHold: no later step changes the objects, so the update strategy can go back from OnDelete.
    private func byHand(_ step: RolloutStep, endsHold: Bool) -> [String] {
        switch step {
        case .hold where plan.change?.recreated.isEmpty == false:
            let hint =
                "# the new StatefulSet must have updateStrategy OnDelete: set that in its manifest or values first"
            let names = (plan.change?.recreated ?? []).map { String($0.trimmingPrefix("statefulset/")) }
            return [hint]
                + names.map { shell.command("delete statefulset", [$0, "--cascade=orphan"]) }.filter {
                    !commands.contains($0)
                }
        case .expandClaims:
            return ["# raise spec.resources.requests.storage in each claim, and wait until status.capacity has grown"]
        case .hold:
            return ["# if your manifests or values state updateStrategy, set OnDelete there too until the last step"]
                + setStrategy(#"{"type":"OnDelete","rollingUpdate":null}"#, of: plan.workloads)
        case .pinConfiguration(let maps):
            return ["# copy ConfigMap \(Phrase.list(maps)), and name the copy in the pod template until the next apply"]
        case .applyChange: return plan.change.map(applyCommands) ?? []
        case .replacePods(let newVolumes):
            let direction = newVolumes ? "first to last" : "last to first"
            let order = plan.changesVersion == true ? "replicas first" : direction
            var lines = [
                "# for each POD, \(order): if it is a master, run CLUSTER "
                    + "FAILOVER on its replica and wait for ROLE to change"
            ]
            lines.append(shell.command("delete pod", ["POD"]))
            if newVolumes {
                lines.append("# it returns empty: CLUSTER FORGET its old ID on every server, and add it as a replica,")
                lines.append("# with cluster-replica-no-failover yes until it is in sync")
            }
            lines.append(
                "# wait until it is Ready and has master_link_status:up; on a former master, run CLUSTER FAILOVER")
            return lines + (endsHold ? finalStrategyCommands : [])
        case .createCluster(let replicas):
            return ["# in one pod: \(shell.cli.program) --cluster create IP:PORT... --cluster-replicas \(replicas)"]
        case .secureLayout, .assignRoles: return ["# run kubectl rehearse, for the roles that fit the new placement"]
        default: return []
        }
    }

    private func setStrategy(_ strategy: String, of workloads: [String]) -> [String] {
        let patch = #"{"spec":{"updateStrategy":\#(strategy)}}"#
        return [shell.command("patch", workloads + ["--type", "merge", "-p", patch])]
    }

    /// Gives each workload its planned update strategy, or else the one that it had before the plan.
    private var finalStrategyCommands: [String] {
        let workloadsByStrategy = Dictionary(grouping: plan.workloads) { workload in
            plan.strategies?[workload] ?? originalStrategies[workload, default: #"{"type":"RollingUpdate"}"#]
        }
        return workloadsByStrategy.sorted { $0.key < $1.key }.flatMap { setStrategy($0.key, of: $0.value) }
    }

    private func resizeCommands(_ step: RolloutStep) -> [String] {
        let clusterCommandPrefix = "# in one pod: \(shell.cli.program) --cluster"
        return switch step {
        case .addShard(let servers, _):
            [
                "\(clusterCommandPrefix) add-node for \(servers[0]), and with "
                    + "--cluster-slave --cluster-master-id for its replicas"
            ]
        case .attach(let server, _) where commands.isEmpty:
            ["\(clusterCommandPrefix) add-node --cluster-slave for \(server)"]
        case .balanceSlots:
            ["\(clusterCommandPrefix) rebalance IP:PORT --cluster-use-empty-masters, and then --cluster check"]
        case .drainShards: ["\(clusterCommandPrefix) rebalance IP:PORT --cluster-weight ID=0, and then --cluster check"]
        case .spreadServers(let leaving) where !leaving.isEmpty:
            ["# with CLUSTER REPLICATE and FAILOVER, leave no shard dependent on \(Phrase.list(leaving))"]
        case .shrink(let workload, let replicas):
            [shell.command("scale", [workload, "--replicas", "\(replicas)"]), "# CLUSTER FORGET them on every server"]
        default: []
        }
    }

    private func applyCommands(_ change: ObjectChange) -> [String] {
        if change.patches.contains(where: \.isGeneratedConfigMap) {
            return ["# make the change in your repository, as described above", "kubectl apply -k FOLDER"]
        }
        var lines = change.passwordSecret.map { ["# create the Secret \($0) with the key password"] } ?? []
        if let release = change.release {
            var words = hasPostRenderer ? ["sh", "kustomize/helm.sh"] : ["helm"]
            words += [
                change.isInstallation ? "install" : "upgrade", release.name ?? "RELEASE", release.chart ?? "CHART",
            ]
            if let version = release.version { words += ["--version", version] }
            if let namespace = plan.kubernetes?.namespace { words += ["-n", namespace] }
            if !change.isInstallation { words.append("--reset-then-reuse-values") }
            words += release.valuesFiles.flatMap { ["-f", $0] }
            lines.append(words.map(Phrase.shellQuoted).joined(separator: " "))
        }
        return lines + change.manifests.map { shell.command("apply", ["-f", $0]) }
            + change.patches.map { patch in
                change.recreated.contains(patch.resource)
                    ? "# create \(patch.resource) again from your manifest, with the changes in \(patch.file)"
                    : shell.command("patch", [patch.resource, "--type", patch.type, "--patch-file", patch.file])
            }
    }
}
