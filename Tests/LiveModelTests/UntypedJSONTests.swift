import Foundation
import Testing

@testable import LiveModel

@Suite("Kubernetes objects as untyped JSON")
struct UntypedJSONTests {
    @Test("Every kind of value is written as it was read")
    func roundTrip() throws {
        let text = #"{"a":[0,1,true,null,0.5,9007199254740993,"1",[],{}],"é/日本":"\r\n😀"}"#
        #expect(try UntypedJSON(parsing: Data(text.utf8)).text().filter { !$0.isWhitespace } == text)
    }
}
