import DiscreteEvent
import Kubernetes
import SavedText
import Settings
import SystemModel

/// Alternative values for an estimated setting, in the syntax of `--set`.
package struct EstimateVariation: Sendable, Equatable {
    /// The path below `environment.`
    package var path: String
    /// The estimate itself.
    package var value: String
    package var source: String
    /// Half the estimate, or the opposite value of a switch. Nil if there is none.
    package var low: String?
    /// Twice the estimate, but at most 1 for a probability.
    package var high: String?

    package static func override(_ path: String, _ value: String) -> String { "environment.\(path)=\(value)" }
}

extension LoadedModel {
    /// Each estimate in the model, halved and doubled, in the environment's order. The load is left out: it is a
    /// requirement on the cluster, not a property of it.
    package var estimateVariations: [EstimateVariation] {
        model.environment.provenance.compactMap { entry in
            guard Assumption.Kind(source: entry.source) == .guess, SettingPath.isRelevant(entry.path, model),
                entry.path != "load"
            else { return nil }
            let (low, high) = Self.alternatives(of: entry)
            guard low != nil || high != nil else { return nil }
            return EstimateVariation(path: entry.path, value: entry.value, source: entry.source, low: low, high: high)
        }
    }

    private static func alternatives(of entry: Environment.Provenance) -> (low: String?, high: String?) {
        if let other = oppositeValue(of: entry) { return (other, nil) }
        // A plain number is treated as a probability. Any other value is a distribution of durations.
        if let number = Double(entry.value) {
            guard number > 0 else { return (nil, nil) }
            let doubled = number * 2 <= 1 ? "\(number * 2)" : "1"
            return ("\(number / 2)", number < 1 ? doubled : nil)
        }
        let node = YAMLNode(content: .scalar(entry.value, .plain), location: .option(entry.path))
        guard let reading = DistributionReader(noun: entry.path, log: DiagnosticLog()).read(node) else {
            return (nil, nil)
        }
        func scaled(_ factor: Double) -> String? {
            guard let text = (try? reading.distribution.scaled(by: factor))?.description else { return nil }
            return text == entry.value ? nil : text
        }
        return (scaled(0.5), scaled(2))
    }

    /// The opposite value of a two-valued setting.
    private static func oppositeValue(of entry: Environment.Provenance) -> String? {
        // tcp_syn_linear_timeouts is 4 by default, and older kernels behave as with 0.
        if entry.path == "network.linearSynTimeouts" { return entry.value == "0" ? "4" : "0" }
        let choices: [String] =
            switch entry.path {
            case "network.delayedAcknowledgements": ["true", "false"]
            case "network.backend": PodNetwork.allCases.map(\.rawValue)
            case "nfs.export": Environment.NFS.Export.allCases.map(\.rawValue)
            case "nfs.server": Environment.NFS.Server.allCases.map(\.rawValue)
            case "nfs.version": Environment.NFS.Version.allCases.map(\.rawValue)
            default: []
            }
        return choices.contains(entry.value) ? choices.first { $0 != entry.value } : nil
    }
}
