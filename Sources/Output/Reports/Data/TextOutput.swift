/// A destination for the text of a result.
package protocol TextOutput {
    func write(_ text: String)
}
