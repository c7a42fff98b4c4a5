import Assessment
import Parallelism
import Studies
import Survival
import Synchronization
import SystemModel

/// One option in the search for a plan: today's cluster with a set of fixes (a `Recipe`). The fixes are applied to the
/// input files and read back, so that the simulation judges the patch that the user gets. Each result is computed on
/// first use and cached.
final class Candidate: Sendable {
    let recipe: Recipe
    let sequence: FixSequence
    private unowned let pool: CandidatePool
    private let cachedPatch = Once<PatchedModel?>()
    private let cachedAssessment = Once<Assessment>()
    private let cachedYear = Once<YearOutlook?>()
    private let cachedFindings = Once<[String]>()
    private let cachedEvents = Memo<Sample, [OverviewEvent]>()

    fileprivate init(_ recipe: Recipe, _ sequence: FixSequence, _ pool: CandidatePool) {
        self.recipe = recipe
        self.sequence = sequence
        self.pool = pool
    }

    /// Nil if the patch can't be read back.
    var patched: PatchedModel? { cachedPatch.value { pool.read(sequence) } }

    /// `assessment` and `year` reuse the runs of candidates on which they were used earlier. For reproducible results,
    /// the first use on each candidate must happen in a fixed order. If `patched` is nil, they describe today's
    /// cluster, so check that first.
    var assessment: Assessment { cachedAssessment.value { pool.assessment(of: self) } }

    var year: YearOutlook? { cachedYear.value { pool.outlook(of: self) } }

    var newFindings: [String] { cachedFindings.value { patched?.newFindings() ?? [] } }

    /// A number of runs of one kind of event.
    struct Sample: Hashable {
        let kind: FaultKind
        /// Nil for as many as the overview takes.
        var runs: Int?
        /// Whether each of several similar workers or masters gets a run, even if that takes more runs.
        var coversClasses: Bool = true
    }

    /// The simulated results of one kind of event, the worst first; empty if the overview does not show that kind.
    func events(_ sample: Sample) throws(Interrupted) -> [OverviewEvent] {
        try cachedEvents.value(for: sample) { () throws(Interrupted) in
            let grouping = EventGrouping(assessment: assessment)
            guard grouping.isShown(sample.kind) else { return [] }
            guard let runs = sample.runs else {
                return grouping.events(try assessment.results(of: sample.kind)).worstFirst
            }
            let results = try assessment.results(of: sample.kind, runs: runs, coversClasses: sample.coversClasses)
            return grouping.events(results).worstFirst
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
    /// The assessment whose runs later candidates reuse, by kind of fault and then by the fixes that affect that kind.
    private let firstAssessments: Mutex<[FaultKind: [Recipe: Assessment]]>
    /// The yearly forecast whose drains later candidates reuse, by the fixes that affect drains.
    private let firstOutlooks: Mutex<[Recipe: YearOutlook]>

    init(_ today: Assessment, year: YearOutlook?, _ reader: any PatchReader) {
        self.today = today
        todaysYear = year
        self.reader = reader
        builder = FixBuilder(today.state, reader)
        firstAssessments = Mutex(Dictionary(uniqueKeysWithValues: FaultKind.allCases.map { ($0, [Recipe(): today]) }))
        firstOutlooks = Mutex(year.map { [Recipe(): $0] } ?? [:])
    }

    /// The candidate for a recipe, without the fixes that don't apply. Equal recipes give the same object.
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
            shared[kind] = firstAssessments.withLock { $0[kind]?[candidate.recipe.affecting(kind)] }
        }
        let assessment = today.assessing(patched.model, sharingRunsWith: shared)
        for kind in FaultKind.allCases where shared[kind] == nil {
            firstAssessments.withLock { $0[kind]?[candidate.recipe.affecting(kind)] = assessment }
        }
        return assessment
    }

    fileprivate func outlook(of candidate: Candidate) -> YearOutlook? {
        guard !candidate.recipe.kinds.isEmpty else { return todaysYear }
        let fixesAffectingDrains = candidate.recipe.affecting(.drain)
        let earlierOutlook = firstOutlooks.withLock { $0[fixesAffectingDrains] }
        let outlook = YearOutlook(candidate.assessment, drainingLike: earlierOutlook)
        if earlierOutlook == nil { firstOutlooks.withLock { $0[fixesAffectingDrains] = outlook } }
        return outlook
    }
}

extension Recipe {
    /// Only the fixes that can change the result of this event.
    fileprivate func affecting(_ event: FaultKind) -> Recipe { filter { $0.traits.affects?.contains(event) ?? true } }
}
