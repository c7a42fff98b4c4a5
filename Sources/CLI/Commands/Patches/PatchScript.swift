import Advice
import Foundation
import Kubernetes
import ModelFile
import Runbook
import SystemModel
import Wording

/// The commands.sh of a patch: the steps of each fix, and the commands that apply the files.
struct PatchScript {
    private typealias Section = (title: String, steps: [Step])

    private let proposals: [Proposal]
    private let files: ChangedFiles
    private let layout: PatchLayout
    private let loaded: LoadedModel
    private let chart: ChartSource?
    private let deployment: KubernetesDeployment?

    init(_ proposals: [Proposal], _ files: ChangedFiles, _ layout: PatchLayout, model: LoadedModel, chart: ChartSource?)
    {
        (self.proposals, self.files, self.layout, loaded, self.chart) = (proposals, files, layout, model, chart)
        deployment = if case .kubernetes(let deployment) = model.model.deployment { deployment } else { nil }
    }

    var text: String {
        var script = StepScript(loaded.model)
        (script.namespace, script.kubectlOptions) = (namespace, Self.contextOptions(named: "--context"))
        script.asksForNamespace = loaded.isKustomized && !loaded.hasDump
        return script.text(of: withoutPlaceholderNames(sections).map { StepScript.Section($0.title, $0.steps) })
    }

