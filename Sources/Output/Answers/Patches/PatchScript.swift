import Indirection
import Patching
import Advice
import Foundation
import Kubernetes
import ModelFile
import Runbook
import Survival
import SystemModel
import Wording

/// The scripts of a patch: the steps of each fix, and the commands that apply the files.
struct PatchScript {
    private typealias Section = (title: String, steps: [Step])

    static let name = "commands.sh"
    /// The script that ends a current outage. It restarts nothing, so that nobody waits for a rollout.
    static let recoveryName = "recover.sh"

    let method: RolloutMethod
    private let recovery: [Proposal]
    private let proposals: [Proposal]
    @Indirect private var changed: ChangedFiles
    @Indirect private var layout: PatchLayout
    @Indirect private var loaded: LoadedModel
    private let chart: ChartSource?
    private let deployment: KubernetesDeployment?
    /// The cluster after the commands.
    private let after: SystemModel

    init(_ fixes: [Proposal], _ files: ChangedFiles, _ layout: PatchLayout, model: LoadedModel, chart: ChartSource?) {
        (changed, self.layout, loaded, self.chart) = (files, layout, model, chart)
        deployment = if case .kubernetes(let deployment) = model.model.deployment { deployment } else { nil }
        after = fixes.compactMap(\.layout).last ?? model.model
        method = RolloutMethod(fixes, of: model, changesValues: files.values != nil)
        // The repairs come first in a plan. Those that follow the end of the outage can wait.
        var count = 0
        while count < fixes.count, fixes[count].kind == .connection, fixes[count].files.isEmpty,
            ClusterState(fixes[..<count].last?.layout ?? model.model).isDownAlready
        {
            count += 1
        }
        (recovery, proposals) = (Array(fixes[..<count]), Array(fixes[count...]))
    }

    var endsOutage: Bool { !recovery.isEmpty }

    var files: [PatchFolder.File] {
        let check = endsOutage ? [("Check that the outage is over", [ServerShell(loaded.model).requireWritable])] : []
        let commands = PatchFolder.File(path: Self.name, text: text(of: check + sections))
        guard endsOutage else { return [commands] }
        let repairs = recovery.map { fix in
            (
                fix.title,
                [Step.note(fix.condition ?? "This step discards no write that a master still has.")] + fix.steps
            )
        }
        return [
            commands,
            .init(path: Self.recoveryName, text: text(of: repairs, purpose: "Ends the outage without a restart")),
        ]
    }

    private func text(of sections: [Section], purpose: String? = nil) -> String {
        var script = StepScript(after)
        (script.namespace, script.kubectlOptions) = (namespace, Self.contextOptions(named: "--context"))
        script.asksForNamespace = loaded.isKustomized && !loaded.hasDump
        script.purpose = purpose ?? script.purpose
        return script.text(of: withoutPlaceholderNames(sections).map { StepScript.Section($0.title, $0.steps) })
    }

    /// Without a release name, Helm renders the objects under made-up names, which no command may use.
    private func withoutPlaceholderNames(_ sections: [Section]) -> [Section] {
        guard case .chart = changed.owner, chart?.release == nil, !loaded.hasDump else { return sections }
        func isUsable(_ step: Step) -> Bool { !step.script.contains { $0.contains("release-name-") } }
        guard !sections.allSatisfy({ $0.steps.allSatisfy(isUsable) }) else { return sections }
        guard !proposals.contains(where: { $0.kind == .appendOnly }) else {
            let reason =
                "running servers would lose their keys without the steps that name their pods: run rehearse again with "
                + "--release; for a new release, add values.yaml to helm install, and skip this script"
            return [("The release's name is unknown", [Step(script: ["fail \(Phrase.shellQuoted(reason))"])])]
        }
        let warning = Step.manual(
            "this script leaves out the steps that name pods or workloads, because their names depend on the release: "
                + "to get them, stop here and run rehearse again with the release's name (--release)")
        return [("The release's name is unknown", [warning])]
            + sections.map { ($0.title, $0.steps.filter(isUsable)) }
    }

    /// Manifests without a namespace go where the user's context puts them.
    private var namespace: String? {
        guard let name = deployment?.roster.namespace else { return nil }
        if name == "default", chart != nil, chart?.namespace == nil, !loaded.hasDump { return nil }
        return name != "default" || loaded.statesNamespace ? name : nil
    }

    /// `kubectl rehearse` passes on the cluster that it read, so that the script does not change another one.
    private static func contextOptions(named contextOption: String) -> [String] {
        let environment = ProcessInfo.processInfo.environment
        let options = [("--kubeconfig", "REHEARSE_KUBECONFIG"), (contextOption, "REHEARSE_KUBE_CONTEXT")]
        return options.flatMap { option, variable in
            environment[variable].flatMap { $0.isEmpty ? nil : [option, $0] } ?? []
        }
    }

