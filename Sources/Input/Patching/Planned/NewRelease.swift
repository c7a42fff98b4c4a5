import Manifests
package import ModelFile
package import SystemModel

/// Values for the first installation of a chart whose keys are known.
package struct NewRelease: Sendable {
    package private(set) var values: Fragment = [:]
    private let table: KeyTable
    /// The keys under which the chart's values go, if it is a subchart.
    private let path: [String]

    /// Values that make a chart render a cluster, if it renders a single server by default.
    package static let clusterMode: Fragment = ["architecture": "cluster"]

    /// Nil if the model does not come from such a chart.
    package init?(of loaded: LoadedModel) {
        guard case .chart(let chart) = loaded.owner, let table = chart.table else { return nil }
        self.table = table
        path = chart.valuesPath
    }

    package mutating func add(_ more: Fragment) { values = values.overlaid(with: more) }

    package mutating func setSize(pods: Int, replicasPerMaster: Int) {
        for key in keys(of: .replicas) {
            let isPodCount = if case .podCount = key.source { true } else { false }
            values[at: path + key.path] = .plain("\(isPodCount ? pods : replicasPerMaster)")
        }
    }

    /// The resources replace the chart's preset, which may have a CPU limit.
    package mutating func setResources(_ resources: Fragment, volume: String) {
        for key in keys(of: .resources) { values[at: path + key.path] = resources }
        // All known charts have the size beside the key that enables persistence.
        for key in keys(of: .claims) {
            values[at: path + key.path] = .plain("true")
            values[at: path + key.path.dropLast() + ["size"]] = .string(volume)
        }
    }

    package mutating func removeDisruptionBudget() {
        // The first key is the one that enables it.
        for key in keys(of: .budget).prefix(1) { values[at: path + key.path] = .plain("false") }
    }

    private func keys(of setting: KeyTable.Setting) -> [KeyTable.Key] { table.alternatives[setting]?.first ?? [] }
}
