import FoundationEssentials
package import HelmCharts
import Indirection
import Kubernetes
import Manifests
package import ModelFile
import ModelSources
package import Patching
package import Planning
package import Rollouts
import Runbook
import SavedText
import SystemModel
import Wording

/// The plans of a patch folder: the steps of its fixes, with the files that they apply and the cluster to reach.
package struct PatchRollout {
    package let steps: FixRollout
    @Indirect private var changed: ChangedFiles
    @Indirect private(set) var layout: PatchLayout
    @Indirect private var loaded: LoadedModel
    /// The cluster as it is read back from the changed files.
    @Indirect private var patched: LoadedModel?
    private let chart: ChartSource?
    private let overrides: [String]

    package init(
        _ fixes: [Proposal], _ files: ChangedFiles, _ layout: PatchLayout, model: LoadedModel, chart: ChartSource?,
        overrides: [String], patched: LoadedModel? = nil
    ) {
        self.patched = patched
        steps = FixRollout(fixes, of: model)
        changed = files
        self.layout = layout
        loaded = model
        self.chart = chart
        self.overrides = overrides
    }

    package var recovery: RolloutPlan? { steps.recoveryPlan?.aimed(at: loaded, chart: chart, overrides: overrides) }

    package var plan: RolloutPlan {
        var plan = steps.plan(edits: manualEdits, patched: patched).aimed(
            at: loaded, chart: chart, overrides: overrides)
        guard plan.steps.contains(.applyChange) else { return plan }
        plan.change = change
        plan.reminder = reminder
        return plan
    }

    // MARK: The files

    private var manualEdits: [RolloutStep] {
        let omitted = changed.omissions.map {
            Step.manual("set \($0.what) by hand, because \($0.why)", details: $0.lines)
        }
        let configuration = layout.configuration.map {
            Step.manual("give every server the changed \($0) from this folder, or a restart undoes the change")
        }
        return (omitted + [configuration].compactMap(\.self)).flatMap(\.planned)
    }

    private var change: ObjectChange {
        var change = ObjectChange()
        change.manifests = layout.manifests
        // ConfigMaps are patched first, so that a pod that restarts finds the new configuration.
        let patches =
            layout.patches.filter { $0.kind == "ConfigMap" } + layout.patches.filter { $0.kind != "ConfigMap" }
        change.patches = patches.map { .init(resource: $0.resource, file: $0.path) }
        change.release = release
        change.recreated = changed.recreated.map { "statefulset/\($0)" }
        change.hasManualEdits = !manualEdits.isEmpty
        change.isSynced = chart?.gitOps != nil
        change.manualMarkers = changed.omissions.flatMap(\.lines).map { String($0.drop { $0 == " " }) }.filter {
            $0.hasPrefix(HookScript.markerPrefix)
        }
        change.fingerprints = loaded.fingerprints
        return change
    }

    private var release: ObjectChange.Release? {
        guard changed.values != nil || layout.hasPostRenderer, case .chart(let owner) = changed.owner else {
            return nil
        }
        // Without a name, helm template calls the release release-name.
        return ObjectChange.Release(
            name: chart?.release ?? owner.release.flatMap { $0 == "release-name" ? nil : $0 },
            chart: chart.map { URL(filePath: $0.chart).standardizedFileURL.path },
            version: chart != nil || owner.isSubchart ? nil : owner.version,
            valuesFiles: changed.values == nil ? [] : [PatchIndex.valuesName])
    }

    /// How the change gets into the user's repository.
    private var reminder: String {
        let verificationHint =
            "If kubectl diff then shows no change of the pod template, the next sync restarts nothing."
        switch changed.owner {
        case .user where layout.hasComponent:
            return "Make the same change in your repository, or the next deployment undoes it. With kustomize, copy "
                + "the folder \(PatchIndex.patchesName) there, and list it under components. \(verificationHint)"
        case .user:
            return
                "Copy the edited files into your repository, or the next deployment undoes the change. "
                + verificationHint
        case .chart:
            let kind = chart?.gitOps.map { "the \($0.kind)" }
            let values = "Merge \(PatchIndex.valuesName) into \(kind.map { "the values of \($0)" } ?? "your values")."
            let patches =
                kind.map { "Add the patches in kustomize/ to the post-renderer of \($0)." }
                ?? "Run each later upgrade as sh kustomize/helm.sh upgrade ..., whose patches override your values."
            var instructions: [String] = []
            if changed.values != nil { instructions.append(values) }
            if layout.hasPostRenderer { instructions.append(patches) }
            guard !instructions.isEmpty else { return "Keep the new objects in your repository." }
            return (instructions + ["Otherwise the next upgrade undoes the change."]).joined(separator: " ")
        case .resource: return "Make the same change wherever you keep \(changed.owner.displayName)."
        }
    }
}

extension LoadedModel {
    /// Digests with which `apply` detects that the live objects have changed since the plan was made.
    ///
    /// Only dumped objects and the user's plain manifests get one. Other objects may differ from the live ones
    /// anyway: a rendered chart lacks the values of Helm's `--set`, and an operator's objects are only modelled.
    package var fingerprints: [ObjectChange.Fingerprint] {
        let hasPlainManifests = if case .user = owner { true } else { false }
        return (editable.workloads.map(\.node) + editable.configMaps)
            .filter { hasPlainManifests || $0["metadata"]?["resourceVersion"] != nil }
            .flatMap { ObjectChange.Fingerprint.all(of: Fragment($0)) }
    }

    /// Manifests without a namespace go where the user's context puts them.
    fileprivate func namespace(with chart: ChartSource?) -> String? {
        guard let name = model.kubernetes?.roster.namespace else { return nil }
        if name == "default", chart != nil, chart?.namespace == nil, !hasDump { return nil }
        return name != "default" || statesNamespace ? name : nil
    }
}

extension RolloutPlan {
    /// The plan with the kubeconfig, context and namespace of its cluster. `kubectl rehearse` passes the first two
    /// in environment variables, so that the plan can't change another cluster than the one that was read.
    package func aimed(at loaded: LoadedModel, chart: ChartSource?, overrides: [String]) -> RolloutPlan {
        let environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        var plan = self
        plan.kubernetes?.kubeconfig = environment["REHEARSE_KUBECONFIG"]
        plan.kubernetes?.context = environment["REHEARSE_KUBE_CONTEXT"]
        plan.kubernetes?.namespace = loaded.namespace(with: chart)
        let forwardedPrefixes = ["demand.", "environment.redis.statefulSet="]
        plan.forecastOptions = overrides.filter { forwardedPrefixes.contains(where: $0.hasPrefix) }.flatMap {
            ["--set", $0]
        }
        return plan
    }

    /// The plan as JSON, for `rehearse apply`.
    package func file(isRecovery: Bool) -> PatchFolder.File {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        guard let json = try? encoder.encode(self) else { preconditionFailure("a plan has only finite numbers") }
        let name = isRecovery ? Self.recoveryFileName : Self.fileName
        return PatchFolder.File(path: name, text: String(decoding: json, as: UTF8.self) + "\n")
    }
}
