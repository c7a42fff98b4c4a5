import Advice
import ArgumentParser
import Foundation
import ModelFile
import SystemModel
import Wording

/// `--patch`, for every command that proposes a change.
struct PatchOptions: ParsableArguments {
    @Option(
        name: .customLong("patch"),
        help: ArgumentHelp(
            "Write the fixes to a new folder: Helm values, a patch, or your manifests edited, and commands.sh, which "
                + "applies them.", valueName: "folder"), completion: .directory)
    var folder: String?

    /// The command that shows the cluster with the patch.
    struct Preview {
        var command = "overview"
        var options: [String] = []
    }

    func validate() throws {
        guard let folder else { return }
        if FileManager.default.fileExists(atPath: folder) {
            throw ValidationError("--patch \(Phrase.shellQuoted(folder)): already exists; choose a new folder")
        }
    }

    /// Writes the whole patch or nothing, and lists its contents on standard error.
    func write(_ proposals: [Proposal], of loaded: LoadedModel, from system: ModelOptions, preview: Preview = Preview())
        throws
    {
        guard let folder else { return }
        guard !proposals.isEmpty else {
            var reason = "there is no advice"
            if case .resource = loaded.owner {
                reason += " that \(loaded.owner.displayName) can express (rehearse advise lists what was tried)"
            }
            return Console.error("--patch: \(reason), so nothing was written")
        }
        let patch = try contents(proposals, of: loaded, from: system, preview: preview)
        try PatchFolder(path: folder).write(patch.files)
        for line in patch.summary { Console.error(line) }
    }

    /// The files of the folder, and the lines that describe them.
    func contents(
        _ proposals: [Proposal], of loaded: LoadedModel, from system: ModelOptions, preview: Preview = Preview()
    ) throws -> (files: [PatchFolder.File], summary: [String]) {
        let change = proposals.reduce(FileChange()) { $0 + $1.files + $1.filesAfterSteps }
        let chart = try system.chart()
        let files = ChangedFiles(change, of: loaded, rereader: system.rereader())
        let layout = PatchLayout(files, loaded, outcome: outcome(of: proposals, loaded))
        let script = PatchScript(proposals, files, layout, model: loaded, chart: chart)
        let all = layout.files + [.init(path: "commands.sh", text: script.text)]
        return (all, summary(files, layout, proposals, system, preview))
    }

    private func outcome(of proposals: [Proposal], _ loaded: LoadedModel) -> PatchOutcome {
        var settings = proposals.flatMap(\.settings)
        // The running servers get these by CONFIG SET, whatever the files say.
        for proposal in proposals where !proposal.steps.isEmpty {
            for case .directive(let name, let value) in proposal.files.edits { settings.append("\(name)=\(value)") }
        }
        let after = proposals.last.flatMap { $0.insteadOf == nil ? $0.model : nil }
        return PatchOutcome(from: loaded, to: after, settings: settings)
    }

    private func summary(
        _ files: ChangedFiles, _ layout: PatchLayout, _ proposals: [Proposal], _ system: ModelOptions,
        _ preview: Preview
    )
        -> [String]
    {
        let (folder, changed) = (folder ?? "", layout.changedPaths.joined(separator: ", "))
        var lines = [
            "\(folder): " + (changed.isEmpty ? "no file changes" : "changed: \(changed)")
        ]
        if files.values != nil {
            lines.append("values.yaml has values for \(files.owner.displayName): add them to your own.")
        }
        if !files.unsupportedByChart.isEmpty {
            lines.append(
                "No key is known in \(files.owner.displayName) for \(Phrase.list(files.unsupportedByChart)): "
                    + "kustomize/ has a patch "
                    + "for a post-renderer."
                    + (system.chartOptions.chart == nil ? " With --chart, Rehearse tries the usual keys." : ""))
        }
        lines += files.omissions.map { "Set by hand: \($0.what), because \($0.why)." }
        lines += [proposals.lazy.compactMap(\.caution).first].compactMap(\.self).map { caution in
            caution.hasPrefix("WARNING") ? "\(caution)." : "Note: \(caution)."
        }
        let forecast =
            system.paths.contains("-")
            ? "run the same command with \(Phrase.shellQuoted(folder)) after the input"
            : ResultEnvelope.command(preview.command, system.paths + [folder] + preview.options, system.overrides)
        return lines + [
            "To preview the result: \(forecast)", "To apply it: sh \(Phrase.shellQuoted(folder + "/commands.sh"))",
        ]
    }
}
