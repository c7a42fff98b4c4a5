import DiscreteEvent
import Foundation
import Kubernetes
import ModelFile
import SavedText
import Settings
import Statistics
import SystemModel
import TestSupport

@testable import Capacity

/// The shipped models, with the workload of the reference deployment.
enum ReferenceCapacity {
    static let models = Checkout.root.appending(path: "models")

    static func model(
        _ name: String = "two-nodes-six-pods", set: [String] = [], _ change: (inout Demand) -> Void = { _ in }
    ) throws -> CapacityModel {
        let directory = name.hasPrefix("/") ? name : models.appending(path: name).path
        let loaded = try ModelReader.read(directory: directory, overrides: set)
        var demand = try DemandReader.read(models.appending(path: "two-nodes-six-pods/demand.yaml").path)
        change(&demand)
        return CapacityModel(
            loaded.model, directives: try loaded.sizingDirectives(), volumeBytes: loaded.dataVolumeBytes,
            demand: demand)
    }
}
