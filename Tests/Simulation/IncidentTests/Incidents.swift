import Foundation
import ModelFile
import Scenarios
import SystemModel
import TestSupport
import Testing

/// The shipped incidents: every scenario of every model under models/incidents.
enum Incidents {
    static let root = Checkout.root.appending(path: "models/incidents")

    struct Incident: Sendable, CustomTestStringConvertible {
        var model: String
        var scenario: String

        var testDescription: String { "\(model), \(scenario)" }

        func load() throws -> (model: SystemModel, scenario: Scenario) {
            let loaded = try ModelReader.read(
                directory: Incidents.root.appending(path: model).path, overrides: [])
            return (loaded.model, try loaded.scenario(named: scenario))
        }
    }

    /// A single run of these takes minutes, which is too long for a test. models/incidents/README.md has their
    /// forecasts.
    static let ofLargeClusters: Set = ["thousand-masters", "unranked-elections", "ranked-elections"]

    static let forecast = all.filter { !ofLargeClusters.contains($0.model) }

    static let all: [Incident] = {
        let files = FileManager.default
        let models = (try? files.contentsOfDirectory(atPath: root.path))?.sorted() ?? []
        return models.flatMap { model -> [Incident] in
            let scenarios = root.appending(path: "\(model)/scenarios").path
            return ((try? files.contentsOfDirectory(atPath: scenarios))?.sorted() ?? []).map {
                Incident(model: model, scenario: $0.replacing(".yaml", with: ""))
            }
        }
    }()
}
