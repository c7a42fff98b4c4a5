import Assessment
import Parallelism
import Studies
import Survival
import Synchronization
import SystemModel

/// A cluster with the patch of some fixes, read back from the changed files. Each part is computed when it is first
/// asked for.
final class Candidate: Sendable {
    let recipe: Recipe
    let sequence: FixSequence
    private unowned let pool: CandidatePool
    private let knownPatch = Once<PatchedModel?>()
    private let knownAssessment = Once<Assessment>()
    private let knownYear = Once<YearOutlook?>()
    private let knownFindings = Once<[String]>()
    private let knownEvents = Memo<Sample, [OverviewEvent]>()

    fileprivate init(_ recipe: Recipe, _ sequence: FixSequence, _ pool: CandidatePool) {
        self.recipe = recipe
        self.sequence = sequence
        self.pool = pool
    }

    /// Nil if the patch can't be read back.
    var patched: PatchedModel? { knownPatch.value { pool.read(sequence) } }

    /// This and `year` share runs with the candidates that were asked before, so the first calls need a fixed order.
    var assessment: Assessment { knownAssessment.value { pool.assessment(of: self) } }

    var year: YearOutlook? { knownYear.value { pool.outlook(of: self) } }

    var newFindings: [String] { knownFindings.value { patched?.newFindings() ?? [] } }

    /// A number of runs of one kind of event.
    struct Sample: Hashable {
        let kind: FaultKind
        /// Nil for as many as the overview takes.
        let runs: Int?
    }

    /// The worst first.
    func events(_ sample: Sample) throws(Interrupted) -> [OverviewEvent] {
        try knownEvents.value(for: sample) { () throws(Interrupted) in
            let grouping = EventGrouping(assessment: assessment)
            guard grouping.isShown(sample.kind) else { return [] }
            guard let runs = sample.runs else {
                return grouping.events(try assessment.results(of: sample.kind)).worstFirst
            }
            return grouping.events(try assessment.results(of: sample.kind, runs: runs)).worstFirst
        }
    }
}

/// The candidates of one cluster. Those that differ only in fixes without effect on an event share that event's runs.
final class CandidatePool: Sendable {
    let builder: FixBuilder
    private let today: Assessment
    private let todaysYear: YearOutlook?
    private let reader: any PatchReader
    private let candidates = Memo<Recipe, Candidate>()
    /// The first assessment with the fixes that matter for an event.
    private let owners: Mutex<[FaultKind: [Recipe: Assessment]]>
    /// The first outlook with the fixes that matter for drains.
    private let outlooks: Mutex<[Recipe: YearOutlook]>

    init(_ today: Assessment, year: YearOutlook?, _ reader: any PatchReader) {
        self.today = today
        todaysYear = year
        self.reader = reader
        builder = FixBuilder(today.state, reader)
        owners = Mutex(Dictionary(uniqueKeysWithValues: FaultKind.allCases.map { ($0, [Recipe(): today]) }))
        outlooks = Mutex(year.map { [Recipe(): $0] } ?? [:])
    }

    /// The fixes of the recipe that don't apply are left out.
    subscript(wanted: Recipe) -> Candidate {
        let recipe = wanted.filter(builder.sequence(wanted).kinds.contains)
        return candidates.value(for: recipe) { Candidate(recipe, builder.sequence(wanted), self) }
    }

    fileprivate func read(_ sequence: FixSequence) -> PatchedModel? {
        // A defect is removed by hand, so no patch shows the result.
        sequence.fixes.isEmpty || today.model.defect != nil
            ? PatchedModel(model: sequence.layout.model) : reader.read(sequence.fixes)
    }

    fileprivate func assessment(of candidate: Candidate) -> Assessment {
        guard !candidate.recipe.kinds.isEmpty, let patched = candidate.patched else { return today }
        var shared: [FaultKind: Assessment] = [:]
        for kind in FaultKind.allCases {
            shared[kind] = owners.withLock { $0[kind]?[candidate.recipe.affecting(kind)] }
        }
        let assessment = today.assessing(patched.model, sharingRunsWith: shared)
        for kind in FaultKind.allCases where shared[kind] == nil {
            owners.withLock { $0[kind]?[candidate.recipe.affecting(kind)] = assessment }
        }
        return assessment
    }

    fileprivate func outlook(of candidate: Candidate) -> YearOutlook? {
        guard !candidate.recipe.kinds.isEmpty else { return todaysYear }
        let relevant = candidate.recipe.affecting(.drain)
        let first = outlooks.withLock { $0[relevant] }
        let outlook = YearOutlook(candidate.assessment, drainingLike: first)
        if first == nil { outlooks.withLock { $0[relevant] = outlook } }
        return outlook
    }
}

extension Recipe {
    fileprivate func affecting(_ event: FaultKind) -> Recipe { filter { $0.traits.affects?.contains(event) ?? true } }
}
