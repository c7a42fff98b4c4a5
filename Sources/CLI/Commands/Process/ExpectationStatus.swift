import ArgumentParser
import Experiments

/// The exit statuses for expectations.
enum ExpectationStatus {
    static let missed: Int32 = 2
    static let undecided: Int32 = 3

    /// Ends the command unless all expectations are met.
    static func check(_ verdicts: [Verdict]) throws {
        switch Verdict.joint(verdicts) {
        case .met, nil: return
        case .missed: throw ExitCode(missed)
        case .undecided: throw ExitCode(undecided)
        }
    }
}
