import ArgumentParser
import Requests
import SavedText

extension AvailabilityTarget {
    /// Refuses a value of `--slo` that is no availability.
    static func validate(_ slo: String?) throws(ValidationError) {
        guard let slo, fraction(slo) == nil else { return }
        throw ValidationError("--slo \(PrintableText.line(of: slo)): \(expectation), as in 99.95%")
    }
}
