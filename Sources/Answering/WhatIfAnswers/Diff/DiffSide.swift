import Assessment
import Availability
import Capacity
import ClusterAnswers
import InputFields
import ModelFile
import Requests
import Results
import Studies
import Survival

/// One version of one cluster.
struct DiffSide {
    private typealias Source = (survey: OverviewSurvey, sets: [String]?, assessment: Assessment)

    var overview: ClusterOverview
    /// Nil for a saved overview.
    var loaded: LoadedModel?
    /// Nil for a saved overview, which has only a summary of the year.
    var year: YearForecast?
    /// Findings besides those of the model.
    var findings: [Finding] = []
    var limits: [LimitForecast] = []
    var doubt: LimitDoubt?
    /// The result of `--fail-on clients:LIMIT`, if it was given.
    var clientCondition: OverviewResult.Condition?
    /// What is needed to add runs; nil for a saved overview.
    private var source: Source?

    init(saved overview: ClusterOverview) { self.overview = overview }

    /// - Parameter sets: the StatefulSets with which `survey` selected the cluster.
    init(_ report: OverviewReport, of survey: OverviewSurvey, sets: [String]?) {
        overview = report.overview
        loaded = report.loaded
        year = report.year
        limits = report.limits
        doubt = report.doubt
        clientCondition = report.clientCondition
        source = (survey, sets, report.study.assessment)
    }

    /// The IDs of the events that differ in too few runs to tell the change from chance.
    func doubtfulEvents(comparedWith old: DiffSide) -> [String] {
        let runs: Int? = [old, self].compactMap(\.loaded).map { SampleSize($0.model).leastToCompare }.min()
        return OverviewDifference.doubtfulEvents(from: old.overview, to: overview, runs: runs ?? 0)
    }

    /// Both versions of a cluster, with more runs of the standard events that may differ only by chance.
    static func confirmed(_ old: DiffSide, _ new: DiffSide) throws(Interrupted) -> (old: DiffSide, new: DiffSide) {
        let kinds = Set(new.doubtfulEvents(comparedWith: old).compactMap(FaultKind.init))
        return kinds.isEmpty ? (old, new) : (try old.confirming(kinds), try new.confirming(kinds))
    }

    private func confirming(_ kinds: Set<FaultKind>) throws(Interrupted) -> DiffSide {
        guard var source, let loaded else { return self }
        source.survey.firstRuns = FirstRuns(assessment: source.assessment, confirming: kinds)
        let report: OverviewReport = source.survey.report(of: loaded, sets: source.sets)
        guard report.isComplete else { throw Interrupted() }
        var side = DiffSide(report, of: source.survey, sets: source.sets)
        side.findings = findings
        return side
    }
}
