extension Phrase {
    /// Shortens a long name in the middle, because pod and worker names differ at either end.
    package static func shortened(_ name: String, to count: Int) -> String {
        guard name.count > count, count > 8 else { return name }
        let end = (count - 2) / 3
        return "\(name.prefix(count - 2 - end))..\(name.suffix(end))"
    }
}
