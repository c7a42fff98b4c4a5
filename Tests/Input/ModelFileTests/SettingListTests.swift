import DiscreteEvent
import Foundation
import SavedText
import ScratchModels
import SystemModel
import TestSupport
import Testing

@testable import ModelFile
@testable import Settings

@Suite("The list of --set keys")
struct SettingListTests {
    /// Lists and mappings, which only a file can hold, and sections whose keys have shorter names.
    private static let onlyInFiles: Set = [
        "demand.values", "demand.shards", "demand.slowCommands", "environment.hosts", "environment.redisConf",
        "demand.hitRate", "environment.engine",
        "demand.observed", "demand.unmeasured", "environment.kubernetes", "environment.cluster",
    ]

    @Test func itHasExactlyTheKeysThatTheReadersAccept() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        let onlyOptions: [String] = ["demand.growth", "demand.valueSize"]
        let paths = SettingGroup.keys.filter { !Override.keys.contains($0) && !onlyOptions.contains($0) }
            .map { $0.split(separator: ".") }
        for section in Set(paths.map { Array($0.dropLast().prefix(2)) }) {
            let prefix = section.joined(separator: ".") + "."
            // The error for an unknown key lists the known ones.
            let error = try #require(throws: ModelError.self) {
                try ModelReader.read([model.path], overrides: ["\(prefix)qqqqqqqq=1"])
            }
            let known = try #require("\(error)".firstMatch(of: /known keys: ([\w, ]+)/)).1.split(separator: ", ")
            let listed = paths.filter { $0.starts(with: section) }.map { $0[section.count] }
            #expect(Set(known.filter { !Self.onlyInFiles.contains(prefix + $0) }) == Set(listed), "\(prefix)")
        }
        #expect(Override.keys.allSatisfy(SettingGroup.keys.contains))
    }

    @Test func thePageIsCurrent() throws {
        let file = Checkout.root.appending(path: "docs/settings.md")
        let defaults = try Self.defaults()
        let sections = SettingGroup.all.map { group in
            let rows = group.settings.map { key, meaning in
                let value = defaults[group.prefix + key].map { " Default: `\($0)`." } ?? ""
                return "| `\(group.prefix)\(key)` | \(meaning)\(value) |"
            }
            let table = (["| key | meaning |", "|---|---|"] + rows).joined(separator: "\n")
            return ["## \(group.title)", group.note, table].compactMap(\.self).joined(separator: "\n\n")
        }
        let text = ([Self.opening] + sections).joined(separator: "\n\n") + "\n"
        if ProcessInfo.processInfo.environment["REHEARSE_PIN_ANSWERS"] != nil { try Data(text.utf8).write(to: file) }
        let isCurrent = try String(contentsOf: file, encoding: .utf8) == text
        #expect(isCurrent, "docs/settings.md is out of date; run `make answers`")
    }

    private static let opening = """
        # Settings

        `--set KEY=VALUE` takes the keys below, the [words of `what-if`](what-if.md#changes), any directive of
        redis.conf, and `scenario.NAME` for a parameter of a
        [scenario](scenarios.md). In [environment.yaml and demand.yaml](models.md), write the same path below `spec`,
        without its first word. The exception is `demand.growth`, which a file states for each amount.
        A time is a duration or a distribution. `check --verbose` shows the values for your
        cluster. `make answers` generates this page.
        """

    private static func defaults() throws -> [String: String] {
        let files = try ScratchModel(copyOf: "two-nodes-six-pods")
        let model = try files.read().model
        let empty = YAMLNode(content: .mapping([]), location: .start(of: "environment.yaml"))
        let environment = EnvironmentFile(empty, log: DiagnosticLog()).environment
        let (demand, operations) = (try DemandReader.read(overrides: []), environment.operations)
        var defaults = [
            "environment.operations.responseTime": operations.responseTime.description,
            "environment.operations.repairTime": operations.repairTime.description,
            "environment.operations.zoneRepairTime": operations.zoneRepairTime.description,
            "environment.operations.upgradeTime": DurationText.text(ofNanoseconds: Double(operations.upgradeTime)),
            "environment.operations.upgradePause": DurationText.text(ofNanoseconds: Double(operations.upgradePause)),
            "demand.expect.latency.p99": DurationText.text(ofNanoseconds: demand.expectations.latency * 1e9),
            "demand.expect.timeout": DurationText.text(ofNanoseconds: demand.expectations.timeout * 1e9),
            "demand.expect.availability": "\(demand.expectations.availability)",
        ]
        for setting in environment.provenance { defaults["environment.\(setting.path)"] = setting.value }
        for setting in demand.provenance { defaults["demand.\(setting.path)"] = setting.value }
        for cause in EventRate.Cause.allCases where model.rate(of: cause).value > 0 {
            defaults["environment.rates.\(cause.rawValue)"] = "\(model.rate(of: cause).value)/year"
        }
        return defaults
    }
}
