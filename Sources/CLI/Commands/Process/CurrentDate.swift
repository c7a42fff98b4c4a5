import FoundationEssentials
import SystemModel

extension CivilDate {
    /// The times that have a four-digit year, in seconds since 1970.
    private static let validSeconds: Range<Double> = 0..<253_402_300_800

    /// The date of `SOURCE_DATE_EPOCH` (https://reproducible-builds.org/specs/source-date-epoch/), or else that of the
    /// clock, in UTC.
    static func current(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> CivilDate {
        CivilDate(days: Int(currentSeconds(environment) / 86_400))
    }

    /// The same time, in seconds since 1970.
    static func currentSeconds(_ environment: [String: String] = ProcessInfo.processInfo.environment) -> Double {
        let stated = environment["SOURCE_DATE_EPOCH"].flatMap(Double.init)
        return if let stated, validSeconds.contains(stated) { stated } else { Date().timeIntervalSince1970 }
    }
}
