import ArgumentParser
import Foundation
import ModelFile
import Recording
import RedisCluster
import SavedText
import SystemModel

/// The files that a replay's arguments name.
struct ReplayInputs {
    /// The files in argument order. Those of a directory are sorted by name.
    private(set) var recordings: [String]
    let model: SystemModel
    /// The model's path, or nil for built-in defaults.
    let modelPath: String?
    /// The `--set` options, and the directives that keep the values which those options give them.
    let overrides: [String]
    let held: Set<String>
    /// The model's files, then the recordings that were read.
    private(set) var files: [InputFile]
    /// The arguments that name these inputs.
    let arguments: [String]
    let assumptions: [Assumption]

    init(_ arguments: [String], overrides: [String]) throws {
        var paths = arguments
        let standard = ShippedModels.path(ReplayCommand.defaultModel)
        var modelPath = Self.isModel(standard) ? standard : nil
        if let last = paths.last.map(ShippedModels.path), Self.isModel(last) {
            modelPath = last
            paths.removeLast()
        }
        let isNamed = paths.count < arguments.count
        let recordings = try Self.recordings(at: paths)
        var reporter = WarningReporter()
        let loaded = try modelPath.map { try reporter.read([$0], overrides) }
        guard loaded != nil || overrides.isEmpty else {
            throw ValidationError("--set needs a model: add its directory after the recordings")
        }
        self.init(recordings, at: paths, loaded, modelPath, overrides)
        if !isNamed {
            let whose = modelPath.map { "the latencies of \($0)" } ?? "built-in latencies"
            Console.error(
                "warning: no model given: using \(whose); add a model directory after the recordings")
        }
    }

    /// - Parameter loaded: the model at that path; nil for built-in defaults.
    init(
        _ recordings: [String], at paths: [String], _ loaded: LoadedModel?, _ modelPath: String?, _ overrides: [String]
    ) {
        self.recordings = recordings
        model = loaded?.model ?? Self.builtIn
        self.modelPath = modelPath
        self.overrides = overrides
        held = Set(overrides.compactMap { $0.split(separator: "=").first.map(String.init) })
        files = modelPath.flatMap { path in loaded?.inputFiles(scenario: nil).map { $0.below(path) } } ?? []
        arguments = paths + [modelPath].compactMap(\.self)
        assumptions = loaded?.assumptions ?? []
    }

    /// Reads a recording, and adds it to the input files.
    mutating func read(_ path: String) throws(RecordingError) -> Recording {
        let bytes = try RecordingReader.contents(of: path)
        let recording = try RecordingReader.read(bytes, file: path)
        files.append(InputFile(path: path, bytes: bytes))
        return recording
    }

    private static func recordings(at paths: [String]) throws -> [String] {
        // A recording that is named twice counts once.
        var known = Set<String>()
        let all = try paths.flatMap(recordings(at:))
            .filter { known.insert(URL(filePath: $0).resolvingSymlinksInPath().path).inserted }
        guard !all.isEmpty else { throw ValidationError("no recording given: specify a file from rehearse record") }
        return all
    }

    private static func recordings(at path: String) throws -> [String] {
        var isDirectory: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: path), "no such recording", "the path does not exist",
                    instead: "use a file from rehearse record or rehearse lab, or a directory of such files")
            ])
        }
        guard isDirectory.boolValue else { return [path] }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        // A lab keeps its trials' milestones beside the recordings.
        let files = names.filter { $0.hasSuffix(".jsonl") && $0 != "trials.jsonl" && !$0.hasPrefix(".") }.sorted()
        guard !files.isEmpty else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: path), "no recording", "none of its files ends in .jsonl",
                    instead: "use the output of rehearse record or rehearse lab")
            ])
        }
        return files.map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }
    }

    private static func isModel(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: path + "/environment.yaml")
            || FileManager.default.fileExists(atPath: path + "/kubernetes")
    }

    /// Defaults of environment.yaml; the rest comes from the recording.
    private static var builtIn: SystemModel {
        SystemModel(
            name: "defaults", engine: .redis70, conf: .init(), shape: ClusterShape(masters: 3, replicasPerMaster: 1),
            deployment: .processes(ProcessDeployment(hosts: ["host"], placement: [0, 0, 0, 0, 0, 0], storage: .local)),
            environment: Environment())
    }
}