    /// The commands come first, because they name today's masters and cost no restart. The files come last, unless a
    /// step needs them.
    private var sections: [Section] {
        let isOfOperator = if case .resource = changed.owner { true } else { false }
        var sections: [Section] = [("Check that the change can be applied", releaseCheck + resourceCheck)]
        var isApplied = false
        for proposal in proposals {
            var steps: [Step] = []
            for step in proposal.steps where step.role != .afterRollout {
                guard step.role == .applyingFiles || step.role == .scaling && isOfOperator else {
                    steps.append(step)
                    continue
                }
                if !isApplied { steps += application }
                isApplied = true
            }
            sections.append((proposal.title, steps))
        }
        return sections + (isApplied ? [] : [("Apply the changed files", application)]) + [("Check the roles", roles)]
    }

    // MARK: Applying the files

    private func path(_ file: String) -> String { "\"$(dirname \"$0\")\"/\(Phrase.shellQuoted(file))" }

    private var application: [Step] {
        var byHand = changed.omissions.map {
            Step.manual("set \($0.what) by hand, because \($0.why)", details: $0.lines)
        }
        if let name = layout.configuration {
            byHand.append(
                .manual("give every server the changed \(name) from this folder, or a restart undoes the change"))
        }
        // A pod that restarts must find the new configuration.
        let patches =
            layout.patches.filter { $0.kind == "ConfigMap" } + layout.patches.filter { $0.kind != "ConfigMap" }
        let commands = upgrade + deletions + layout.manifests.map(apply) + patches.map(patch)
        let ending = commands.isEmpty ? [] : [Step.note(reminder)]
        switch method {
        case .none, .replacingServers: return byHand + commands + ending
        case .controlled: return ServerShell(after).rollingOut(byHand + commands) + ending
        case .losingFiles: return byHand + [.manual(method.sentence() ?? "")] + commands + waits + ending
        case .byOperator, .uncontrolled: return byHand + [.note(method.sentence() ?? "")] + commands + waits + ending
        }
    }

    private var reminder: String {
        switch changed.owner {
        case .user: "make the same change wherever you keep the manifests, or the next deployment undoes it"
        case .chart where layout.hasPostRenderer && chart?.gitOps == nil:
            "keep any new values, and run each later upgrade as sh kustomize/helm.sh upgrade ..., or it undoes the "
                + "fixes; the patches in kustomize/ override your values"
        case .chart: "keep the new values and patches for every later helm upgrade, or it undoes them"
        case .resource: "make the same change wherever you keep \(changed.owner.displayName)"
        }
    }

    /// A file that states its namespaces may have several, so kubectl is given none.
    private func apply(_ file: String) -> Step {
        if loaded.statesNamespace, namespace != nil, !loaded.isKustomized {
            return Step(script: ["kubectl apply -f \(path(file))"])
        }
        // In the wrong namespace, kubectl would create a second cluster.
        let set = deployment?.roster.sets.first.flatMap { changed.recreated.isEmpty ? Self.resource($0) : nil }
        return Step(
            script: (set.map { ["kube get \(Phrase.shellQuoted($0))"] } ?? []) + ["kube apply -f \(path(file))"])
    }

    private static func resource(_ set: StatefulSet) -> String {
        "\(set.controller == .deployment ? "deployment" : "statefulset")/\(set.name)"
    }

    /// kubectl can't add claims to a StatefulSet. Its pods keep running while it is created again.
    private var deletions: [Step] {
        let patched = layout.patches.map(\.name)
        return changed.recreated.filter { !patched.contains($0) && releaseName == nil }.map(deletion)
    }

    private func deletion(of set: String) -> Step {
        Step(script: ["orphan_set \(Phrase.shellQuoted("statefulset/\(set)"))"])
    }

    private func patch(_ patch: PatchLayout.Patch) -> Step {
        let resource = Phrase.shellQuoted(patch.resource)
        if patch.kind == "StatefulSet", changed.recreated.contains(patch.name) {
            return Step(script: ["replace_set \(resource) \(path(patch.path))"])
        }
        let type = ["StatefulSet", "Deployment"].contains(patch.kind) ? "strategic" : "merge"
        return Step(script: ["kube patch \(resource) --type \(type) --patch-file \(path(patch.path))"])
    }

    private var releaseName: (word: String, questions: [Step.Question])? {
        guard changed.values != nil || layout.hasPostRenderer, case .chart(let owner) = changed.owner else {
            return nil
        }
        // Without a name, helm template calls the release release-name.
        guard let name = chart?.release ?? owner.release.flatMap({ $0 == "release-name" ? nil : $0 }) else {
            return ("\"$RELEASE\"", [.init(variable: "RELEASE", prompt: "the name of the Helm release")])
        }
        return (Phrase.shellQuoted(name), [])
    }

    private var helmOptions: [String] {
        ((namespace.map { ["-n", $0] } ?? []) + Self.contextOptions(named: "--kube-context")).map(Phrase.shellQuoted)
    }

