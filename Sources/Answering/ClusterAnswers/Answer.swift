package import Documents

/// The result of a command, with the fixes that `--patch` writes.
package struct Answer<Result: CommandResult> {
    package let result: Result
    /// Nil if no plan was made.
    package let patch: PlannedPatch?
    /// False if the work was interrupted, or if some simulations gave no result.
    package let isComplete: Bool

    package init(result: Result, patch: PlannedPatch? = nil, isComplete: Bool = true) {
        self.result = result
        self.patch = patch
        self.isComplete = isComplete
    }
}

extension GateResult {
    package init(_ conditions: [GateCondition]) {
        self.init(passed: conditions.allSatisfy { $0.verdict == .passed }, conditions: conditions)
    }
}
