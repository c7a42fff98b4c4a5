import Manifests
import Patching
import RedisText
import Rollouts
import SystemModel

/// The data needed to restore the objects that a rollout has written. It is saved before each write.
struct ObjectBackup: Codable {
    struct Entry: Codable {
        var name: ObjectName
        /// Nil if the rollout has created the object.
        var fields: [FieldBackup]?
    }

    var entries: [Entry] = []
    /// The release's revision before the upgrade. Helm keeps its objects.
    var helmRevision: Int?
    /// An undo has begun to restore objects, so the release's latest revision no longer shows their state.
    var isReverting: Bool = false
    /// The expected pod templates and ConfigMaps, unrelated to `helmRevision`. Nil if the plan deletes no pod.
    var revision: OwnRevision?
    /// The new ConfigMaps have only what the servers run already, so the pods get no copies of the old ones.
    var skipsCopies: Bool?
    /// The settings and users that only the running servers had at the start.
    var runtimeOnly: [String]?
    /// Nil until the plan begins to replace claims.
    var volumes: VolumeRecord?
}

/// The old value of a field, in terms of its new value.
///
/// A ConfigMap or a command may have a password in it. So words that the change keeps are saved as their positions in
/// the new value, and only the words that it removes are saved as text.
struct FieldBackup: Codable {
    private enum Piece: Codable {
        /// A run of words in the new value, starting at the word with index `from`.
        case kept(from: Int, count: Int)
        case removed(text: String)
    }

    let path: [String]
    private let oldDigest: String
    private let newDigest: String
    private var pieces: [Piece] = []

    /// One for each field that differs. A list counts as one field.
    static func all(from old: Fragment?, to new: Fragment?, at path: [String] = []) throws(CallFailure) -> [FieldBackup]
    {
        guard json(old) != json(new) else { return [] }
        guard let before = old?.entries, let after = new?.entries else { return [try Self(path, json(old), json(new))] }
        var fields: [FieldBackup] = []
        for key in Set((before + after).map(\.key)).sorted() {
            fields += try all(from: old?[key], to: new?[key], at: path + [key])
        }
        return fields
    }

    private init(_ path: [String], _ old: String, _ new: String) throws(CallFailure) {
        self.path = path
        oldDigest = Self.digest(old)
        newDigest = Self.digest(new)
        let newWords = Self.words(new)
        let oldWords = Self.words(old)
        let positionsInNewValue = Dictionary(grouping: newWords.indices) { newWords[$0] }
        var index = 0
        while index < oldWords.count {
            // The longest run of old words from here on that the new value has too. Trying only 64 positions bounds the
            // time.
            let runs = (positionsInNewValue[oldWords[index]] ?? []).prefix(64).map { start in
                (start: start, count: zip(newWords[start...], oldWords[index...]).prefix(while: ==).count)
            }
            if let run = runs.max(by: { $0.count < $1.count }) {
                pieces.append(.kept(from: run.start, count: run.count))
                index += run.count
                continue
            }
            guard !Self.mayBeSecret(oldWords[index], after: oldWords[..<index]) else {
                throw CallFailure(
                    "the change would replace a password in \(path.joined(separator: ".")), so the input is not "
                        + "what the cluster runs; make the plan from a dump", isFinal: true)
            }
            pieces.append(.removed(text: oldWords[index]))
            index += 1
        }
    }

    /// The object with the old value; nil if somebody else has changed the field since.
    func restored(in object: Fragment) -> Fragment? {
        let current = Self.json(object[at: path])
        let currentWords = Self.words(current)
        let old = pieces.map { piece in
            switch piece {
            case .kept(let from, let count): currentWords.dropFirst(max(0, from)).prefix(max(0, count)).joined()
            case .removed(let text): text
            }
        }.joined()
        guard Self.digest(current) == newDigest, Self.digest(old) == oldDigest, let value = try? Fragment(json: old)
        else {
            let isRestoredAlready = Self.digest(current) == oldDigest
            return isRestoredAlready ? object : nil
        }
        var object = object
        object[at: path] = value == .null ? nil : value
        return object
    }

    /// kubectl sorts the keys, so equal values have the same text.
    private static func json(_ value: Fragment?) -> String { (value ?? .null).json }

    private static func digest(_ text: String) -> String { ObjectChange.Fingerprint.digest(of: text) }

    private static let delimiters = Set(" \"'\\,:={}[]".unicodeScalars)

    /// Each delimiter is a word of its own, and so is the letter of an escape such as `\n`.
    private static func words(_ text: String) -> [String] {
        var words: [String] = []
        var isInWord = false
        for scalar in text.unicodeScalars {
            let isDelimiter = delimiters.contains(scalar) || words.last == "\\"
            if isInWord, !isDelimiter {
                words[words.count - 1].unicodeScalars.append(scalar)
            } else {
                words.append(String(scalar))
            }
            isInWord = !isDelimiter
        }
        return words
    }

    /// Whether a word looks like a password, by its form or by the name before it. `value` is skipped, so that the name
    /// of an `env` entry counts.
    private static func mayBeSecret(_ word: String, after earlier: ArraySlice<String>) -> Bool {
        guard word.count > 1, !word.hasPrefix("$") else { return false }
        let name = earlier.last { $0.count > 1 && $0 != "value" }?.lowercased() ?? ""
        let isACLRule = word.hasPrefix(">") && !word.hasPrefix(">/") && !word.hasPrefix(">&")
        let isInURL = earlier.last == ":" && word.contains("@")
        let followsSecretName = !name.hasPrefix("$") && SecretNames.isSecret(name)
        return isACLRule || isInURL || name == "-a" || followsSecretName
    }
}
