import Alternatives
import Indirection
import ModelFile
import ModelSources
package import PatchFolders
import Patching
package import Planning
package import Requests
import Rollouts
import SavedText
import SystemModel
import Wording

/// The fixes of a plan, ready to be written as the folder of `--patch`. The folder has the changed files, the rollout
/// plan for `rehearse apply`, and a README.
package struct PlannedPatch {
    /// The command that shows the cluster with the patch.
    package struct Preview {
        let command: String
        let options: [String]

        package init(command: String = "overview", options: [String] = []) {
            self.command = command
            self.options = options
        }
    }

    let fixes: [Proposal]
    @Indirect private(set) var reader: FilePatchReader
    @Indirect private(set) var input: ClusterInput
    var preview: Preview
    /// The reason for each fix, if a planner has chosen them.
    var benefits: [String]
    /// The `--accept` arguments that the plan was made with. Later forecasts of the patch need them too.
    var acceptance: [String] = []
    /// A sentence about a part that the plan leaves to the user.
    package var omission: String?
    /// The changes that need further plans after this one; nil if there are none.
    package var later: LaterStages?
    /// The plan that takes the place of the fixes, if it can be made.
    @Indirect var order: OrderPlan?

    package init(
        fixes: [Proposal], reader: FilePatchReader, input: ClusterInput, preview: Preview = Preview(),
        benefits: [String] = [], omission: String? = nil, order: OrderPlan? = nil
    ) {
        self.fixes = fixes
        self.reader = reader
        self.input = input
        self.preview = preview
        self.benefits = benefits
        self.omission = omission
        self.order = order
    }

    package var isEmpty: Bool { fixes.isEmpty && later == nil }

    /// Writes the whole patch or nothing, and returns the lines that describe it.
    package func write(to folder: String) throws -> [String] {
        guard try !input.changesObjects else {
            throw UsageError(
                "--patch writes nothing, because --set changes the objects or the workers, and the plan would not "
                    + "fit the real cluster: make that change first, for example with rehearse what-if --patch")
        }
        if fixes.isEmpty, let later { return try later.writeFirst(to: folder, input, vouched: reader.vouched) }
        var remarks: [String] = []
        let search: String = "Look for the cause with \(input.followUp("overview"))"
        do {
            if let order { return try order.write(to: folder) }
        } catch let refusal as NoSafeWay {
            guard fixes.contains(where: { !$0.files.isEmpty || $0.volumeBytes != nil }) else {
                throw UsageError(
                    "--patch writes nothing, because no plan carries out the order: \(refusal.reason). \(search)")
            }
            remarks = ["No single plan carries out the whole order: \(refusal.reason)."]
        }
        let patch = contents(of: folder)
        let advice: [String] = order != nil && reader.cost(of: fixes)?.failure != nil ? [search] : []
        if let options = reader.loaded.optionsMissing(for: patch.files.map(\.text).joined(separator: "\n")) {
            throw UsageError(
                "--patch writes nothing, because the fix would contain a name that Helm has made up: "
                    + "render the chart with \(options)")
        }
        try PatchFolder(path: folder).write(patch.files)
        return remarks + patch.summary + advice
    }

    /// The files of the folder, and the lines that describe them. This simulates the rollout, unless its cost is
    /// cached.
    package func contents(of folder: String) -> (files: [PatchFolder.File], summary: [String]) {
        if fixes.isEmpty, let later { return ([], later.instructions(for: input)) }
        // A restart would undo settings that only the running servers have, so they are written to the files too.
        let keptFiles = FixRollout(fixes, of: reader.loaded).keptFiles
        let keepRunningSettings = Proposal(kind: .connection, title: "Keep the running settings", files: keptFiles)
        let changedFiles = reader.files(with: [keepRunningSettings] + fixes)
        let layout = PatchLayout(changedFiles, reader.loaded, outcome: reader.outcome(of: fixes))
        let rollout = PatchRollout(
            fixes, changedFiles, layout, model: reader.loaded, chart: input.chart, overrides: input.absoluteOverrides,
            patched: reader.loadedModel(with: fixes))
        var plan = rollout.plan
        plan.forecastOptions += acceptance
        if let later {
            plan.reminder = (([plan.reminder].compactMap(\.self)) + later.instructions(for: input)).joined(
                separator: " ")
        }
        // Without the running servers, the duration would be a guess, but a rollout that fails is still refused.
        let cost: RolloutCost? = reader.cost(of: fixes)
        plan.setCost(plan.servers.isEmpty && cost?.failure == nil ? nil : cost)
        var readme = PlanReadme(plan: plan, model: reader.loaded.model)
        readme.describe(rollout, benefits: benefits)
        let filesToApply = layout.files.filter { layout.changedPaths.contains($0.path) }
        let supportingFiles = layout.files.filter { !layout.changedPaths.contains($0.path) } + [readme.file]
        let recoveryFiles = rollout.recovery.map { [$0.file(isRecovery: true)] } ?? []
        let allFiles = plan.folder(applying: filesToApply) + supportingFiles + recoveryFiles
        return (allFiles, summary(of: folder, changedFiles, layout, rollout.steps, refusal: plan.refusal))
    }

    private func summary(
        of folder: String, _ files: ChangedFiles, _ layout: PatchLayout, _ steps: FixRollout, refusal: String?
    ) -> [String] {
        let changed = layout.changedPaths.joined(separator: ", ")
        var lines = [changed.isEmpty ? "\(folder): no file changes" : "\(folder): changed: \(changed)"]
        if files.values != nil {
            lines.append("values.yaml has values for \(files.owner.displayName): add them to your own.")
        }
        if layout.hasPostRenderer {
            lines.append(
                "No key is known in \(files.owner.displayName) for \(Phrase.list(files.unsupportedByChart)): "
                    + "kustomize/ has a post-renderer. "
                    + "Run later upgrades with sh kustomize/helm.sh in place of helm."
                    + (input.chart == nil ? " With --chart, Rehearse tries the usual keys." : ""))
        }
        lines += files.omissions.map { "Set by hand: \($0.what), because \($0.why)." }
        if !files.omissions.isEmpty, reader.loaded.model.kubernetes != nil {
            lines.append("The patch is incomplete without that, so its preview passes no gate.")
        }
        lines += [omission, steps.scriptRepair, steps.sentence(cost: reader.cost(of: fixes))].compactMap(\.self)
        lines.append("To preview the result\(later == nil ? "" : " of all stages"): \(previewInstruction(for: folder))")
        let apply = "rehearse apply \(Phrase.shellQuoted(folder))"
        if !steps.recovery.isEmpty { lines.append("To end the outage, without a restart: \(apply) --recover") }
        lines.append(
            refusal.map { "rehearse apply refuses \(Phrase.shellQuoted(folder)): \($0)" }
                ?? "To apply it: read \(folder)/\(PatchIndex.readmeName), and run \(apply)")
        return lines + (later?.instructions(for: input) ?? [])
    }

    private func previewInstruction(for folder: String) -> String {
        // The folder does not show the volumes that the user expands with a command.
        let sizes: [Int] = fixes.filter(\.filesAfterSteps.isEmpty).compactMap(\.volumeBytes)
        let volumes: [String] = sizes.map { "volume=\(AmountUnit.bytes.manifestText(Double($0)))" }
        let words: [String] = AlternativeReader.merging(volumes, with: later?.words ?? [])
        let added: [String] = [folder] + words.flatMap { ["--set", $0] }
        if input.arguments.contains(where: SourceFile.isPiped) {
            return "run the same command with \(added.map(Phrase.shellQuoted).joined(separator: " ")) after the input"
        }
        let arguments: [String] = input.paths + added + input.flags + preview.options + acceptance
        return CommandText.of(preview.command, arguments, input.overrides)
    }
}
