import ClusterAnswers
import Documents
import Indirection
import ModelFile
import PatchFolders
import Statistics
import SystemModel

/// An alternative with its comparison. Only the advice or the plan is missing for its result.
struct ComparedAlternative {
    /// The qualifications of the figures. `DiffResult.Alternative` describes the fields.
    struct Caveats {
        let assumptions: [String]
        var missing: [String] = []
        var remarks: [AnswerNote]?
        var peak: Double?
    }

    @Indirect private(set) var alternative: AlternativeCluster
    @Indirect private(set) var facts: ClusterFacts
    let headline: String
    let caveats: Caveats
    /// Nil if it can't run.
    @Indirect private(set) var sides: (today: WhatIfSide.Results, changed: WhatIfSide.Results)?

    /// - Parameters:
    ///   - choice: the conclusion, if the suggested command follows this one of several alternatives.
    ///   - plan: the outcome of `--patch`.
    func result(step: NextStep? = nil, choice: ValueChoice? = nil, plan: Result<WhatIfFolder, NoSafeWay>? = nil)
        -> DiffResult.Cluster
    {
        var folder: ChangeFolder?
        var noPlan: String?
        switch plan {
        case .success(.change(let changeFolder))?: folder = changeFolder
        case .failure(let refusal)?: noPlan = refusal.reason
        case .success(.steps)?, nil: break
        }
        // The plan's summary repeats the risk of a raised PodDisruptionBudget.
        let repeated: [String] = folder?.warnings ?? []
        var facts: ClusterFacts = facts
        facts.notes.removeAll(where: repeated.contains)
        let change: AlternativeCluster.Description = alternative.description
        let description = DiffResult.Alternative(
            label: change.label, shared: change.shared, design: change.design, settings: change.settings,
            assumptions: caveats.assumptions,
            events: change.events, otherRegressions: facts.otherRegressions, missing: caveats.missing,
            obstacle: change.obstacle, next: step?.command, isNext: choice != nil,
            keepsToday: choice?.keepsToday == true, isChosen: choice?.isChosen == true, fix: step?.fix,
            remarks: caveats.remarks?.filter { !repeated.contains($0.text) }, peak: caveats.peak,
            layoutBefore: sides?.today.diffSide.overview.topology, layout: sides?.changed.diffSide.overview.topology,
            defect: sides?.today.diffSide.overview.defect,
            restartRisk: sides?.today.report.loaded.model.restartRisk?.clause,
            allowedMinutes: sides?.today.diffSide.overview.slo.map {
                ((1 - $0.target) * YearSummary.minutesPerYear).rounded(decimals: 2)
            })
        return DiffResult.Cluster(
            facts, headline: headline, plan: folder?.cost, noPlan: noPlan, alternative: description)
    }
}

extension ComparedAlternative {
    /// An alternative with an obstacle has no figures.
    init(impossible alternative: AlternativeCluster, name: String) {
        let change: AlternativeCluster.Description = alternative.description
        self.init(
            alternative: alternative,
            facts: ClusterFacts(name: name, askedIDs: change.events, obstacle: change.obstacle),
            headline: "\(name): \(WhatIfHeadline.text(ofImpossible: change)).",
            caveats: Caveats(assumptions: change.assumptions), sides: nil)
    }
}
