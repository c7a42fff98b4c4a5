import Documents
import PatchFolders
import Planning
import Requests

/// The changes of a plan or a design that one rollout can't carry out together with the others.
///
/// `apply` checks each plan against the cluster for which it was made. So `--patch` writes one stage at a time, and the
/// next needs a new dump.
package struct LaterStages: Sendable {
    /// The next stage, in the words of `what-if`.
    private let next: [String]
    /// The steps that have to wait for that stage, in the same words.
    private var steps: [String] = []
    /// The work of a person, if no plan can carry out the next stage.
    private var task: String?
    /// Why the next stage can't be written yet, and what to do, as clauses.
    package var prerequisite: String?
    /// Further stages follow the next one.
    private var continues: Bool = false
    /// The words with which the cluster after the first stage becomes the final one.
    let words: [String]

    /// Nil if both are empty.
    package init?(settings: [String], steps: [String] = []) {
        guard !settings.isEmpty || !steps.isEmpty else { return nil }
        next = settings
        self.steps = steps
        words = settings + steps
    }

    /// Nil if the plan has no migration.
    init?(_ plan: Plan) {
        let migrations: [Proposal] = plan.fixes.filter(\.kind.isMigration)
        guard let first = migrations.first else { return nil }
        next = first.words
        let afterMove: [[Plan.Step]] = Array(
            plan.stages.drop { !Proposal.Kind.leavingNFS.contains($0[0].fix.kind) }.dropFirst())
        let last: [String] = afterMove.joined().map(\.fix.kind.traits.id)
        if Proposal.Kind.leavingNFS.contains(first.kind) { steps = last }
        words = FilePatchReader.words(of: plan.fixes) + last
        continues = plan.stages.last?.first?.fix.kind != first.kind
        if first.isManual { task = first.condition }
    }

    func instructions(for input: ClusterInput) -> [String] {
        if let task { return ["\(task) Then save a new dump, and run this command again."] }
        let command: String = input.followUp("what-if", next + steps + ["--patch", "next-stage"])
        let warnings: [String] = prerequisite.map { ["Prepare the next stage before you start: \($0)."] } ?? []
        return warnings + ["For the next stage, save a new dump afterwards, and run: \(command)"]
    }

    /// Writes the next stage, if no other comes before it, and returns the lines that describe it.
    func writeFirst(to path: String, _ input: ClusterInput, vouched: [String: String]) throws -> [String] {
        if task != nil { throw UsageError("--patch writes nothing yet. \(instructions(for: input)[0])") }
        do {
            let folder: ChangeFolder = try DraftPlan.changeFolder(ofWords: next, vouched: vouched, StudyOptions(input))
            var rest: [String] = LaterStages(settings: [], steps: steps)?.instructions(for: input) ?? []
            if continues { rest = ["For the next stage, save a new dump afterwards, and run this command again."] }
            return [folder.cost.summary, try folder.write(to: path)] + rest
        } catch let refusal as NoSafeWay {
            throw UsageError("--patch can't write \(next.joined(separator: " ")) yet: \(refusal.reason)")
        }
    }
}
