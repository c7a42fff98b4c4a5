import Kubernetes
import Manifests
import PodAnalysis
package import Rollouts
import SavedText
package import SystemModel

extension ObjectChange.Fingerprint {
    /// Digests of the fields of a workload or a ConfigMap that a plan relies on or overwrites, so that `apply` can
    /// notice if somebody has changed them since. A manifest and the live object made from it have the same digests,
    /// although the API server adds defaults and rewrites quantities.
    package static func all(of object: Fragment) -> [Self] {
        let resource = "\(object["kind"]?.text?.lowercased() ?? "")/\(object["metadata"]?["name"]?.text ?? "")"
        var fields: [(name: String, value: Fragment?)] = (object["data"]?.entries ?? []).map { ($0.key, $0.value) }
        if let pod = object[at: WorkloadPath.podSpec] {
            fields += ["affinity", "nodeSelector", "topologySpreadConstraints"].map { ($0, pod[$0]) }
            fields += [
                ("minReadySeconds", object[at: ["spec", "minReadySeconds"]] ?? 0),
                ("partition", object[at: ["spec", "updateStrategy", "rollingUpdate", "partition"]] ?? 0),
                ("terminationGracePeriodSeconds", pod["terminationGracePeriodSeconds"] ?? 30),
            ]
            let paths = [
                ["image"], ["command"], ["args"], ["readinessProbe", "exec"], ["lifecycle", "preStop", "exec"],
                ["lifecycle", "postStart", "exec"],
            ]
            for container in pod["containers"]?.items ?? [] {
                let name = container["name"]?.text ?? ""
                fields += paths.map { ("\($0.joined(separator: ".")) of container \(name)", container[at: $0]) }
                fields.append(("resources of container \(name)", container["resources"]?.inThousandths))
            }
        }
        return fields.compactMap { name, value in
            let text = (value?.words ?? []).joined(separator: " ")
            guard !text.contains(ImportedText.placeholder) else { return nil }
            return Self(resource: resource, field: name, digest: digest(of: text))
        }
    }

    /// Long enough to notice a change, and too short to recover a password from.
    package static func digest(of text: String) -> String { String(SHA256.digits(of: Array(text.utf8)).prefix(4)) }
}

extension ObjectChange {
    /// A checkout may change the line endings, so they don't count.
    package static func digest(ofFile text: String) -> String {
        let lines = text.trimmingPrefix("\u{FEFF}").split(whereSeparator: \.isNewline)
        return String(SHA256.digits(of: Array(lines.joined(separator: "\n").utf8)).prefix(8))
    }
}

extension Fragment {
    fileprivate var inThousandths: Fragment {
        if let entries { return .map(entries.map { Entry($0.key, $0.value.inThousandths) }) }
        return text.flatMap { try? ResourceQuantity(parsing: $0) }.map { .plain("\($0.thousandths)") } ?? self
    }

    /// The content without its layout, key order and empty fields, which differ between a file and the API server.
    fileprivate var words: [String] {
        if let entries {
            return entries.sorted { $0.key < $1.key }.flatMap { entry -> [String] in
                let words = entry.value.words
                return words.isEmpty ? [] : [entry.key] + words
            }
        }
        if let items { return items.flatMap(\.words) }
        return self == .null ? [] : (text ?? "").split(whereSeparator: \.isWhitespace).map(String.init)
    }
}
