import Assessment
import ModelFile
import ModelSources
import Statistics
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import Planning
@testable import Requests
@testable import Studies

extension SystemModel {
    /// Every fix that applies to this model.
    func proposals(homes: [DataDirectory] = [], processor: CPUProposal? = nil) -> [Proposal] {
        Proposal.Kind.allCases.compactMap(Proposals(ClusterState(self), homes: homes, processor: processor).proposal)
    }

    func proposal(_ kind: Proposal.Kind, homes: [DataDirectory] = []) throws -> Proposal {
        try #require(Proposals(ClusterState(self), homes: homes).proposal(kind))
    }

    /// The commands and the YAML of a fix.
    func instructions(_ kind: Proposal.Kind, homes: [DataDirectory] = []) throws -> [String] {
        try proposal(kind, homes: homes).instructions(for: self)
    }

    /// The workers, the placement and the roles after a fix.
    func layout(after kind: Proposal.Kind) throws -> SystemModel { try #require(try proposal(kind).layout) }

    /// The median and the p99 of each event's downtime, before and after a change.
    func downtimes(of events: [FaultKind], afterChangeTo changed: SystemModel, runs: Int = 4) throws -> [Measure] {
        let before = Assessment(self, runs: runs)
        let after: Assessment = before.assessing(changed)
        return try events.flatMap { kind -> [Measure] in
            guard let old = try before.results(of: kind, runs: runs).worst?.downtime,
                let new = try after.results(of: kind, runs: runs).worst?.downtime
            else { return [] }
            return [
                Measure(name: "\(kind.rawValue) p50", unit: .duration, before: old.p50, after: new.p50),
                Measure(name: "\(kind.rawValue) p99", unit: .duration, before: old.p99, after: new.p99),
            ]
        }
    }
}

extension Planner {
    /// A planner that reads its patches back from the model at a path, as the commands do.
    convenience init(
        at path: String = "\(Models.directory)/two-nodes-six-pods", _ overrides: [String] = [],
        goal: PlanGoal = PlanGoal(), runs: Int = 4, threads: Int = 2
    ) throws {
        let loaded = try ModelReader.read([path], overrides: overrides)
        let rereader = ModelRereader { try? ModelReader.read(ModelInput([path], overrides: overrides, patch: $0)) }
        self.init(
            Assessment(ClusterState(loaded.model), Effort(runCount: runs, seed: 1, threads: threads)), goal: goal,
            reader: FilePatchReader(loaded, rereader, adjust: \.model))
    }

    /// The cluster with the patch of these fixes.
    func model(with kinds: Set<Proposal.Kind>) throws -> SystemModel {
        let candidate = pool[Recipe(kinds: kinds)]
        try #require(candidate.recipe.kinds == kinds)
        return try #require(candidate.patched).model
    }
}

extension PlanGoal {
    init(only events: Set<FaultKind>) {
        self.init()
        self.events = events
    }
}

extension StudyOptions {
    init(model name: String, runs: Int) throws {
        self.init(try ClusterInput(["\(Models.directory)/\(name)"]), runs: runs, threads: 2)
    }
}
