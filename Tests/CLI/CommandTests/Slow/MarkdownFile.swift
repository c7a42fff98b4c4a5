import Foundation
import Testing

@testable import CommandTests

/// A page of the documentation.
struct MarkdownFile: Sendable, CustomTestStringConvertible {
    /// The date of the pages' examples, 31 December 2026, for SOURCE_DATE_EPOCH.
    static let currentDate: Int = 1_798_675_200

    /// Relative to the package's directory.
    let path: String
    let lines: [String]

    var testDescription: String { path }

    /// Lines within code blocks.
    var code: [String] { fenced(true) }
    /// The lines outside code blocks.
    var prose: [String] { fenced(false) }

    var examples: [ConsoleExample] { ConsoleExample.all(in: lines) }

    /// The commands of `rehearse` in blocks without a language, each on one line and without its comment.
    var plainCommands: [String] {
        let parts: [String] = lines.joined(separator: "\n").components(separatedBy: "\n```")
        let blocks: [String] = stride(from: 1, to: parts.count, by: 2).map { parts[$0] }.filter { $0.hasPrefix("\n") }
        return blocks.joined().replacing("\\\n", with: "").split(separator: "\n").filter { $0.hasPrefix("rehearse ") }
            .map { line in line.prefix { $0 != "#" }.split(separator: " ").joined(separator: " ") }
    }

    /// The anchors that links may name: the page's headings as GitHub spells them.
    var anchors: Set<String> {
        Set(
            prose.filter { $0.hasPrefix("#") }.map { heading in
                heading.drop { $0 == "#" }.dropFirst().lowercased().compactMap { sign in
                    sign == " " ? "-" : sign.isLetter || sign.isNumber || "-_".contains(sign) ? String(sign) : nil
                }.joined()
            })
    }

    /// The target of a link, relative to the package's directory.
    func path(of link: Substring) -> String {
        if link.isEmpty { return path }
        var steps = path.split(separator: "/").dropLast()
        for step in link.split(separator: "/") {
            if step == ".." { _ = steps.popLast() } else { steps.append(step) }
        }
        return steps.joined(separator: "/")
    }

    private func fenced(_ isCode: Bool) -> [String] {
        var isInside = false
        return lines.filter { line in
            guard line.hasPrefix("```") else { return isInside == isCode }
            isInside.toggle()
            return false
        }
    }

    /// The README, the manual, and the descriptions of the models.
    static let all: [MarkdownFile] = {
        let docs = Tool.package.appending(path: "docs").path
        let names = ((try? FileManager.default.contentsOfDirectory(atPath: docs)) ?? []).filter { $0.hasSuffix(".md") }
            .sorted().map { "docs/\($0)" }
        return (["README.md", "models/README.md", "models/incidents/README.md"] + names).compactMap { try? at($0) }
    }()

    static func at(_ path: String) throws -> MarkdownFile {
        let text: String = try String(contentsOf: Tool.package.appending(path: path), encoding: .utf8)
        return MarkdownFile(path: path, lines: text.components(separatedBy: "\n"))
    }
}
