import Capacity
import Kubernetes
package import ModelFile
import ModelSources
package import PatchFolders
import Patching
import Planning
import RedisCluster
package import Requests
import Rollouts
import Runbook
import SavedText
package import Sizing
import Survival
import SystemModel

/// The form in which a design is deployed: plain manifests, or values for a chart.
package protocol DesignForm {
    /// A cluster with the engine and the configuration to size for.
    var sample: LoadedModel { get }
    /// Whether the deployed objects join the servers into a Redis cluster by themselves, as a chart does.
    var createsCluster: Bool { get }

    /// The files to deploy, and the steps that install them.
    ///
    /// - Parameter plan: the files that describe the workers, the roles and the workload.
    func deployment(of design: ClusterDesign, plan: [PatchFolder.File]) throws -> DesignDeployment

    /// Reads a folder that has the files of `deployment` and of the plan.
    func read(_ folder: String) throws -> LoadedModel

    /// The words that name such a folder as a model on the command line.
    func arguments(reading folder: String) -> [String]
}

/// The files of a design in one `DesignForm`, and how to install them.
package struct DesignDeployment {
    var files: [PatchFolder.File]
    var installation: ObjectChange
    var manualSteps: [Step]
    var notes: [String] = []
}

/// Generates all files of a design. It reads them back from a temporary folder, so that the cluster that is verified is
/// the one that the user will deploy.
package struct DesignWriter {
    package struct Written {
        package let files: [PatchFolder.File]
        package let loaded: LoadedModel
        package let policy: Gate
        package let notes: [String]
        /// The temporary folder from which `loaded` was read. It no longer exists, but paths in `loaded` name it.
        package let folder: String
    }

    package let form: any DesignForm
    let settings: DesignSettings
    /// The goal that the design must meet.
    let gate: Gate
    /// The number of months of workload growth that the design is sized for.
    let months: Double?

    package init(form: any DesignForm, settings: DesignSettings, gate: Gate, months: Double?) {
        self.form = form
        self.settings = settings
        self.gate = gate
        self.months = months
    }

    package func write(_ design: ClusterDesign) throws -> Written {
        let site = PlannedSite(design, name: settings.name)
        let planFiles = planFiles(site)
        let deployment = try form.deployment(of: design, plan: planFiles)
        let files = deployment.files + planFiles + [gate.policyFile]
        return try PatchFolder.withTemporary(files) { folder in
            let loaded = try form.read(folder)
            try checkSizes(of: loaded, design)
            let rollout = rollout(site, deployment, loaded.model)
            let readme = PlanReadme(plan: rollout, model: loaded.model).file
            return Written(
                files: files + [readme, rollout.file(isRecovery: false)], loaded: loaded,
                policy: try Gate(nil, file: "\(folder)/\(Gate.policyName)"),
                notes: deployment.notes, folder: folder)
        }
    }

    /// The files with the planned workers, roles and workload. They are in a subfolder, so that
    /// `kubectl apply -f FOLDER` does not create the Node objects.
    private func planFiles(_ site: PlannedSite) -> [PatchFolder.File] {
        let statefulSetName = ClusterState(form.sample.model).kubernetes?.roster.sets.first?.name ?? settings.name
        let comment = "The planned placement and roles. rehearse apply assigns the roles wherever the pods land."
        let environment = settings.inputs.environmentText(
            named: settings.name, spec: site.environment(statefulSet: statefulSetName), comments: [comment])
        return [
            .init(path: "plan/workers.yaml", text: site.workersText),
            .init(path: "plan/environment.yaml", text: environment),
            .init(path: "plan/demand.yaml", text: settings.inputs.demandText(after: months)),
        ]
    }

    /// Throws unless the written files have the design's sizes. A chart may ignore a value, and the gate would
    /// not notice that.
    private func checkSizes(of loaded: LoadedModel, _ design: ClusterDesign) throws {
        let deployment = ClusterState(loaded.model).kubernetes
        let checks: [(name: String, actual: Double?, expected: Double)] = [
            ("memory limit", deployment?.containers[0].limits.memoryBytes.map(Double.init), design.sizes.memoryLimit),
            ("maxmemory", try loaded.sizingDirectives().maxMemory, design.maxMemory),
            ("volume size", loaded.dataVolumeBytes.map(Double.init), design.volumeBytes),
            ("node timeout", Double(loaded.model.conf.nodeTimeout), Double(design.nodeTimeout)),
            ("number of pods", Double(loaded.model.shape.nodes), Double(design.layout.servers)),
        ]
        guard let wrong = checks.first(where: { $0.actual != $0.expected }) else { return }
        throw ModelError([
            Diagnostic(
                at: .start(of: "--goal"), "the files don't have the design's \(wrong.name)",
                "another value overrides it", instead: "remove that setting from your values")
        ])
    }

    private func rollout(_ site: PlannedSite, _ deployment: DesignDeployment, _ model: SystemModel) -> RolloutPlan {
        var plan = RolloutPlan(
            from: model, to: model,
            sections: [
                .init("Check the workers", [site.workerCheck]),
                .init("Create the objects", [.applyChange] + deployment.manualSteps.flatMap(\.planned)),
                // The plan creates the cluster only if the deployed objects don't.
                .init("Form the cluster", site.formation(createsCluster: !form.createsCluster)),
                .init("Verify the result", [.verify]),
            ])
        plan.precondition = .none
        plan.change = deployment.installation
        plan.change?.isInstallation = true
        plan.kubernetes?.namespace = settings.namespace
        plan.irreversible = "it creates a cluster, and Rehearse never deletes one"
        return plan
    }
}

