import Assessment
import Foundation
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import PlannerTests
@testable import Planning
@testable import Requests
@testable import WhatIfAnswers

/// Plans for drawn clusters, and judges each written patch as a user would: with the overview and `diff`.
/// `PLAN_SEEDS=30` draws more clusters.
@Suite("Every plan ends green or says why not, and does no harm")
struct PlanPropertyTests {
    @Test(arguments: DrawnCluster.seeds)
    func plan(seed: Int) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-plan-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let study = try PlanStudy(DrawnCluster(seed: seed), in: folder)
        let (context, summary) = (Comment("\(study.cluster)"), try #require(study.before.plan))
        try #require(!study.plan.steps.isEmpty, "no drawn cluster has a hook: \(study.cluster)")

        let patch = try study.write(study.plan.fixes, as: "fix")
        let after = try study.overview(with: patch, scope: .everything)
        #expect(after.fixes.map(\.title) == [], context)
        #expect(Set(after.misses.keys).isSubset(of: summary.left.map(\.id)), "\(after.misses): \(study.cluster)")
        // No manifest shows the order in which masters and replicas restart.
        let needRoles = study.cluster.form == .dump ? [] : ["rolling-restart", "upgrade-workers"]
        let undecided = Set(after.events.filter { $0.status == .unknown }.map(\.id))
        #expect(
            study.plan.recipe.kinds.contains(.safeRoles) || undecided.isSubset(of: needRoles + summary.left.map(\.id)),
            context)
        #expect(summary.meetsGoal == summary.left.isEmpty && summary.left.allSatisfy { !$0.reason.isEmpty }, context)
        // A layout that is fatal today can't become so, and has no such warning.
        let drifting = after.events.filter { $0.onlyDrifts == true }.map(\.id)
        #expect(after.exceeding(study.before).allSatisfy(drifting.contains), context)
        #expect(try !study.plan.trades.isEmpty || study.isAcceptedByDiff(patch), context)

        // The PDB that goes with worker-spread guards against runs that are too rare for this test.
        let kinds = study.plan.recipe.kinds
        // The events judge only servers, so a step for clients is needed if they get old addresses today.
        #expect(!kinds.contains(.announceAddress) || study.keepsOldAddresses, context)
        for kind in kinds.subtracting([.announceAddress])
        where kind != .disruptionBudget || !kinds.contains(.hostnameSpread) {
            let smaller = try study.write(study.fixes(without: kind), as: "without-\(kind)")
            let result = try study.overview(with: smaller, scope: .events)
            let isLessCertain = result.events.contains { $0.status == .unknown && !undecided.contains($0.id) }
            let isNeeded = try !result.exceeding(after).isEmpty || isLessCertain || !study.isAcceptedByDiff(smaller)
            #expect(isNeeded, "\(kind) is not needed: \(study.cluster)")
        }
    }
}

/// A cluster's files and its plan.
private struct PlanStudy {
    let cluster: DrawnCluster
    let before: ClusterOverview
    private let report: PlanReport
    private let folder: URL
    private let options: StudyOptions

    init(_ cluster: DrawnCluster, in folder: URL) throws {
        (self.cluster, self.folder) = (cluster, folder)
        let input = try ClusterInput(cluster.write(into: folder), overrides: cluster.overrides)
        options = StudyOptions(input, runs: 12, threads: 2)
        let first = try OverviewSurvey(options: options, scope: .everything).reports()[0]
        (before, report) = (first.overview, try #require(first.plan))
    }

    var plan: Plan { report.plan }

    var keepsOldAddresses: Bool { report.today.model.kubernetes?.clientEndpoint == .savedAddress }

    func overview(with patch: String, scope: OverviewSurvey.Scope) throws -> ClusterOverview {
        var options = options
        options.input.paths.append(patch)
        return try OverviewSurvey(options: options, scope: scope).answer().result.clusters[0]
    }

    /// The other steps are made again, because their commands may depend on the one that is left out.
    func fixes(without kind: Proposal.Kind) -> [Proposal] {
        FixBuilder(report.today.state, report.reader).sequence(plan.recipe.removing(kind)).fixes
    }

    /// - Returns: the path of the patch's folder.
    func write(_ fixes: [Proposal], as name: String) throws -> String {
        let path = folder.appending(path: name).path
        _ = try PlannedPatch(fixes: fixes, reader: report.reader, input: options.input).write(to: path)
        return path
    }

    func isAcceptedByDiff(_ patch: String) throws -> Bool {
        var survey = DiffSurvey(options, sides: [patch])
        survey.gate = try DiffGate(failOn: ["worse"], accept: [], policy: nil)
        return try survey.answer().result.gate?.passed == true
    }
}

extension ClusterOverview {
    /// The severity of each kind of event that is not green: 3 for DOWN, 2 for WARN, and 1 for mere drift.
    fileprivate var misses: [String: Int] {
        let severities: [EventStatus: Int] = [.down: 3, .warn: 2]
        return Dictionary(
            events.compactMap { event in severities[event.status].map { (event.id, event.onlyDrifts == true ? 1 : $0) }
            }
        ) {
            max($0, $1)
        }
    }

    /// The events that are more severe than in another overview.
    fileprivate func exceeding(_ other: ClusterOverview) -> [String] {
        misses.filter { $0.value > other.misses[$0.key] ?? 0 }.keys.sorted()
    }
}
