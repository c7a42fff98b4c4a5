import SystemModel

/// The steps before the one that is read: what it may refer to.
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

    /// Machines that are named by a drain among them.
    var drained: [String] { actions.flatMap { $0?.drainedMachines ?? [] } }
}
