import FoundationEssentials
import Manifests
import OperatingSystem
import Rollouts
import Runbook
import SystemModel

/// The chain of Helm post-renderers for an upgrade. Each is a kustomize folder, with its predecessor in the subfolder
/// `earlier`. Each leaves a mark, `rehearse/post-renderer-HEX`, in the manifest, which shows which ones a release uses.
struct PostRenderers {
    enum Variant: Equatable {
        case planned
        /// An additional post-renderer sets OnDelete on these workloads.
        case holding([String])
        /// Only the post-renderers that the release has already.
        case withoutPlan
    }

    private let planRenderer: String
    private let marksOfRelease: Set<Substring>
    /// The post-renderer of an earlier patch, if the release has it and the plan's folder does not. An upgrade without
    /// it would take that patch away.
    private var earlier: String?

    init(of folder: PlanFolder, manifest: String, prompts: Prompts) throws(CallFailure) {
        planRenderer = folder.path(PostRenderer.folder)
        marksOfRelease = Self.marks(in: manifest)
        let missingMarks = marksOfRelease.subtracting(Self.marks(inFolder: planRenderer))
        guard !missingMarks.isEmpty else { return }
        let prompt = "the folder \"kustomize\" of the earlier patch, which this release uses"
        let path = try prompts.value(of: "POST_RENDERER", prompt)
        guard missingMarks.isSubset(of: Self.marks(inFolder: path)) else {
            throw CallFailure("\(path) is not the post-renderer of this release", isFinal: true)
        }
        earlier = URL(filePath: path).resolvingSymlinksInPath().path
    }

    private static func marks(in text: String) -> Set<Substring> {
        Set(text.components(separatedBy: "rehearse/post-renderer-").dropFirst().map { $0.prefix(while: \.isHexDigit) })
    }

    private static func marks(inFolder path: String) -> Set<Substring> {
        guard let text = try? String(contentsOfFile: "\(path)/kustomization.yaml", encoding: .utf8) else { return [] }
        return marks(in: text).union(marks(inFolder: "\(path)/earlier"))
    }

    private static func append(_ source: String, to chain: String) throws {
        var end = chain
        while FileManager.default.fileExists(atPath: end) { end += "/earlier" }
        try FileManager.default.copyItem(atPath: source, toPath: end)
    }

    /// Copies the earlier post-renderer into the plan's folder, for the user's later upgrades.
    func keepEarlier() throws(CallFailure) {
        guard let earlier else { return }
        do { try Self.append(earlier, to: planRenderer) } catch {
            throw CallFailure("\(earlier) can't be copied to \(planRenderer): \(error.systemMessage)", isFinal: true)
        }
    }

    /// Calls `body` with the command that runs Helm with these post-renderers. The command is valid only during the
    /// call.
    func withProgram(_ variant: Variant, _ body: ([String]) throws(CallFailure) -> String)
        throws(CallFailure) -> String
    {
        let manager = FileManager.default
        var folders = [planRenderer, earlier].compactMap(\.self)
        var workloads = [String]()
        switch variant {
        case .planned: break
        case .holding(let names): workloads = names
        case .withoutPlan:
            folders = (folders + ["\(planRenderer)/earlier"]).filter { Self.marks(inFolder: $0) == marksOfRelease }
        }
        folders = folders.filter(manager.fileExists)
        guard !folders.isEmpty || !workloads.isEmpty else { return try body(["helm"]) }
        let chain = manager.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)").path
        defer { try? manager.removeItem(atPath: chain) }
        do {
            if !workloads.isEmpty {
                try manager.createDirectory(
                    atPath: chain, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
                try Data(PostRenderer.script.utf8).write(to: URL(filePath: "\(chain)/helm.sh"))
                try Data(Self.hold(workloads).utf8).write(to: URL(filePath: "\(chain)/kustomization.yaml"))
            }
            for folder in folders { try Self.append(folder, to: chain) }
        } catch {
            throw CallFailure("\(chain) can't be written: \(error.systemMessage)", isFinal: true)
        }
        return try body(["sh", "\(chain)/helm.sh"])
    }

    /// A kustomization that sets the workloads' update strategy to OnDelete.
    private static func hold(_ workloads: [String]) -> String {
        let patch: Fragment = [["op": "add", "path": "/spec/updateStrategy", "value": ["type": "OnDelete"]]]
        let entries = workloads.map { workload -> Fragment in
            let name = String(workload.trimmingPrefix("statefulset/"))
            return ["patch": .string(patch.json), "target": ["kind": "StatefulSet", "name": .string(name)]]
        }
        return Fragment.file(of: [
            ["apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "patches": .list(entries)]
        ])
    }
}
