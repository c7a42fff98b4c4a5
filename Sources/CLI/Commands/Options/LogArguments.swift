import Answers
import ArgumentParser
import COpenSSL
import FoundationEssentials
import Glibc
import InputFields
import LogIncidents
import LogLines
import Requests
import SavedText

/// Sorts the arguments of `replay` into logs, events and the cluster by their contents, and reads the logs as streams.
struct LogArguments {
    private var request: LogRequest
    private var clusterPaths: [String] = []
    private var recordings: [String] = []
    private var files = InputFiles()

    private static let chunkSize: Int = 1 << 20

    /// Nil if no argument is a log.
    static func request(_ arguments: [String], overrides: [String]) throws -> LogRequest? {
        let now = Int(Date().timeIntervalSince1970 * 1000)
        var reader = LogArguments(request: LogRequest(arguments: arguments, overrides: overrides, now: now))
        var known: Set<String> = []
        for path in arguments.flatMap(expanded) where known.insert(path).inserted { try reader.add(path) }
        if reader.request.files.count == reader.request.emptyFiles.count {
            guard reader.recordings.isEmpty, let path = reader.request.emptyFiles.first else { return nil }
            // The plug-in passes a folder, whose files are empty if the servers have logged nothing.
            let isQuiet: Bool = reader.request.emptyFiles.allSatisfy {
                SourceFile.size(of: $0) == 0 && !arguments.contains($0) && !SourceFile.isPiped($0)
            }
            if isQuiet { return reader.request }
            throw error(
                path, "no server's log or recording", "no line has the form \"1:M 01 Jan 2027 12:00:00.000 * ...\"",
                "pass the logs of Redis or Valkey, for a longer period if they are empty, or a file from "
                    + "rehearse record"
            )
        }
        if let path = reader.recordings.first {
            throw error(path, "a recording among logs", "they are compared in different ways", "replay it by itself")
        }
        try reader.readCluster(overrides: overrides)
        if let setting = reader.request.unusableOverride {
            throw ValidationError(
                "--set \(setting): without a model, use cluster-node-timeout=MS or an engine such as engine=redis:7.2")
        }
        return reader.request
    }

    private static func error(_ path: String, _ what: String, _ why: String, _ instead: String) -> ModelError {
        ModelError([Diagnostic(at: .start(of: path), what, why, instead: instead)])
    }

    /// The logs in a folder, unless it is a model or has recordings.
    private static func expanded(_ argument: String) -> [String] {
        let path: String = ShippedModels.path(argument)
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        let logs: [String] = names.filter { $0.contains(".log") && !$0.hasPrefix(".") }.sorted()
        let isOther: Bool = names.contains { $0.hasSuffix(".jsonl") || $0 == "environment.yaml" || $0 == "kubernetes" }
        return logs.isEmpty || isOther ? [path] : logs.map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }
    }

    private mutating func add(_ path: String) throws {
        let name: String = files.path(of: path)
        let isPiped: Bool = SourceFile.isPiped(path)
        if isPiped, path.hasSuffix(".jsonl") { return recordings.append(path) }
        let type = try? FileManager.default.attributesOfItem(
            atPath: URL(filePath: path).resolvingSymlinksInPath().path)[.type]
        guard isPiped || type as? FileAttributeType == .typeRegular else { return clusterPaths.append(path) }
        guard let stream = path == "-" ? fdopen(dup(STDIN_FILENO), "r") : fopen(path, "re") else {
            throw Self.error(name, "can't be read", String(cString: strerror(errno)), "check its permissions")
        }
        defer { fclose(stream) }
        var head: [UInt8] = try Self.chunk(of: stream, name)
        let start = String(decoding: head.prefix(1000).filter { $0 != 0 }, as: UTF8.self)
        if head.starts(with: [0x1F, 0x8B]) || head.starts(with: [0xFD, 0x37]) {
            throw Self.error(name, "a compressed file", "only text is read", "unpack it, or pass it as <(zcat FILE)")
        }
        if start.contains("\"rehearse.recording\"") { return recordings.append(path) }
        var probe = LogScanner(now: 0)
        probe.read(head[...])
        let isLog: Bool = probe.endFile() && !start.contains("apiVersion")
        if isLog, probe.isReversed {
            throw Self.error(
                name, "the newest lines come first", "logs are read in order of time", "reverse it with tac")
        }
        if !isLog, path.hasSuffix(".jsonl") { return recordings.append(path) }
        let isCluster: Bool =
            [".yaml", ".yml", ".conf"].contains(where: path.hasSuffix)
            || ["apiVersion", "LAST SEEN", "myself,", " master - ", "redis_version:"].contains { start.contains($0) }
        guard !isLog, isCluster else { return try scan(head, stream, name) }
        clusterPaths.append(path)
        guard isPiped else { return }
        while feof(stream) == 0, head.count < 256 * Self.chunkSize { head += try Self.chunk(of: stream, name) }
        files.edited[name] = String(decoding: head, as: UTF8.self)
    }

    private static func chunk(of stream: UnsafeMutablePointer<FILE>, _ name: String) throws -> [UInt8] {
        let bytes = [UInt8](unsafeUninitializedCapacity: chunkSize) { buffer, count in
            count = Int(fread(buffer.baseAddress, 1, chunkSize, stream))
        }
        if ferror(stream) != 0 {
            throw error(name, "can't be read", String(cString: strerror(errno)), "try a copy of it")
        }
        return bytes
    }

    private mutating func scan(_ head: [UInt8], _ stream: UnsafeMutablePointer<FILE>, _ name: String) throws {
        let hash: OpaquePointer? = EVP_MD_CTX_new()
        defer { EVP_MD_CTX_free(hash) }
        EVP_DigestInit_ex(hash, EVP_sha256(), nil)
        var bytes: [UInt8] = head
        while !bytes.isEmpty {
            EVP_DigestUpdate(hash, bytes, bytes.count)
            request.scanner.read(bytes[...])
            bytes = try Self.chunk(of: stream, name)
        }
        var digest = [UInt8](repeating: 0, count: 32)
        EVP_DigestFinal_ex(hash, &digest, nil)
        request.files.append(
            InputFile(path: name, sha256: digest.map { ("0" + String($0, radix: 16)).suffix(2) }.joined()))
        if !request.scanner.endFile() { request.emptyFiles.append(name) }
    }

    private mutating func readCluster(overrides: [String]) throws {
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
            request.cluster = try ClusterInput(paths, overrides: overrides, files: files, host: Terminal())
        }
    }
}
