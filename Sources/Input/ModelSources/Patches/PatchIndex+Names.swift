import InputFields
import SavedText

extension PatchIndex {
    /// A free name for the next plan, such as `fix-2` after `fix`. A plan's folder is never overwritten, because
    /// resuming or undoing its rollout needs it.
    package static func unusedFolder(after folder: String) -> String {
        let path = PathText.withoutTrailingSlash(folder)
        let numbered = path.wholeMatch(of: /(?<stem>.+)-(?<number>[1-9][0-9]?)/)
        let stem = numbered.map { String($0.stem) } ?? path
        var number = (numbered.flatMap { Int($0.number) } ?? 1) + 1
        while SourceFile.exists("\(stem)-\(number)") { number += 1 }
        return "\(stem)-\(number)"
    }
}
