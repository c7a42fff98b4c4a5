import Alternatives
package import ClusterAnswers
package import PatchFolders
import Patching
import Requests
import SavedText
import SystemModel

/// The folder that `what-if --patch` writes. Steps of a plan get the same folder as from the overview's `--patch`, and
/// changed settings the same as from `diff --patch`.
package enum WhatIfFolder {
    case steps(PlannedPatch)
    case change(ChangeFolder)

    /// Writes the whole folder or nothing, and returns the lines that describe it.
    package func write(to path: String) throws -> [String] {
        switch self {
        case .steps(let patch): try patch.write(to: path)
        case .change(let folder): [try folder.write(to: path)]
        }
    }

    /// The folder, or the reason why there is no safe plan.
    static func make(for alternative: AlternativeCluster, vouched: [String: String], _ options: StudyOptions) throws
        -> Result<WhatIfFolder, NoSafeWay>
    {
        let draft = alternative.draft
        do {
            if let reason = alternative.description.obstacle ?? draft.unwritable { throw NoSafeWay(reason) }
            if draft.changesSurroundings {
                throw NoSafeWay(
                    "a plan can't change the workload or the environment; to plan for another one, pass it with --set")
            }
            if let patch = alternative.patch {
                guard draft.fileChange.isEmpty else {
                    throw NoSafeWay("steps and other changes need a plan each; ask twice")
                }
                return .success(.steps(patch))
            }
            return .success(.change(try DraftPlan.changeFolder(of: draft, vouched: vouched, options)))
        } catch let refusal as NoSafeWay {
            return .failure(refusal)
        } catch let refusal as EditedObjects.Refusal {
            return .failure(NoSafeWay(refusal.reason))
        } catch let error as ModelError {
            return .failure(NoSafeWay("the edited manifests contradict the other files: \(error.diagnostics[0])"))
        }
    }
}
