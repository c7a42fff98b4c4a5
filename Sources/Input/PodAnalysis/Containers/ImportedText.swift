/// The conventions of the objects that `import` writes.
package enum ImportedText {
    /// Replaces a password, or any other value that was left out.
    package static let placeholder = "replaced-by-rehearse"

    /// The CLUSTER subcommand that a long-running container sends repeatedly; nil if it sends none.
    package static func repeatedClusterCommand(in scripts: [String]) -> String? {
        ExternalControllers.repeatedCommand(in: scripts, isRepeated: false)
    }
}
