import RedisCluster
import Wording

/// The line with which every screen names the `--set` options that it was given.
package enum SettingsLine {
    /// Nil if there are none.
    package static func text(of settings: [String]) -> String? { line(settings.map(Phrase.shellQuoted)) }

    /// The same for the command that reproduces a result.
    package static func text(command: String) -> String? {
        guard command.contains(" --set ") else { return nil }
        return line(command.matches(of: /\s--set (?<setting>(?:'[^']*'|\\.|[^\s'\\])+)/).map { String($0.setting) })
    }

    private static func line(_ quoted: [String]) -> String? {
        let options = quoted.map { setting in
            let name = String(setting.trimmingPrefix("'").prefix { $0 != "=" })
            return RedisDirective.named(name.lowercased())?.isSecret == true ? "--set \(name)=..." : "--set \(setting)"
        }
        return options.isEmpty ? nil : "With \(options.joined(separator: " "))"
    }
}
