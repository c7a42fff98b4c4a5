import FoundationEssentials
import JSON
import ModelSources
import Patching
import Rollouts
import SavedText
import Wording

/// A folder that `--patch` has written, with its plan.
struct PlanFolder {
    let plan: RolloutPlan
    /// A digest of the plan, whatever the layout and the line endings of its file.
    let id: String
    /// The path of the plan's file, based on the folder as the user typed it.
    let file: String
    /// The folder's absolute path.
    private let root: String
    private let typedFolder: String

    init(_ folder: String, isRecovery: Bool) throws(Diagnostic) {
        root = URL(filePath: folder).standardizedFileURL.path
        typedFolder = ["", ".", ".."].contains(folder.split(separator: "/").last ?? "") ? root : folder
        let name = isRecovery ? RolloutPlan.recoveryFileName : RolloutPlan.fileName
        file = "\(folder)\(folder.hasSuffix("/") ? "" : "/")\(name)"
        guard SourceFile.exists(file) else { throw Self.missingPlanError(in: folder, isRecovery: isRecovery) }
        let bytes = Array(try SourceFile.read(file).text.utf8)
        plan = try Self.decode(bytes, file: file)
        let withoutWhitespace = bytes.filter { $0 > UInt8(ascii: " ") }
        id = String(SHA256.digits(of: withoutWhitespace).prefix(16))
    }

    private static func missingPlanError(in folder: String, isRecovery: Bool) -> Diagnostic {
        let launcher = "\(folder)/\(isRecovery ? PatchIndex.recoveryLauncherName : PatchIndex.launcherName)"
        let why: String
        let instead: String
        if SourceFile.exists("\(folder)/\(RolloutPlan.fileName)") {
            why = "the cluster was not down when the folder was written"
            instead = "leave out --recover"
        } else if (try? SourceFile.read(launcher))?.text.contains("main() {") == true {
            // Older versions wrote the whole rollout as a shell script with a main function.
            why = "an older Rehearse wrote this folder"
            instead = "write a new folder with --patch, or run its own script: sh \(Phrase.shellQuoted(launcher))"
        } else {
            why = "\(folder)/\(RolloutPlan.fileName) does not exist"
            instead = "write one: rehearse CLUSTER --patch FOLDER"
        }
        return Diagnostic(at: .start(of: folder), "no plan to apply", why, instead: instead)
    }

    private static func decode(_ bytes: [UInt8], file: String) throws(Diagnostic) -> RolloutPlan {
        func damage(_ why: String, at location: InputLocation = .start(of: file)) -> Diagnostic {
            Diagnostic(at: location, "a damaged plan", why, instead: "write a new folder with --patch")
        }
        // Parse once just to locate syntax errors. The error's column counts bytes from the start of the file.
        do { _ = try JSONValue(parsing: bytes[...]) } catch {
            let lines = bytes.prefix(error.column - 1).split(separator: 0x0A, omittingEmptySubsequences: false)
            throw damage(error.what, at: .file(file, line: lines.count, column: (lines.last?.count ?? 0) + 1))
        }
        struct Header: Decodable { let format: String }
        if let format = (try? JSONDecoder().decode(Header.self, from: Data(bytes)))?.format,
            format != RolloutPlan.currentFormat
        {
            throw Diagnostic(
                at: .start(of: file), "a plan of format \(format)", "this version reads \(RolloutPlan.currentFormat)",
                instead: "use the Rehearse that wrote it")
        }
        let plan: RolloutPlan
        do { plan = try JSONDecoder().decode(RolloutPlan.self, from: Data(bytes)) } catch {
            throw damage("the field \(field(of: error)) is missing or wrong")
        }
        if let defect = plan.defect { throw damage(defect) }
        return plan
    }

    /// The dotted path of the field that failed to decode. An error at the top level is attributed to "format".
    private static func field(of error: any Error) -> String {
        let path: [any CodingKey] =
            switch error as? DecodingError {
            case .keyNotFound(let key, let context): context.codingPath + [key]
            case .typeMismatch(_, let context), .valueNotFound(_, let context), .dataCorrupted(let context):
                context.codingPath
            default: []
            }
        guard !path.isEmpty else { return "format" }
        return path.map { $0.intValue.map(String.init) ?? $0.stringValue }.joined(separator: ".")
    }

    /// A digest of the plan without its section titles, cost, reminder and warnings, which don't affect the steps.
    var contentID: String {
        var content = plan
        content.sections = [.init("", plan.steps)]
        content.cost = nil
        content.reminder = nil
        content.warnings = nil
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return (try? encoder.encode(content)).map { String(SHA256.digits(of: Array($0)).prefix(16)) } ?? id
    }

    /// One objection for each file that was edited or deleted since the plan was simulated.
    var editedFiles: [Objection] {
        (plan.fileDigests ?? [:]).sorted(by: <).compactMap { file, digest in
            guard let text = try? text(of: file) else { return Objection("file:\(file)", "\(file) is missing") }
            guard ObjectChange.digest(ofFile: text) != digest else { return nil }
            return Objection("file:\(file)", "\(file) was edited")
        }
    }

    /// The option that writes another plan beside this one.
    var nextPatchOption: String { "--patch \(Phrase.shellQuoted(UnusedPath.after(typedFolder)))" }

    var name: String { URL(filePath: root).lastPathComponent }

    func path(_ file: String) -> String { file.hasPrefix("/") ? file : "\(root)/\(file)" }

    func text(of file: String) throws(CallFailure) -> String {
        do { return try SourceFile.read(path(file)).text } catch { throw CallFailure("\(error)", isFinal: true) }
    }
}
