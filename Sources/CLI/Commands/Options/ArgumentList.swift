/// Builds a command line from parsed options, such as the command that reproduces a result.
extension [String] {
    /// Appends the option and its value, unless the value is nil.
    mutating func appendOption(_ name: String, _ value: String?) {
        if let value { self += [name, value] }
    }

    /// Appends a repeatable option once for each value.
    mutating func appendOption(_ name: String, each values: [String]) {
        for value in values { self += [name, value] }
    }
}
