/// The targets that were met and missed so far.
struct Targets {
    private(set) var missed: [String] = []

    /// Records whether a target is met, under `name` for the report's summary. Returns the verdict for the figure's
    /// line.
    mutating func judge(_ name: String, _ isMet: Bool, _ target: String) -> String {
        if !isMet { missed.append(name) }
        return "(target \(target): \(isMet ? "met" : "MISSED"))"
    }
}
