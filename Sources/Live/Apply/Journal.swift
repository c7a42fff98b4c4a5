import FoundationEssentials
import Glibc
import OperatingSystem
import Rollouts

/// Everything that a later run needs in order to finish a rollout or to undo it.
struct ApplyRecord: Codable {
    static let currentFormat: String = "rehearse.apply/v1"

    var format: String = Self.currentFormat
    /// The digest of the plan's file.
    var plan: String
    /// The name of the plan's folder.
    var folder: String
    var progress: RolloutProgress
    var objects = ObjectBackup()
    /// The digest of the plan without its titles and its cost.
    var content: String?

    var json: String {
        get throws(CallFailure) {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            guard let data = try? encoder.encode(self) else { throw CallFailure("the progress can't be encoded") }
            return String(decoding: data, as: UTF8.self)
        }
    }

    static func parse(_ json: String, at location: String) throws(CallFailure) -> ApplyRecord {
        guard let record = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)), record.format == currentFormat
        else {
            throw CallFailure(
                "\(location) is damaged, or was written by a newer Rehearse; use that version, or \(remedy)",
                isFinal: true)
        }
        return record
    }

    /// Throws if the progress does not fit its plan, for example after an edit by hand.
    func validate(for plan: RolloutPlan, at location: String) throws(CallFailure) {
        guard let defect = progress.defect(for: plan) else { return }
        throw CallFailure("\(location) is damaged: \(defect); \(Self.remedy)", isFinal: true)
    }

    private static let remedy =
        "restore it, or finish the rollout by hand and delete it (see rehearse man troubleshooting)"
}

/// The place where a cluster's record is kept, and the lock that lets only one run write it.
protocol Journal: AnyObject {
    var location: String { get }
    func read() throws(CallFailure) -> ApplyRecord?
    /// Fails if another run is active, or has written since `read`.
    func lock() throws(CallFailure)
    /// Fails if another run may have taken the lock, as after a laptop's sleep.
    func confirmLock() throws(CallFailure)
    /// Nil removes the record.
    func write(_ record: ApplyRecord?) throws(CallFailure)
    func unlock()
}

/// For servers without Kubernetes: a file beside the plan.
final class FileJournal: Journal {
    let location: String
    private let servers: DirectServers
    /// Nil if there was no file. `lock` compares it with the file, to detect a run in between.
    private var contentsWhenRead: Data?
    /// The open folder on which flock(2) is held; -1 before `lock`.
    private var folderDescriptor: Int32 = -1

    init(path: String, servers: DirectServers) {
        location = path
        self.servers = servers
    }

    func read() throws(CallFailure) -> ApplyRecord? {
        guard FileManager.default.fileExists(atPath: location) else { return nil }
        contentsWhenRead = FileManager.default.contents(atPath: location)
        return try .parse(String(decoding: contentsWhenRead ?? Data(), as: UTF8.self), at: location)
    }

    func lock() throws(CallFailure) {
        if try !servers.lock() {
            servers.prompts.terminal.show("warning: the servers refuse CLIENT, so only this folder is locked")
        }
        folderDescriptor = open(URL(filePath: location).deletingLastPathComponent().path, O_RDONLY | O_CLOEXEC)
        if flock(folderDescriptor, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
            throw CallFailure("another rehearse apply is using this folder; wait until it has ended")
        }
        guard FileManager.default.contents(atPath: location) == contentsWhenRead else {
            throw CallFailure("another rehearse apply has run in the meantime; run this again")
        }
    }

    func confirmLock() throws(CallFailure) { try servers.lock() }

    func write(_ record: ApplyRecord?) throws(CallFailure) {
        let json = try record?.json
        do {
            guard let json else { return try FileManager.default.removeItem(atPath: location) }
            try Data(json.utf8).write(to: URL(filePath: location), options: .atomic)
        } catch {
            throw CallFailure("\(location) can't be written: \(error.systemMessage)", isFinal: true)
        }
    }

    func unlock() {
        servers.unlock()
        close(folderDescriptor)
    }
}
