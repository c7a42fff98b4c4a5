package import RedisCluster
import SavedText
package import SystemModel

extension RedisConfReader {
    /// Applies the configuration that most servers report. Each server's differences go into its record later.
    package mutating func read(_ reports: [ServerReport]) {
        let answers = reports.filter { !$0.listsDifferences }
        // INFO is often pasted for one server only, so it says little about the others.
        if !origin.isKnown { apply(commonest: answers, \.directivesOfInfo, from: .assumed, named: "INFO") }
        // It does decide whether they are a cache, unless the files say so.
        if !others.contains(where: { $0.name == "maxmemory-policy" }) {
            let evictionPolicy = { (report: ServerReport) in
                report.directivesOfInfo.filter { $0.key == "maxmemory-policy" && $0.value != "noeviction" }
            }
            apply(commonest: answers, evictionPolicy, from: .assumed, named: "INFO")
        }
        apply(commonest: answers, { $0.config ?? [:] }, from: .server, named: "CONFIG GET")
        if answers.contains(where: { $0.isForAllServers && $0.hasWholeConfig }) { markComplete(.server) }
    }

    private mutating func apply(
        commonest reports: [ServerReport], _ values: (ServerReport) -> [String: String], from source: Origin,
        named name: String
    ) {
        let reported = reports.map(values)
        self.source = source
        for directive in ServerReport.directives {
            guard let value = reported.compactMap({ $0[directive.name] }).commonest,
                let known = directive.names(knownTo: engine.version).first,
                let index = reported.firstIndex(where: { $0[directive.name] == value })
            else { continue }
            if directive.accepted(value, by: engine) != nil {
                apply(known, value: value, at: reports[index].location, origin: name)
            } else if reports[index].isForAllServers, directive.isSimulated {
                markUnread("\(known) \(YAMLNode.shortened(value)) can't be simulated")
            }
        }
    }
}

extension RedisDirective {
    /// A value of CONFIG GET in its normal form; nil if the simulated server version or the model can't use it.
    package func accepted(_ value: String, by engine: Engine) -> String? {
        let words = value.split(separator: " ").map(String.init)
        var conf = engine.defaults
        guard let text = try? self.value(of: words.isEmpty ? [""] : words, for: engine.version) else { return nil }
        return !isSimulated || take(&conf, text) ? text : nil
    }

    /// Whether the configurations differ enough to mention. Save points do only if one side has none.
    package func differs(_ one: RedisConf, _ other: RedisConf) -> Bool {
        name == "save" ? one.savePoints != other.savePoints : text(one) != text(other)
    }
}

extension Array where Element == String {
    /// The most frequent element. The first one wins a tie.
    package var commonest: String? {
        let counts = Dictionary(map { ($0, 1) }, uniquingKeysWith: +)
        let most = counts.values.max()
        return first { counts[$0] == most }
    }
}
