import Foundation
import TestSupport
import Testing

/// A finding that is missing from the list would never be reported.
struct FindingListTests {
    private static let directory = Checkout.root.appending(path: "Sources/Analysis/Findings")

    @Test func namesEachFinding() throws {
        let list = try String(
            contentsOf: Self.directory.appendingPathComponent("FindingList.swift"), encoding: .utf8)
        let paths = FileManager.default.enumerator(atPath: Self.directory.path)?.compactMap { $0 as? String } ?? []
        var names: [String] = []
        for path in paths where path.contains("/") && path.hasSuffix(".swift") {
            let text = try String(contentsOf: Self.directory.appendingPathComponent(path), encoding: .utf8)
            names += text.matches(of: /(?m)^    var (\w+): \[Finding\]/).map { String($0.1) }
        }
        #expect(names.count > 40)
        let forgotten = names.filter { !list.contains(".\($0),") && !list.contains(".\($0)]") }
        #expect(forgotten == [])
    }
}
