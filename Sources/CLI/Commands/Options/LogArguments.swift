import ArgumentParser
import FoundationEssentials
import InputFields
import LogIncidents
import LogLines
import ReplayAnswers
import Requests
import SavedText

/// Sorts the arguments of `replay` into logs, events and the cluster by their contents, and reads the logs as streams.
struct LogArguments {
    private var request: LogRequest
    private var clusterPaths: [String] = []
    private var recordings: [String] = []
    private var files = InputFiles()
    /// In ms since 1970.
    private let now: Int

    private init(request: LogRequest, now: Int) {
        self.request = request
        self.now = now
    }

    /// Nil if no argument is a log.
    static func request(_ arguments: [String], overrides: [String], host: Terminal) throws -> LogRequest? {
        let now = Int(Date().timeIntervalSince1970 * 1000)
        var reader = LogArguments(request: LogRequest(arguments: arguments, overrides: overrides, now: now), now: now)
        var paths: [String] = []
        var savedWithLogs: [String] = []
        for argument in arguments.map(ShippedModels.path) {
            let folder = try LogFolder(argument)
            savedWithLogs += folder?.objects ?? []
            paths += folder?.logs ?? [argument]
        }
        for path in LogFolder.distinct(paths) { try reader.add(path) }
        if reader.clusterPaths.isEmpty { reader.clusterPaths = LogFolder.distinct(savedWithLogs) }
        if reader.request.files.count == reader.request.emptyFiles.count {
            guard reader.recordings.isEmpty, let path = reader.request.emptyFiles.first else { return nil }
            // The plug-in passes a folder, whose files are empty if the servers have logged nothing.
            let isQuiet: Bool = reader.request.emptyFiles.allSatisfy {
                SourceFile.size(of: $0) == 0 && !arguments.contains($0) && !SourceFile.isPiped($0)
            }
            if isQuiet { return reader.request }
            throw ModelError(
                path, "no server's log or recording", "no line has the form \"1:M 01 Jan 2027 12:00:00.000 * ...\"",
                "pass the logs of Redis or Valkey, for a longer period if they are empty, or a file from "
                    + "rehearse record"
            )
        }
        if let path = reader.recordings.first {
            throw ModelError(
                path, "a recording among logs", "they are compared in different ways", "replay it by itself")
        }
        try reader.readCluster(overrides: overrides, host: host)
        if let setting = reader.request.unusableOverride {
            throw ValidationError(
                "--set \(setting): without a model, use cluster-node-timeout=MS or an engine such as engine=redis:7.2")
        }
        return reader.request
    }

    private mutating func add(_ path: String) throws {
        let name: String = files.path(of: path)
        let isPiped: Bool = SourceFile.isPiped(path)
        if isPiped, path.hasSuffix(".jsonl") { return recordings.append(path) }
        guard isPiped || FolderEntry(path).isRegularFile else { return clusterPaths.append(path) }
        let stream = try LogStream(path, name: name)
        let head = FileHead(try stream.next())
        if head.isArchive {
            throw ModelError(name, "an archive", "only text and .gz files are read", "unpack it, and pass the folder")
        }
        if head.isRecording { return recordings.append(path) }
        if head.isLog { return try scan(head.bytes, stream) }
        if path.hasSuffix(".jsonl") { return recordings.append(path) }
        let isCluster: Bool =
            [".yaml", ".yml", ".conf"].contains(where: path.hasSuffix)
            || head.has("apiVersion", "LAST SEEN", "myself,", " master - ", "redis_version:")
        guard isCluster else {
            try scan(head.bytes, stream)
            guard request.emptyFiles.last == name, head.has("oO0Oo", "Cluster state changed", "Background saving")
            else { return }
            throw ModelError(
                name, "the messages lack the servers' PID, role and time",
                "syslog-enabled and some collectors drop them",
                "pass the servers' logfile or standard output")
        }
        clusterPaths.append(path)
        guard isPiped else { return }
        files.edited[name] = String(decoding: try stream.rest(after: head.bytes, mebibytes: 256), as: UTF8.self)
    }

    private mutating func scan(_ head: [UInt8], _ stream: LogStream) throws {
        if let form = LogExport.Form(of: head[...]) {
            let bytes: [UInt8] = try stream.rest(after: head, mebibytes: LogExport.maxMebibytes)
            do {
                let export = try LogExport(bytes, path: stream.name, form: form, now: now)
                for (line, number) in export.lines { request.scanner.read(line, number: number) }
            } catch {
                throw ModelError([error])
            }
        } else {
            var bytes: [UInt8] = head
            while !bytes.isEmpty {
                request.scanner.read(bytes[...])
                bytes = try stream.next()
            }
        }
        request.files.append(InputFile(path: stream.name, sha256: stream.finish()))
        if !request.scanner.endFile() { request.emptyFiles.append(stream.name) }
    }

    private mutating func readCluster(overrides: [String], host: Terminal) throws {
        var paths: [String] = []
        for path in clusterPaths {
            if let file = try? files.read(named: path) {
                let (events, isAll) = PodEvent.read(file)
                request.events += events
                if isAll {
                    request.eventFiles.append(InputFile(path: file.path, sha256: file.sha256))
                    continue
                }
            }
            paths.append(path)
        }
        if !paths.isEmpty {
            request.cluster = try ClusterInput(paths, overrides: overrides, files: files, host: host)
        }
    }
}
