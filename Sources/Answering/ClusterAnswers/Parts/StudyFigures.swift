import Documents
package import Statistics
import Wording

/// Human-readable formats for the figures of studies.
extension Phrase {
    package static func share(_ share: Share) -> String {
        "\(percent(share.value)) (\(percentInterval(share.interval)))"
    }
}
