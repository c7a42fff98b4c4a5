import Assessment
import Foundation
import ModelFile
import Planning
import Statistics
import Survival
import SystemModel
import TestSupport
import Testing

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

extension WorkerLosses {
    /// The workers after whose loss writes are likelier to stay down than to resume.
    var fatal: [Loss] { losses.filter { $0.survived.value < 0.5 } }

    var fatalDomains: [Loss] { domains.filter { $0.survived.value < 0.5 } }
}

extension SystemModel {
    /// The effect of each worker's loss by the protocol's rules, in the likeliest placement.
    var workerLosses: [Situation.Loss] {
        let state = ClusterState(self)
        return state.workers.map { state.situations.likeliest.losing(worker: $0) }
    }

    /// The same for each zone or other fault domain.
    var domainLosses: [Situation.Loss] {
        let state = ClusterState(self)
        let situation: Situation = state.situations.likeliest
        return state.domains.map { domain in
            situation.losing { situation.workers[$0].map(domain.workers.contains) ?? false }
        }
    }

    func result(of fault: Fault, runs: Int = 8) throws -> FaultResult {
        try Assessment(self, runs: runs).result(of: fault, triesFullest: false)
    }

    func worstResult(of kind: FaultKind, runs: Int = 4) throws -> FaultResult {
        try #require(try Assessment(self, runs: runs).results(of: kind, runs: runs).worst)
    }
}
