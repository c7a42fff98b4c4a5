// The results of commands as typed values. Their JSON is an interface, described in docs/schemas.
//
// To add a format:
// 1. Add a struct in Formats/ that conforms to `CommandResult`. Its properties are written in the order in which they
//    are declared. Start with `@Inline var header: ResultHeader`.
// 2. Build it in the command, and pass it to `OutputOptions.give`. Round each Double with `rounded(decimals:)`, or with
//    `finite(decimals:)` if it can be infinite, so that a page shows the same whether or not it was read from a file.
// 3. Give it a page: conform it to `Reportable` and list it in `ReportBuilder.formats`.
// 4. List it in `SchemaFileTests`, and run `make answers`. Doc comments become the descriptions in its schema, so write
//    them for users, with units. Enums must be `CaseIterable`.
//
// A nil property is written as null, unless it is marked `@OmittedIfNil`. Either kind may be missing from a file, so a
// field that is added to a released format must be optional.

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