    /// Without a release name, Helm renders the objects under made-up names, which no command may use.
    private func withoutPlaceholderNames(_ sections: [Section]) -> [Section] {
        guard case .chart = files.owner, chart?.release == nil, !loaded.hasDump else { return sections }
        func isUsable(_ step: Step) -> Bool { !step.script.contains { $0.contains("release-name-") } }
        guard !sections.allSatisfy({ $0.steps.allSatisfy(isUsable) }) else { return sections }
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

    /// Steps name today's masters, and a rollout may change these. So the files come last, unless a step needs them.
    private var sections: [Section] {
        let isOfOperator = if case .resource = files.owner { true } else { false }
        var sections: [Section] = []
        var isApplied = false
        for proposal in proposals {
            var steps: [Step] = []
            for step in proposal.steps {
                guard step.role == .applyingFiles || step.role == .scaling && isOfOperator else {
                    steps.append(step)
                    continue
                }
                if !isApplied { steps += application(reaching: proposal) }
                isApplied = true
            }
            sections.append((proposal.title, steps))
        }
        guard !isApplied, let last = proposals.last else { return sections }
        return sections + [("Apply the changed files", application(reaching: last))]
    }

    // MARK: Applying the files

    private func path(_ file: String) -> String { "\"$(dirname \"$0\")\"/\(Phrase.shellQuoted(file))" }

    private func application(reaching proposal: Proposal) -> [Step] {
        var steps = files.omissions.map {
            Step.manual("set \($0.what) by hand, because \($0.why)", details: $0.lines)
        }
        if let name = layout.configuration {
            steps.append(
                .manual("give every server the changed \(name) from this folder, or a restart undoes the change"))
        }
        let commands = upgrade + deletions + layout.manifests.map(apply) + layout.patches.map(patch)
        guard !commands.isEmpty else { return steps }
        let caution = proposals.lazy.compactMap(\.caution).first
        if let caution { steps.append(caution.hasPrefix("WARNING") ? .manual(caution) : .note(caution)) }
        return steps + commands + rollout(restartsPods: caution != nil, reaching: proposal) + [.note(reminder)]
    }

    private var reminder: String {
        switch files.owner {
        case .user: "make the same change wherever you keep the manifests, or the next deployment undoes it"
        case .chart: "pass the new values and patches to every later helm upgrade, or it undoes them"
        case .resource: "make the same change wherever you keep \(files.owner.displayName)"
        }
    }

    /// A file that states its namespaces may have several, so kubectl is given none.
    private func apply(_ file: String) -> Step {
        if loaded.statesNamespace, namespace != nil, !loaded.isKustomized {
            return Step(script: ["kubectl apply -f \(path(file))"])
        }
        // In the wrong namespace, kubectl would create a second cluster.
        let set = deployment?.roster.sets.first.flatMap { files.recreated.isEmpty ? Self.resource($0) : nil }
        return Step(
            script: (set.map { ["kube get \(Phrase.shellQuoted($0))"] } ?? []) + ["kube apply -f \(path(file))"])
    }

    private static func resource(_ set: StatefulSet) -> String {
        "\(set.controller == .deployment ? "deployment" : "statefulset")/\(set.name)"
    }

    /// kubectl can't add claims to a StatefulSet. Its pods keep running while it is created again.
    private var deletions: [Step] {
        let patched = layout.patches.map(\.name)
        return files.recreated.filter { !patched.contains($0) && files.values == nil }.map(deletion)
    }

    private func deletion(of set: String) -> Step {
        Step(script: ["orphan_set \(Phrase.shellQuoted("statefulset/\(set)"))"])
    }

    private func patch(_ patch: PatchLayout.Patch) -> Step {
        let resource = Phrase.shellQuoted(patch.resource)
        if patch.kind == "StatefulSet", files.recreated.contains(patch.name) {
            return Step(script: ["replace_set \(resource) \(path(patch.path))"])
        }
        let type = ["StatefulSet", "Deployment"].contains(patch.kind) ? "strategic" : "merge"
        return Step(script: ["kube patch \(resource) --type \(type) --patch-file \(path(patch.path))"])
    }

    /// `--reuse-values` keeps the release's values. The user's files would override what was given with `--set`.
    private var upgrade: [Step] {
        guard files.values != nil, case .chart(let owner) = files.owner else { return [] }
        func absolute(_ path: String) -> String { Phrase.shellQuoted(URL(filePath: path).standardizedFileURL.path) }
        var questions: [Step.Question] = []
        // Without a name, helm template calls the release release-name.
        let name = chart?.release ?? owner.release.flatMap { $0 == "release-name" ? nil : $0 }
        if name == nil { questions.append(.init(variable: "RELEASE", prompt: "the name of the Helm release")) }
        var words = ["helm", "upgrade", name.map(Phrase.shellQuoted) ?? "\"$RELEASE\""]
        if let chart {
            words.append(absolute(chart.chart))
        } else {
            let prompt = "the chart as you install it: a folder, REPOSITORY/NAME, or an oci:// reference"
            questions.append(.init(variable: "CHART", prompt: prompt))
            words +=
                ["\"$CHART\""]
                + (owner.isSubchart ? [] : owner.version.map { ["--version", Phrase.shellQuoted($0)] } ?? [])
        }
        words += ((namespace.map { ["-n", $0] } ?? []) + Self.contextOptions(named: "--kube-context")).map(
            Phrase.shellQuoted)
        words += ["--reuse-values", "-f", path(PatchIndex.valuesName)]
        let orphans = files.recreated.filter { name in !layout.patches.contains { $0.name == name } }.map(deletion)
        let command = words.joined(separator: " ")
        let trial = orphans.isEmpty ? [] : ["\(command) --dry-run=server >/dev/null"]
        return [Step(script: trial, questions: questions)] + orphans + [Step(script: [command])]
    }

    // MARK: The rollout

    private func rollout(restartsPods: Bool, reaching proposal: Proposal) -> [Step] {
        // A chart may restart its pods for any change of its configuration. A StatefulSet with new claims replaces no
        // pod.
        guard let deployment, restartsPods || files.values != nil, files.recreated.isEmpty else { return [] }
        if case .resource = files.owner { return [.manual("wait until the operator has replaced every pod")] }
        let after = if case .kubernetes(let changed) = proposal.model.deployment { changed } else { deployment }
        let waits = after.roster.sets.map { set -> Step in
            let name = Self.resource(set)
            guard set.rollsOutByItself else {
                return .manual(
                    "\(name) does not replace its pods automatically (updateStrategy): lower its partition or delete "
                        + "the pods, one at a time, and wait each time until all replicas are in sync")
            }
            return Step(script: ["await_rollout \(Phrase.shellQuoted(name)) \(max(1, set.replicas))"])
        }
        return waits + restoringRoles(of: proposal, after)
    }

    /// The rollout may have moved master roles, and the forecast is for the planned ones.
    private func restoringRoles(of proposal: Proposal, _ after: KubernetesDeployment) -> [Step] {
        let model = proposal.model
        guard model.shape.isReplicated, loaded.model.evidence.roles.source != .assumed, proposal.insteadOf == nil,
            let placement = after.placement, let workers = deployment?.objects.nodes.map(\.name)
        else { return [] }
        let shell = ServerShell(model)
        // New workers have placeholder names. New replicas were assigned masters according to their placement.
        let existing = Set(deployment?.roster.names ?? [])
        let places = placement.enumerated().compactMap { server, worker -> (Int, String)? in
            let matters = server < model.shape.masters || existing.contains(after.roster.name(of: server))
            return worker.flatMap { matters && workers.contains($0) ? (server, $0) : nil }
        }
        return shell.ifPlaced(
            places, (0..<model.shape.masters).map(shell.promote), areEssential: proposals.contains { $0.names != nil })
    }
}
