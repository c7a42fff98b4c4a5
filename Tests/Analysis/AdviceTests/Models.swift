import Assessment
import Foundation
import ModelFile
import Planning
import Survival
import SystemModel
import TestSupport

@testable import Studies

/// The shipped models, by name.
enum Models {
    static let directory = Checkout.path("models")

    static func load(_ name: String, _ overrides: String...) throws -> SystemModel {
        try ModelReader.read(directory: "\(directory)/\(name)", overrides: overrides).model
    }
}

extension Assessment {
    convenience init(_ model: SystemModel, runs: Int = 4, isFixed: Bool = true) {
        self.init(ClusterState(model), Effort(runCount: runs, isFixed: isFixed, seed: 1, threads: 2))
    }

    /// The losses of all workers and zones, as simulated.
    func losses() throws -> WorkerLosses {
        WorkerLosses(state, try results(of: .loseWorker) + results(of: .loseZone))
    }
}

extension SafetyTable {
    init(_ model: SystemModel) { self.init(ClusterState(model)) }
}
