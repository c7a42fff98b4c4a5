import SavedText
import Scenarios

extension WhatIfQuestion {
    /// The values of a list or a range, of which there is at least one. In `2,5,10s` all have the last one's unit.
    func values(in text: String, at position: Int) throws(QuestionError) -> [String] {
        // `1,500` and `20,000/s` are numbers, but `100,200ms` and `1000,2000` are lists.
        if text.wholeMatch(of: /\d{1,2}(,\d{3})+(\/\w+)?|\d{1,3}(,\d{3})*,0\d\d(,\d{3})*\D*/) != nil {
            return [text.replacing(",", with: "")]
        }
        if text.isEmpty { return [text] }
        // A range of integers, such as `3..6`, has a default step of 1.
        let step = text.wholeMatch(of: /\d+\.\.\d+/) == nil ? "" : ":1"
        do {
            let values = try Factor.read(["values=\(text)\(step)"], option: "what-if").flatMap(\.values)
            // Numbers from 1000 on don't get the unit, because `1000,2s` hardly means 1000 s.
            guard let last = values.last?.wholeMatch(of: /[\d.]+(?<unit>[a-zA-Z%]+)/),
                values.dropLast().allSatisfy({ (Double($0) ?? .infinity) < 1000 })
            else { return values }
            return values.dropLast().map { $0 + last.unit } + values.suffix(1)
        } catch {
            let problem = error.diagnostics[0]
            throw self.error(at: position, "\(problem.what): \(problem.why); \(problem.instead)")
        }
    }
}
