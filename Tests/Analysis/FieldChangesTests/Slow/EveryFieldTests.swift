import Findings
import Foundation
import Manifests
import ModelFile
import SavedText
import ScratchModels
import SystemModel
import TestSupport
import Testing

@testable import FieldChangesTests

@Suite("No field of the examples can change unnoticed")
struct EveryFieldTests {
    /// The value with one scalar changed, for each of its scalars.
    private func variants(of value: Fragment, at path: String) -> [(path: String, value: Fragment)] {
        switch value {
        case .map(let entries):
            return entries.flatMap { entry in
                variants(of: entry.value, at: "\(path).\(entry.key)").map {
                    ($0.path, value.overlaid(with: [entry.key: $0.value]))
                }
            }
        case .list(let items):
            return items.indices.flatMap { index in
                variants(of: items[index], at: path).map { variant in
                    var changed = items
                    changed[index] = variant.value
                    return (variant.path, .list(changed))
                }
            }
        case .plain(let text): return [(path, .plain(Int(text).map { "\($0 + 1)" } ?? "\(text != "true")"))]
        case .string, .script:
            let text = value.text ?? ""
            if text.contains("\n") { return [(path, .string(text + "# edited\n"))] }
            return [(path, .string(text.first?.isNumber == true ? "1\(text)" : "\(text)x"))]
        }
    }

    @Test(arguments: ["two-nodes-six-pods", "valkey-three-zones", "session-cache"])
    func everyField(example: String) throws {
        let folder = Checkout.root.appending(path: "models/\(example)")
        let listed = try ScratchModel(at: folder.path).read().editable.listed
        let objects = listed.map { Fragment($0.node) }
        let old = try Manifests.read(Fragment.file(of: objects))
        var seen: Set<String> = []
        var compared: Int = 0
        for (index, key) in listed.map(\.key).enumerated() where !key.isState || seen.insert(key.kind).inserted {
            for variant in variants(of: objects[index], at: key.reference) {
                var changed = objects
                changed[index] = variant.value
                // Input that is refused does not pass either.
                guard let new = try? Manifests.read(Fragment.file(of: changed)) else { continue }
                compared += 1
                #expect(!FieldAccount(from: old, to: new).entries.isEmpty, "\(variant.path)")
            }
        }
        #expect(compared > 40)
    }
}
