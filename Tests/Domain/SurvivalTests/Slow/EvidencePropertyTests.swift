import Assessment
import Findings
import InputFields
import ModelFile
import Planning
import Randomness
import SavedText
import ScratchModels
import Statistics
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import Studies
@testable import SurvivalTests

/// Draws a true cluster, prints its files, drops some of them, and reads the rest with the real readers.
@Suite("With less evidence, a cluster that truly fails never passes")
struct EvidencePropertyTests {
    private static func read(_ cluster: TrueCluster, _ evidence: EvidenceKinds) throws -> LoadedModel? {
        let scratch = try ScratchModel()
        let files = cluster.files(evidence)
        for file in files { try scratch.write(file.text, to: file.name) }
        // A refused input does not pass either.
        return files.isEmpty ? nil : try? ModelReader.read(files.map { "\(scratch.path)/\($0.name)" })
    }

    private static func truths(_ cluster: TrueCluster) -> [(kind: FaultKind, survives: Bool)] {
        [
            (.loseWorker, cluster.survivesAnyWorker), (.loseZone, cluster.survivesAnyZone),
            (.freeze, cluster.survivesAnyMaster),
        ]
    }

    /// Each kind of evidence is dropped alone, and some are dropped together at random.
    private static func subsets(seed: Int) -> [EvidenceKinds] {
        var random = RandomStream(seed: 45, runNumber: UInt64(seed), purpose: .fault, entity: 0)
        return (0..<8).map { EvidenceKinds.all.subtracting(EvidenceKinds(rawValue: 1 << $0)) }
            + (0..<8).map { _ in EvidenceKinds(rawValue: random.below(256) | random.below(2)) }
    }

    @Test("With all the evidence, every verdict is the true one and assumes nothing", arguments: 0..<80)
    func fullEvidence(seed: Int) throws {
        let cluster = TrueCluster(seed: seed)
        let state = ClusterState(try #require(try Self.read(cluster, .all)).model, isStrict: true)
        for (kind, survives) in Self.truths(cluster) {
            let verdict = state.verdict(of: kind)
            #expect(survives ? verdict.isSurvival : verdict.harm != nil, "\(kind): \(verdict)")
        }
    }

    @Test(arguments: 0..<40)
    func partialEvidence(seed: Int) throws {
        let cluster = TrueCluster(seed: seed)
        // The rules must be able to refuse a pass without the scheduler's placements, which take long to sample.
        for evidence in Self.subsets(seed: seed) where evidence.contains(.pods) || cluster.servers.count <= 8 {
            guard let model = try Self.read(cluster, evidence)?.model else { continue }
            let (lenient, strict) = (ClusterState(model), ClusterState(model, isStrict: true))
            for (kind, survives) in Self.truths(cluster) where !survives {
                #expect(!strict.verdict(of: kind).isSurvival, "\(kind) with \(evidence)")
                guard case .survives(let proof) = lenient.verdict(of: kind) else { continue }
                // Without --strict only a listed assumption may be the cause, never unknown structure.
                #expect(!Set(proof.assumptions).isDisjoint(with: cluster.falseAssumptions), "\(kind) with \(evidence)")
            }
        }
    }

    @Test("The drawn clusters include safe and unsafe ones, so that neither property holds trivially")
    func coverage() {
        let clusters = (0..<40).map(TrueCluster.init)
        for survives in [\TrueCluster.survivesAnyWorker, \.survivesAnyZone, \.survivesAnyMaster] {
            #expect((3...37).contains(clusters.count { $0[keyPath: survives] }))
        }
    }

    @Test("The gate, the overview, check and watch's losses agree", arguments: 0..<16)
    func commandsAgree(seed: Int) throws {
        let cluster = TrueCluster(seed: seed)
        let evidence = seed.isMultiple(of: 2) ? EvidenceKinds.all : [.manifests, .pods, .nodes, .job, .configuration]
        let loaded = try #require(try Self.read(cluster, evidence))
        let state = ClusterState(loaded.model)
        let assessment = Assessment(state, Effort(runCount: 2, seed: 1, threads: 1))
        var report = OverviewReport(
            loaded: loaded,
            envelope: ResultEnvelope("overview", arguments: [], loaded: loaded, scenario: nil, settings: []),
            capacity: nil, study: OverviewStudy(assessment))
        try report.study.simulate([.loseWorker])
        let (overview, rule) = (report.overview, state.verdict(of: .loseWorker))
        let expected = VerdictValue(rule).verdict
        #expect(overview.verdicts?.first { $0.id == "lose-worker" }?.verdict.verdict == expected)
        #expect(overview.events.allSatisfy { $0.verdict.verdict == .survives } == rule.isSurvival)
        #expect(overview.workers?.allSatisfy { $0.verdict.verdict == .survives } == rule.isSurvival)
        // A gate that may pass takes 300 runs, which AssessmentTests covers.
        if !rule.isSurvival { #expect(try assessment.judge(.loseWorker, within: 3600e9).verdict == rule) }
        #expect(rule.isSurvival || !overview.headline.hasPrefix("survives"), "\(overview.headline)")
        if rule.harm != nil { #expect(loaded.findings.contains { $0.severity == .problem }, "\(rule)") }
        // The simulation is a second opinion on the rules.
        for result in assessment.knownResults(of: .loseWorker) where evidence == .all && result.verdict.isSurvival {
            #expect(result.aftermath.recovered.value == 1)
        }
    }
}

extension TrueCluster {
    /// The assumptions that don't hold for this cluster.
    fileprivate var falseAssumptions: [MissingEvidence] {
        let ofTroubles = servers.compactMap(\.trouble).map { trouble -> MissingEvidence in
            switch trouble {
            case .down, .linkDown: .replicaSync
            case .outOfMemory: .writeHealth
            case .noFailover, .needsReplica: .settings
            }
        }
        return ofTroubles + (isMigrating ? [.slotMigrations] : []) + (minReplicas > 0 ? [.settings] : [])
    }
}
