/// A destination for text that is written piece by piece.
package protocol TextOutput {
    func write(_ text: String)
}

final class TextBuffer: TextOutput {
    private(set) var text: String = ""

    func write(_ text: String) { self.text += text }
}
