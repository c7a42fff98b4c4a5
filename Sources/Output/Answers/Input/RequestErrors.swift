/// The options contradict each other or the input.
package struct UsageError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}

/// A program that the answer needs is not installed.
package struct MissingProgramError: Error, CustomStringConvertible {
    package let description: String
}

/// A file or a folder can't be written.
package struct OutputError: Error, CustomStringConvertible {
    package let description: String
}
