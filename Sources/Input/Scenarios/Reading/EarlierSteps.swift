import SystemModel

/// The steps before the current one, to which it may refer.
struct EarlierSteps {
    /// In the order of the file; nil in place of those that could not be read.
    private(set) var actions: [Action?] = []
    /// Their labels, by position; nil if a step has none.
    private(set) var labels: [String?] = []

    var isEmpty: Bool { labels.isEmpty }

    mutating func add(_ action: Action?, label: String?) {
        actions.append(action)
        labels.append(label)
    }

    /// The workers or hosts that these steps drain.
    var drained: [String] { actions.flatMap { $0?.drainedWorkers ?? [] } }
}