    /// Tells `hold_rollouts` whether the release owns the field that it would set. It also asks all questions before
    /// anything changes.
    private var releaseCheck: [Step] {
        guard let release = releaseName, chart?.gitOps == nil else { return [] }
        let query = (["helm", "get", "manifest", release.word] + helmOptions).joined(separator: " ")
        let missing = "there is no such release: for a new one, give these files to helm install, and skip this script"
        let lines = [
            "manifest=$(\(query)) ||",
            "  \(loaded.hasDump ? "go_on_without_helm" : "fail '\(missing)'")",
            "case $manifest in *' partition: '*) helm_sets_partition=yes ;; esac",
            "keep_post_renderer \"$manifest\" \(path(PostRenderer.folder))",
        ]
        let caution =
            "if you install this release with a post-renderer of your own, stop here and add it to this script"
        return [.note(caution), Step(script: lines, questions: upgrade.flatMap(\.questions))]
    }

    /// `--reuse-values` keeps the release's values. The user's files would override what was given with `--set`.
    private var upgrade: [Step] {
        guard let release = releaseName, case .chart(let owner) = changed.owner else { return [] }
        if let kind = chart?.gitOps?.kind {
            // Its controller would undo a helm upgrade.
            let values = changed.values.map { _ in "merge \(PatchIndex.valuesName) into the values of the \(kind)" }
            let patches = layout.hasPostRenderer ? "add the patches in kustomize/ to the \(kind)'s post-renderer" : nil
            let work = [values, patches].compactMap(\.self).joined(separator: ", ")
            return [.manual("\(work), and wait until it has been applied")] + [Step(script: releasesOfScale)]
        }
        func absolute(_ path: String) -> String { Phrase.shellQuoted(URL(filePath: path).standardizedFileURL.path) }
        var questions = release.questions
        var words = ["rendered_by", path(PostRenderer.folder), "helm", "upgrade", release.word]
        if let chart {
            words.append(absolute(chart.chart))
        } else {
            let prompt = "the chart as you install it: a folder, REPOSITORY/NAME, or an oci:// reference"
            questions.append(.init(variable: "CHART", prompt: prompt))
            words +=
                ["\"$CHART\""]
                + (owner.isSubchart ? [] : owner.version.map { ["--version", Phrase.shellQuoted($0)] } ?? [])
        }
        words += helmOptions + ["--reuse-values"] + (changed.values == nil ? [] : ["-f", path(PatchIndex.valuesName)])
        let orphans = changed.recreated.map(deletion)
        let command = words.joined(separator: " ")
        let trial = orphans.isEmpty ? [] : ["\(command) --dry-run=server >/dev/null"]
        return [Step(script: trial, questions: questions)] + orphans + [Step(script: [command] + releasesOfScale)]
    }

    /// `kubectl scale` has taken the field `replicas`, so Helm 4 would refuse to change it.
    private var releasesOfScale: [String] {
        guard proposals.contains(where: { $0.kind == .anotherReplica }) else { return [] }
        return (deployment?.roster.sets ?? []).map {
            "await 'Helm owns the replicas' disown_fields \(Phrase.shellQuoted($0.name)) kubectl"
        }
    }

    /// The API server drops a field that the installed CRD lacks, and only warns.
    private var resourceCheck: [Step] {
        guard case .resource = changed.owner else { return [] }
        return layout.patches.flatMap { patch($0).script }.map { command in
            Step(script: [
                "\(command) --dry-run=server --warnings-as-errors ||",
                "  fail 'the CRD does not accept this patch: run rehearse again, with the operator in the input'",
            ])
        }
    }

    // MARK: The rollout

    /// Waits for a rollout that the script does not control.
    private var waits: [Step] {
        if case .resource = changed.owner { return [.manual("wait until the operator has replaced every pod")] }
        guard case .kubernetes(let grown) = after.deployment else { return [] }
        return grown.roster.sets.map { set -> Step in
            let name = Self.resource(set)
            guard set.rollsOutByItself else {
                return .manual(
                    "\(name) does not replace its pods automatically (updateStrategy): lower its partition or delete "
                        + "the pods, one at a time, and wait each time until all replicas are in sync")
            }
            return Step(script: ["await_rollout \(Phrase.shellQuoted(name)) \(max(1, set.replicas))"])
        }
    }

    /// A rollout may move pods and roles. The script then makes the losses safe that some choice of roles makes safe in
    /// the forecast, so it never leaves a fatal layout behind that it could avoid.
    private var roles: [Step] {
        // The planned commands assume a placement, and could do harm with another.
        let hasPlanned = proposals.flatMap(\.steps).contains { $0.role == .afterRollout }
        let planned =
            hasPlanned
            ? [Step.manual("run rehearse on the cluster again, for the roles that fit the new placement")] : []
        guard method != .none, after.shape.isReplicated,
            deployment?.login.obstacle(toRunning: Proposal.Kind.handoverCommands) == nil,
            deployment?.roster.sets.allSatisfy({ $0.controller != .deployment }) == true
        else { return planned }
        let state = ClusterState(after)
        let (now, zones) = (state.situations.likeliest, state.domains.filter { $0.key == Safeguards.zoneKey })
        let best = Promotions(spreading: now, workers: state.workers, domains: zones)?.result ?? now
        guard state.workers.allSatisfy({ best.losing(worker: $0).recovers }) else { return planned }
        let coversZones = !zones.isEmpty && zones.allSatisfy { best.losing($0).recovers }
        return [ServerShell(after).securing(coversZones ? ["worker", "zone"] : ["worker"])]
    }
}
