import FoundationEssentials
package import HelmCharts
import Manifests
package import ModelFile
import ModelSources
package import PatchFolders
import Patching
import Planning
package import Requests
import Rollouts
import SavedText
package import Sizing
import SystemModel
import Wording

/// Deploys a design (a planned new cluster) as a values file for one of the supported Helm charts.
package struct ChartForm: DesignForm {
    package let sample: LoadedModel
    package let createsCluster = true
    private let settings: DesignSettings
    private let chart: ChartSource
    private let input: ClusterInput
    /// The values that every design has.
    private let release: NewRelease

    private static let objectsName = "objects.yaml"

    package init(_ settings: DesignSettings, chart source: ChartSource, host: any StudyHost) throws {
        var chart = source
        chart.release = settings.name
        chart.namespace = settings.namespace
        input = try ClusterInput([], chart: chart, files: chart.files, host: host)
        var sampleInput = input.replacing(overrides: settings.modelOverrides).forReader
        var initialValues: Fragment = [:]
        var loaded = Result { try ModelReader.read(sampleInput) }
        if case .failure = loaded {
            // Some charts deploy a standalone server by default, so try again with cluster mode switched on.
            sampleInput.files.edited = [
                chart.name: try chart.render(extraValues: Fragment.file(of: [NewRelease.clusterMode]))
            ]
            if let cluster = try? ModelReader.read(sampleInput) {
                loaded = .success(cluster)
                initialValues = NewRelease.clusterMode
            }
        }
        sample = try loaded.get()
        guard var release = NewRelease(of: sample) else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: chart.chart), "unsupported chart",
                    "a design needs Bitnami's redis-cluster or valkey-cluster, or CloudPirates' redis",
                    instead: "leave out --chart to get plain manifests")
            ])
        }
        release.add(initialValues)
        self.settings = settings
        self.chart = chart
        self.release = release
    }

    package func deployment(of design: ClusterDesign, plan: [PatchFolder.File]) throws -> DesignDeployment {
        var release = release
        release.setSize(pods: design.layout.servers, replicasPerMaster: design.layout.replicas)
        release.setResources(design.resources, volume: design.volume)
        if !design.hasDisruptionBudget { release.removeDisruptionBudget() }
        // The safeguards depend on the rendered objects, so the chart is first rendered with the sizes alone.
        let modelWithSizes = try PatchFolder.withTemporary(plan + [valuesFile(release)], read)
        let safeguards = PlannedSite(design, name: settings.name).safeguards(for: modelWithSizes.model)
        let directives = try settings.directives(of: design, like: sample).map(FileChange.Edit.directive)
        let changed = modelWithSizes.files(with: FileChange(directives) + safeguards.change)
        release.add(changed.values ?? [:])
        var deployment = DesignDeployment(
            files: [valuesFile(release)], installation: installation, manualSteps: safeguards.manualSteps)
        if !changed.objects.isEmpty {
            deployment.files.append(.init(path: Self.objectsName, text: Fragment.file(of: changed.objects)))
            deployment.installation.manifests = [Self.objectsName]
        }
        // Patches of the chart's objects would be lost at the next upgrade, so the design is checked without them.
        if !changed.patches.isEmpty || !changed.omissions.isEmpty {
            let missing = changed.unsupportedByChart + changed.omissions.map(\.what)
            deployment.notes = [
                "The chart has no key for \(Phrase.list(missing)), so the goal was checked without that."
            ]
        }
        return deployment
    }

    private func valuesFile(_ release: NewRelease) -> PatchFolder.File {
        let comment = "Values for \(sample.owner.displayName). Pass this file after your own values."
        return .init(path: PatchIndex.valuesName, text: Fragment.file(of: [release.values], comments: [comment]))
    }

    private var installation: ObjectChange {
        func absolute(_ path: String) -> String { URL(filePath: path).standardizedFileURL.path }
        var change = ObjectChange()
        change.release = .init(
            name: settings.name, chart: absolute(chart.chart),
            valuesFiles: chart.valuesFiles.map(absolute) + [PatchIndex.valuesName])
        return change
    }

    package func read(_ folder: String) throws -> LoadedModel {
        var source = chart
        source.valuesFiles.append("\(folder)/\(PatchIndex.valuesName)")
        return try input.replacing(paths: [folder, chart.word]).read(with: [chart.name: try source.render()])
    }

    package func arguments(reading folder: String) -> [String] {
        let values = (chart.valuesFiles + ["\(folder)/\(PatchIndex.valuesName)"]).flatMap { ["-f", $0] }
        return [folder, "--chart", chart.chart] + values + ["--release", settings.name, "-n", settings.namespace]
    }
}
