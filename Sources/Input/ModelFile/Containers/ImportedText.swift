/// The conventions of the objects that `import` writes.
package enum ImportedText {
    /// Takes the place of a password, and of any other value that was left out.
    package static let placeholder = "replaced-by-rehearse"

    /// The CLUSTER subcommand that a lasting container sends repeatedly; nil if it sends none.
    package static func repeatedClusterCommand(in scripts: [String]) -> String? {
        Caretakers.order(in: scripts, isRepeated: false)
    }
}
