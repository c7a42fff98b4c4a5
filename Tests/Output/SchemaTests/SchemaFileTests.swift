import Documents
import Foundation
import TestSupport
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import ReplayAnswers
@testable import WhatIfAnswers

/// `make answers` regenerates the files, and git shows what has changed.
@Suite("The schemas in docs/schemas")
struct SchemaFileTests {
    private static let results: [any CommandResult.Type] = [
        AvailabilityResult.self, CapacityResult.self, CheckResult.self, ClientsResult.self, DesignResult.self,
        DiffResult.self, OverviewResult.self, PlaceResult.self, PodPlacementResult.self, ReplayResult.self,
        RunResult.self, ScenariosResult.self, SweepTable.self, TimelineResult.self,
    ]

    @Test("Every format has a schema that matches its type, and describes every field")
    func current() throws {
        let sources = try ResultSources()
        var types: [String: any Decodable.Type] = [EventCounts.currentFormat: EventCounts.self]
        for result in Self.results { types[result.format] = result }
        #expect(sources.formats.symmetricDifference(types.keys) == [], "list each format in `results`")

        let schemas = try types.map { try Schema(format: $0.key, type: $0.value, comments: sources.comments) }
        #expect(Set(schemas.flatMap(\.undescribed)).sorted() == [], "these properties need a doc comment")
        for schema in schemas {
            let file = Checkout.schemas.appending(path: schema.fileName)
            if ProcessInfo.processInfo.environment["REHEARSE_PIN_ANSWERS"] != nil {
                try Data(schema.text.utf8).write(to: file)
            }
            let isCurrent = (try? String(contentsOf: file, encoding: .utf8)) == schema.text
            #expect(isCurrent, "docs/schemas/\(schema.fileName) is out of date; run `make answers`")
        }
        let files = try Checkout.files(in: Checkout.schemas, ending: ".json").map(\.lastPathComponent)
        #expect(Set(files).subtracting(schemas.map(\.fileName)) == [], "these schemas have no format")
    }
}
