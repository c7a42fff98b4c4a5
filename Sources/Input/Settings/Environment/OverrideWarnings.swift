import RedisCluster
import RedisText
package import SavedText
package import SystemModel

/// `--set` options that don't do what they seem to.
package struct OverrideWarnings {
    package let model: SystemModel
    /// A workload may add writes later.
    package let hasWorkload: Bool

    package init(model: SystemModel, hasWorkload: Bool) {
        self.model = model
        self.hasWorkload = hasWorkload
    }

    package func all(of overrides: [Override]) -> [Diagnostic] {
        overrides.enumerated().compactMap { index, override in
            if let later = overrides[(index + 1)...].last(where: { $0.reach == override.reach }) {
                return Diagnostic(
                    at: override.location, "set twice", "the last value is used, --set \(later.text)",
                    instead: "leave one out")
            }
            return whyIneffective(override).map {
                Diagnostic(at: override.location, "changes nothing", $0, instead: "leave it out")
            }
        }
    }

    /// Why an override has no effect; nil if it has one.
    private func whyIneffective(_ override: Override) -> String? {
        switch override.reach {
        case .parameter, .demand: return nil
        case .workers: return model.kubernetes == nil ? "the input has no Kubernetes objects" : nil
        case .directive(let name):
            if SizingDirectiveReader.follows(name) { return nil }
            // I/O threads can leave the thread's limit undecided.
            if name == "io-threads", hasWorkload { return nil }
            if name == "timeout" { return "without a unit it is the timeout of idle clients, and not the node timeout" }
            guard RedisDirectives.find(name, model.engine) != nil else {
                return "\(name) is a directive that Rehearse doesn't simulate"
            }
            if name == "appendfsync", !model.conf.appendOnly { return "there is no AOF: appendonly is no" }
            // With `always`, a full disk terminates the server even without load.
            if name == "appendfsync", model.conf.appendFsync != .always, model.environment.load == 0, !hasWorkload {
                return "no writes are simulated: environment.load is 0"
            }
            return nil
        case .environment(let path):
            let name = path.joined(separator: ".")
            if SettingPath.isRelevant(name, model) { return nil }
            switch path[0] {
            case "nfs": return "the data is on local disks"
            case "disk": return "the data is on NFS"
            case "disturbances" where name.hasPrefix("disturbances.storage"): return "the data is on local disks"
            case "disturbances": return "all servers run on one host"
            case "network" where name != "network.backend": return "all servers run on one host"
            default: return "the servers don't run on Kubernetes"
            }
        }
    }
}
