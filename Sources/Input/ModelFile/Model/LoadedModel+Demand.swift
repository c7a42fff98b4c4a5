import InputFields
package import SystemModel

extension LoadedModel {
    /// Unlike `replacingDemand`, this keeps the servers' replies that have not been measured yet.
    package func changingDemand(_ change: (inout Demand) -> Void) -> LoadedModel {
        guard var changed = demand else { return self }
        change(&changed)
        var loaded = self
        loaded.demand = changed
        return loaded
    }

    /// Lists the use of a history among the assumptions.
    package func statingHistory(_ text: String) -> LoadedModel {
        var loaded = self
        loaded.assumed.removeAll { $0.subject == "history" }
        loaded.assumed.insert(ModelStatement("history", text), at: 0)
        return loaded
    }
}
