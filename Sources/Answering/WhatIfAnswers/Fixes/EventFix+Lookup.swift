import Assessment
import ModelFile
import Planning
package import Requests
import Scenarios
package import Survival
import SystemModel

extension EventFix {
    /// The fix that `what-if` names for an event, with its words, for the commands that find the event fatal by the
    /// rules. Nil if none helps, or if the cluster is so large that the search would delay their answer.
    package static func advice(for kind: FaultKind, _ options: StudyOptions) throws -> (title: String, words: String)? {
        let asked = AskedCluster(try options.input.read().withLayout(forScenario: nil), options)
        guard !SampleSize(asked.today.model).isLarge, asked.today.model.defect == nil else { return nil }
        let question = WhatIfQuestion(scenario: kind.rawValue, parameters: [])
        let assessment: Assessment = asked.assessment(of: asked.today)
        let found: ChosenFix? = try options.showing(
            { "Problem: the cluster does not survive \(kind.rawValue)." }, "Simulating fixes"
        ) {
            try WhatIfSide(asked.today, question).firstEvent(in: assessment).flatMap {
                try ChosenFix(for: $0, in: QuestionLab(asked, question, unfixed: assessment))
            }
        }
        guard let chosen = found, let best = chosen.best else { return nil }
        let words: String = best.changes.compactMap(\.word).joined(separator: " ")
        let isBare: Bool = asked.today.model.kubernetes == nil
        return (chosen.title(of: best), isBare ? words.replacing("workers=", with: "hosts=") : words)
    }
}
