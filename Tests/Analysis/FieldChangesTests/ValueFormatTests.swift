import SavedText
import Testing

@testable import Findings

struct ValueFormatTests {
    @Test(arguments: [("0o644", true), ("0o777", true), ("0o999", false), ("0o1000", false), ("0o", false)])
    func octalFileMode(_ text: String, _ isValid: Bool) {
        let node = YAMLNode(content: .scalar(text, .plain), location: .start(of: "a.yaml"))
        #expect(ValueFormat.mode.accepts(node) == isValid)
    }
}
