import InputFields
import Manifests
import Rollouts
import SavedText
package import SystemModel

/// The file that marks a folder as a patch, and describes how to apply it to a cluster. Its name does not end in .yaml,
/// so that `kubectl apply -f FOLDER` skips it.
package struct PatchIndex {
    package static let fileName = "rehearse.patch"
    package static let readmeName: String = "README.md"
    /// Folders that earlier releases wrote also have these two scripts.
    package static let launcherName: String = "commands.sh"
    package static let recoveryLauncherName: String = "recover.sh"
    /// The files of a patch that describe no part of the cluster.
    package static let ownFiles: [String] = [
        fileName, readmeName, launcherName, recoveryLauncherName, RolloutPlan.fileName, RolloutPlan.recoveryFileName,
    ]
    package static let valuesName = "values.yaml"
    /// The subfolder with the files for kubectl.
    package static let patchesName = "patches"

    /// The folder also has the unchanged files, so it can be read alone.
    package var isWholeModel = false
    /// The paths, within the folder, of the files with whole objects and with merge patches.
    package var objectFiles: [String] = []
    package var patchFiles: [String] = []
    package var hasValues = false
    /// The effect of Helm values or of an operator's resource on the objects, for a forecast that can't render them.
    package var equivalents: (patches: [Fragment], objects: [Fragment]) = ([], [])
    /// The parts of the change that no file of the folder has.
    package var unwritten: [String] = []
    package var outcome: PatchOutcome

    package init(outcome: PatchOutcome) { self.outcome = outcome }

    package var text: String {
        let lists: [(String, [Fragment])] = [
            ("objects", objectFiles.map(Fragment.string)), ("patches", patchFiles.map(Fragment.string)),
            ("equivalentObjects", equivalents.objects), ("equivalentPatches", equivalents.patches),
            ("unwritten", unwritten.map(Fragment.string)),
        ]
        var index: Fragment = ["apiVersion": .string(FileHeader.apiVersion), "kind": "Patch"]
        index[at: ["madeFor"]] = outcome.madeFor
        if isWholeModel { index[at: ["wholeModel"]] = .plain("true") }
        if hasValues { index[at: ["values"]] = .string(Self.valuesName) }
        for (key, items) in lists + outcome.lists where !items.isEmpty { index[at: [key]] = .list(items) }
        return Fragment.file(of: [index], comments: ["Read by rehearse CLUSTER FOLDER. Don't apply this file."])
    }

    // MARK: Reading

    package static func isPatch(_ folder: String) -> Bool { SourceFile.exists("\(folder)/\(fileName)") }

    /// The paths that are patches. A folder that is a whole model is read as one if it comes first.
    package static func folders(among paths: [String]) -> [String] {
        paths.enumerated().filter { position, path in
            guard isPatch(path) else { return false }
            let root = try? YAMLReader.documents(of: SourceFile.read("\(path)/\(fileName)")).first
            return position > 0 || root?["wholeModel"]?.text != "true"
        }.map(\.element)
    }

    /// The paths that describe the cluster. A patch without a cluster is refused.
    static func cluster(among paths: [String], besides patches: [String]) throws(ModelError) -> [String] {
        let others = paths.filter { !patches.contains($0) }
        guard others.isEmpty, let patch = patches.first else { return others }
        throw ModelError([
            Diagnostic(
                at: .start(of: patch), "a patch without its cluster", "it contains only the changes",
                instead: "pass the cluster's files first: rehearse CLUSTER \(ShellArgument.quoted(patch))")
        ])
    }

    /// The items of a field. Anything but a list is an error, or that part of the patch would be left out silently.
    static func list(_ key: String, in fields: Fields, _ log: DiagnosticLog) -> [YAMLNode] {
        guard let node = fields.take(key) else { return [] }
        if node.elements == nil {
            log.error(
                at: node.location, "\(node.displayName) as \(key)", "a list is needed", instead: "make a new patch")
        }
        return node.elements ?? []
    }

    /// The values files of the patches among some paths.
    package static func valuesFiles(among paths: [String]) -> [String] {
        folders(among: paths).map { "\($0)/\(valuesName)" }.filter(SourceFile.exists)
    }
}
