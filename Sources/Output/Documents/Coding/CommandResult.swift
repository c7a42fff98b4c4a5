// The results of commands as typed values. Their JSON is an interface, described in docs/schemas.
//
// A result's properties are written in the order in which they are declared. Their doc comments become the descriptions
// in its schema, so write them for users, with units. Enums must be `CaseIterable`.
//
// Round each Double with `rounded(decimals:)`, or with `finite(decimals:)` if it can be infinite, so that a document is
// the same whether or not its result was read from a file.

/// The result of one command.
package protocol CommandResult: Codable, Sendable {
    /// The value of the `format` field, such as `rehearse.run/v1`.
    static var format: String { get }

    /// The top-level lists that may be long, and are written with one element on each line.
    static var rowLists: [String] { get }
}

extension CommandResult {
    package static var rowLists: [String] { [] }
}
