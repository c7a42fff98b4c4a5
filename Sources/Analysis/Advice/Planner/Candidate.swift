import Assessment
import Availability
import Statistics
import Survival
import SystemModel

/// A cluster with the patch of some fixes, read back from the changed files. Each part is computed when it is first
/// asked for.
final class Candidate {
    let recipe: Recipe
    let sequence: FixSequence
    private unowned let pool: CandidatePool

    fileprivate init(_ recipe: Recipe, _ sequence: FixSequence, _ pool: CandidatePool) {
        (self.recipe, self.sequence, self.pool) = (recipe, sequence, pool)
    }

    /// Nil if the patch can't be read back.
    private(set) lazy var patched: PatchedModel? = pool.read(sequence)

    private(set) lazy var assessment: Assessment = pool.assessment(of: self)

    private(set) lazy var year: YearOutlook? = pool.outlook(of: self)

    private(set) lazy var newFindings: [String] = patched?.newFindings() ?? []

    private var knownEvents: [Sample: [OverviewEvent]] = [:]

    /// A number of runs of one kind of event.
    struct Sample: Hashable {
        let kind: FaultKind
        /// Nil for as many as the overview takes.
        let runs: Int?
    }

    /// The worst first.
    func events(_ sample: Sample) throws(Interrupted) -> [OverviewEvent] {
        if let events = knownEvents[sample] { return events }
        let (grouping, results): (EventGrouping, [FaultResult])
        grouping = EventGrouping(assessment: assessment)
        guard grouping.isShown(sample.kind) else { return [] }
        if let runs = sample.runs {
            results = try assessment.results(of: sample.kind, runs: runs)
        } else {
            results = try assessment.results(of: sample.kind)
        }
        let events = grouping.events(results).worstFirst
        knownEvents[sample] = events
        return events
    }
}

/// The candidates of one cluster. Those that differ only in fixes without effect on an event share that event's runs.
final class CandidatePool {
    let builder: FixBuilder
    private let today: Assessment
    private let todaysYear: YearOutlook?
    private let reader: any PatchReader
    private var candidates: [Recipe: Candidate] = [:]
    /// The first assessment with the fixes that matter for an event.
    private var owners: [FaultKind: [Recipe: Assessment]] = [:]
    private var outlooks: [Recipe: YearOutlook] = [:]

    init(_ today: Assessment, year: YearOutlook?, _ reader: any PatchReader) {
        (self.today, todaysYear, self.reader) = (today, year, reader)
        builder = FixBuilder(today.state, reader)
        for kind in FaultKind.allCases { owners[kind] = [Recipe(): today] }
        outlooks[Recipe()] = year
    }

    /// The fixes of the recipe that don't apply are left out.
    subscript(wanted: Recipe) -> Candidate {
        let recipe = wanted.filter(builder.sequence(wanted).kinds.contains)
        let candidate = candidates[recipe] ?? Candidate(recipe, builder.sequence(wanted), self)
        candidates[recipe] = candidate
        return candidate
    }

    fileprivate func read(_ sequence: FixSequence) -> PatchedModel? {
        // A defect is removed by hand, so no patch shows the result.
        sequence.fixes.isEmpty || today.model.defect != nil
            ? PatchedModel(model: sequence.layout.model) : reader.read(sequence.fixes)
    }

    fileprivate func assessment(of candidate: Candidate) -> Assessment {
        guard !candidate.recipe.kinds.isEmpty, let patched = candidate.patched else { return today }
        let assessment = today.assessing(patched.model)
        for kind in FaultKind.allCases {
            let relevant = candidate.recipe.affecting(kind)
            if let owner = owners[kind]?[relevant] {
                assessment.share(kind, with: owner)
            } else {
                owners[kind]?[relevant] = assessment
            }
        }
        return assessment
    }

    fileprivate func outlook(of candidate: Candidate) -> YearOutlook? {
        guard !candidate.recipe.kinds.isEmpty else { return todaysYear }
        let relevant = candidate.recipe.affecting(.drain)
        let outlook = YearOutlook(candidate.assessment, drainingLike: outlooks[relevant])
        if outlooks[relevant] == nil { outlooks[relevant] = outlook }
        return outlook
    }
}

extension Recipe {
    fileprivate func affecting(_ event: FaultKind) -> Recipe { filter { $0.traits.affects?.contains(event) ?? true } }
}
