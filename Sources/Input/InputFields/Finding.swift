package import SystemModel

/// A remark that follows from the files alone.
package struct Finding: Sendable, Equatable {
    package enum Severity: String, Sendable, CaseIterable {
        /// Something will not work, or one foreseeable fault loses the service.
        case problem
        /// Something works worse than its author probably intended.
        case warning
        /// For information.
        case note
    }

    package var severity: Severity
    /// The object that it concerns, such as `statefulset/redis-app`.
    package var object: String
    package var sentence: String
    package var advice: String
    /// The finding applies to nearly every cluster, so it is shown briefly unless the user asks for more.
    package let isCommon: Bool
    /// The finding affects every other result, so it is listed first within its severity.
    package let isFundamental: Bool
    /// The defect that forecasts simulate, if it keeps the servers from forming a cluster.
    package let defect: Defect?
    package let rule: Rule

    package init(
        _ rule: Rule, _ severity: Severity, _ object: String, _ sentence: String, advice: String,
        causing defect: Defect? = nil,
        isFundamental: Bool = false, isCommon: Bool = false
    ) {
        self.rule = rule
        self.defect = defect
        self.isFundamental = isFundamental || defect != nil
        self.isCommon = isCommon
        self.severity = severity
        self.object = object
        self.sentence = sentence
        self.advice = advice
    }

    /// The problem without its consequence.
    package var headline: String {
        sentence.firstRange(of: ": ").map { String(sentence[..<$0.lowerBound]) } ?? sentence
    }
}
