import Assessment
import ModelFile
import Parallelism
import Requests
import Results
import Survival
import SystemModel

/// Finds the events that a `what-if` change makes worse, apart from those that the user asked about. Each gets only a
/// few runs.
struct SideEffects {
    /// A median needs six runs to have an interval.
    private static let runs: Int = 6

    private let survey: OverviewSurvey
    private let sets: [String]?
    private let today: LoadedModel
    private let overviewOfToday = Once<ClusterOverview>()

    init(of question: WhatIfQuestion, today: LoadedModel, _ survey: OverviewSurvey, sets: [String]?) {
        let size = SampleSize(today.model)
        var survey = survey
        survey.options.requestedRuns = min(size.isLarge ? size.pilotRuns : Self.runs, survey.options.runCount)
        survey.findsBreakingPoints = false
        survey.onlyEvents = FaultKind.allCases.filter { kind in
            let isInQuestion = question.chains.contains { $0.text == kind.rawValue }
            let takesTooLong = size.isLarge && kind.visitsEveryPod
            return !isInQuestion && !takesTooLong
        }
        self.survey = survey
        self.sets = sets
        self.today = today
    }

    /// The other events that get worse.
    func regressions(in alternative: LoadedModel) throws -> [DiffResult.Change] {
        let before = try overviewOfToday.value { try overview(of: today) }
        return OverviewDifference(from: before, to: try overview(of: alternative)).changes.filter { change in
            change.verdict == .worse && survey.onlyEvents?.contains { $0.rawValue == change.id } == true
        }
    }

    private func overview(of loaded: LoadedModel) throws -> ClusterOverview {
        try DiffSurvey.complete(survey.report(of: loaded, sets: sets)).overview
    }
}
