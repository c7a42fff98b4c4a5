import InputFields
import ModelFile
import SavedText
import Wording

extension RuntimeChanges {
    var runtimeSettings: [Finding] {
        guard !settings.isEmpty else { return [] }
        let risksKeys = settings.contains { ["maxmemory", "maxmemory-policy", "appendonly"].contains($0.name) }
        return [
            Finding(
                .runtimeSettings, risksKeys ? .problem : .warning, "redis.conf",
                "any restart undoes settings of CONFIG SET: "
                    + settings.map(\.clause).joined(separator: "; "),
                advice: "add to the end of the servers' configuration: \(settings.map(\.line).joined(separator: "; "))",
                isFundamental: true)
        ]
    }

    var runtimeUsers: [Finding] {
        guard !users.isEmpty else { return [] }
        return [
            Finding(
                .runtimeUsers, .problem, "redis.conf",
                "any restart removes the users of ACL SETUSER: \(PrintableText.line(of: Phrase.list(users)))",
                advice: "add their lines of ACL LIST to the servers' configuration", isFundamental: true)
        ]
    }
}