/// A design as plain manifests.
package struct ManifestForm: DesignForm {
    package let sample: LoadedModel
    package let createsCluster = false
    private let settings: DesignSettings
    private let manifests: DesignManifests

    private static let fileName = "manifests.yaml"

    package init(_ settings: DesignSettings) throws {
        let manifests = DesignManifests(name: settings.name, namespace: settings.namespace, engine: settings.engine)
        let file = PatchFolder.File(path: Self.fileName, text: manifests.text(of: nil, directives: []))
        self.settings = settings
        self.manifests = manifests
        // The user's settings are passed as overrides, so that an error names the option and not a temporary file.
        sample = try PatchFolder.withTemporary([file]) {
            var input = ModelInput([$0], overrides: settings.modelOverrides)
            input.isForSizing = true
            return try ModelReader.read(input)
        }
    }

    package func deployment(of design: ClusterDesign, plan: [PatchFolder.File]) throws -> DesignDeployment {
        let text = manifests.text(of: design, directives: try settings.directives(of: design, like: sample))
        let withoutSafeguards = try PatchFolder.withTemporary(plan + [.init(path: Self.fileName, text: text)], read)
        let safeguards = PlannedSite(design, name: settings.name).safeguards(for: withoutSafeguards.model)
        let textWithSafeguards = withoutSafeguards.files(with: safeguards.change).texts.first?.value ?? text
        let release = settings.engine.release
        let caution = "The image is a release candidate, \(release). Choose a stable version with --set engine."
        var installation = ObjectChange()
        installation.manifests = [Self.fileName]
        installation.passwordSecret = settings.name
        return DesignDeployment(
            files: [.init(path: Self.fileName, text: textWithSafeguards)],
            installation: installation, manualSteps: safeguards.manualSteps,
            notes: release.contains("-rc") ? [caution] : [])
    }

    package func read(_ folder: String) throws -> LoadedModel { try ClusterInput([folder]).read() }

    package func arguments(reading folder: String) -> [String] { [folder] }
}

extension DesignSettings {
    /// The design's directives, and those of the user that it does not derive.
    func directives(of design: ClusterDesign, like sample: LoadedModel) throws -> [(name: String, value: String)] {
        var derived = design.directives(like: sample.model, try sample.sizingDirectives())
        // Without replicas, one lost pod would otherwise stop all shards.
        let coverage: String = "cluster-require-full-coverage"
        if design.layout.replicas == 0, !directives.contains(where: { $0.name == coverage }) {
            derived.append((coverage, "no"))
        }
        return directives.filter { directive in !derived.contains { $0.name == directive.name } } + derived
    }
}

extension Gate {
    /// The name of the policy file. Its extension keeps it from being read as a part of the model in the same folder.
    package static let policyName = "rehearse.policy"

    package var policyFile: PatchFolder.File {
        var lines = ["# The goal that these files were designed for. Pass this file to --policy."]
        lines += texts.map { $0.replacing(":", with: ": ") }
        lines += accepted.map { "accept \($0.key.rawValue): \($0.value)" }.sorted()
        if let acceptedLostKeys {
            let reason = acceptedLostKeys.isEmpty ? "it is a cache" : acceptedLostKeys
            lines.append("accept \(AcceptedRisk.lostKeys): \(reason)")
        }
        return PatchFolder.File(path: Self.policyName, text: lines.joined(separator: "\n") + "\n")
    }
}
