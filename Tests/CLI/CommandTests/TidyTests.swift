import Foundation
import Testing

/// Rules about the code itself that a compiler does not check.
@Suite("Source code conventions")
struct TidyTests {
    struct File: Sendable {
        let path: String
        let lines: [Substring]
        private let text: Substring

        init(path: String, text: String) {
            self.path = path
            self.text = text[...]
            lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map(Substring.init)
        }

        /// The module that a file under Sources belongs to.
        var module: String { String(path.split(separator: "/")[2]) }
        var isSource: Bool { path.hasPrefix("Sources/") }

        /// The lines that contain a word, numbered from 1.
        func lines(with word: String) -> [(number: Int, text: Substring)] {
            guard text.has(word) else { return [] }
            return lines.indices.filter { lines[$0].has(word) }.map { ($0 + 1, lines[$0]) }
        }

        /// The same without `//` comments.
        func code(with word: String) -> [(number: Int, text: Substring)] {
            lines(with: word).map { number, line in
                (number, line.range(of: "//").map { line[..<$0.lowerBound] } ?? line)
            }
            .filter { $0.text.has(word) }
        }
    }

    static let files: [File] = {
        var files: [File] = []
        for top in ["Sources", "Tests"] {
            let root = Tool.package.appending(path: top)
            let found = FileManager.default.enumerator(atPath: root.path)?.compactMap { $0 as? String } ?? []
            for name in found.sorted() where name.hasSuffix(".swift") {
                guard let text = try? String(contentsOf: root.appending(path: name), encoding: .utf8) else { continue }
                files.append(File(path: "\(top)/\(name)", text: text))
            }
        }
        return files
    }()

    /// Targets whose results must depend on the model, the scenario and the seed alone.
    static let modelTargets: Set = [
        "Randomness", "DiscreteEvent", "RedisCluster", "Kubernetes", "SystemModel", "ClusterModel", "Statistics",
        "Findings", "Dataset", "Clients", "Rollouts", "RolloutSimulation",
    ]

    /// Targets that read or write files, or run threads, while they compute such results.
    static let studyTargets: Set = ["Capacity", "Experiments", "Studies", "Planning", "Replay"]

    @Test("The source files are found")
    func found() { #expect(TidyTests.files.count > 100) }

    @Test("A layer imports only itself and earlier layers, and Output nothing that reads, simulates or analyses")
    func layers() throws {
        let order = [
            "Foundations", "Domain", "Input", "Simulation", "Analysis", "Output", "Answering", "Live", "CLI", "Tools",
        ]
        let hiddenFromOutput: Set<String> = ["Input", "Simulation", "Analysis"]
        let sources = Self.files.filter(\.isSource)
        var ranks: [String: Int] = [:]
        for file in sources {
            let rank = try #require(order.firstIndex { file.path.hasPrefix("Sources/\($0)/") })
            ranks[file.module] = rank
        }
        for file in sources {
            for line in file.lines.prefix(40) where line.has("import ") && !line.has("//") {
                let imported = String(line.split(separator: " ").last ?? "")
                #expect(ranks[imported, default: 0] <= ranks[file.module, default: 0], "\(file.path): \(line)")
                if file.path.hasPrefix("Sources/Output/"), let rank = ranks[imported] {
                    #expect(!hiddenFromOutput.contains(order[rank]), "\(file.path): \(line)")
                }
            }
        }
    }

    @Test("No file is longer than 400 lines")
    func fileLength() {
        for file in TidyTests.files {
            #expect(file.lines.count <= 401, "\(file.path) has \(file.lines.count - 1) lines")
        }
    }

    @Test("No function and no computed property is longer than 60 lines")
    func functionLength() throws {
        let opening = /^( *)(?:[a-z@()]+ )*(?:func |init[?(<]|deinit|subscript|var [^=]*\{$)/
        for file in TidyTests.files {
            // A regular expression is slow, so it gets only the lines that may begin a long function.
            let starts: [Int] = ["func ", "init", "subscript", "var "].flatMap(file.lines(with:)).map { $0.number - 1 }
            for start in Set(starts).sorted() where !file.lines[start].hasSuffix("}") {
                let line: Substring = file.lines[start]
                guard !line.has("var ") || line.hasSuffix("{") || line.has("(") else { continue }
                let closing: Substring = line.prefix { $0 == " " } + "}"
                let isClosing: (Substring) -> Bool = { $0.utf8.count == closing.utf8.count && $0 == closing }
                guard let end = file.lines[start...].firstIndex(where: isClosing), end - start >= 60,
                    let match = try opening.prefixMatch(in: line)
                else { continue }
                // A protocol requirement has no closing brace of its own.
                let hasNext: Bool = try file.lines[(start + 1)..<end].contains {
                    try opening.prefixMatch(in: $0) != nil && $0.hasPrefix(match.1)
                }
                #expect(hasNext, "\(file.path):\(start + 1): \(end - start + 1) lines")
            }
        }
    }

    @Test("No line is wider than 120 columns")
    func width() throws {
        let manifest = try String(contentsOf: Tool.package.appending(path: "Package.swift"), encoding: .utf8)
        for file in TidyTests.files + [File(path: "Package.swift", text: manifest)] {
            for (index, line) in file.lines.enumerated() where line.utf8.count > 120 && line.count > 120 {
                Issue.record("\(file.path):\(index + 1): \(line.count) columns")
            }
        }
    }

    @Test(
        "Models use no wall clock, global random generator, files or console",
        arguments: modelTargets.union(studyTargets).sorted())
    func purity(target: String) {
        let forbidden =
            [
                "Date(", "ContinuousClock", "SuspendingClock", ".random(in:", ".random(", ".randomElement(",
                ".shuffled()", "SystemRandomNumberGenerator", "ProcessInfo", "FileManager",
            ] + (TidyTests.modelTargets.contains(target) ? ["Foundation"] : [])
        for file in TidyTests.files where file.isSource && file.module == target {
            for word in forbidden {
                // A longer name, such as CivilDate, is not Foundation's Date.
                for (number, text) in file.code(with: word) where text.replacing(/\wDate\(/, with: "").has(word) {
                    Issue.record("\(file.path):\(number): \(word)")
                }
            }
        }
    }

    @Test("Only the tools print")
    func printing() {
        let call = /(?:^|[^A-Za-z_.])(?:print|debugPrint|dump)\(/
        let tools = ["Commands", "rehearse-bench", "measure-capacity"]
        for file in TidyTests.files where file.isSource && !tools.contains(file.module) {
            for (number, text) in ["rint(", "dump("].flatMap(file.code(with:)) where text.contains(call) {
                Issue.record("\(file.path):\(number): prints")
            }
        }
    }

    @Test(
        "The core modules import only their allowed dependencies",
        arguments: [
            ("Randomness", []), ("RedisCluster", ["Randomness"]), ("Kubernetes", ["Indirection", "Randomness"]),
        ])
    func imports(target: String, allowed: [String]) throws {
        let statement = /^(?:[a-z@_]+ )*import (?:struct |enum |class |func )?([A-Za-z_]+)/
        for file in TidyTests.files where file.isSource && file.module == target {
            for (_, line) in file.lines(with: "import ") {
                guard let match = try statement.prefixMatch(in: line) else { continue }
                #expect(allowed.contains(String(match.1)), "\(file.path) imports \(match.1)")
            }
        }
    }

    @Test("Only tests bypass access control")
    func testableImports() {
        for file in TidyTests.files where file.isSource {
            for (number, _) in file.code(with: "@testable") {
                Issue.record("\(file.path):\(number): @testable")
            }
        }
    }

    @Test("The program imports only the essentials of Foundation, because the rest adds 45 MB")
    func foundation() {
        for file in TidyTests.files where file.isSource && !file.path.hasPrefix("Sources/Tools/") {
            for line in file.lines.prefix(60) where line.has("import ") && line.has(" Foundation") {
                #expect(line.contains(" FoundationEssentials"), "\(file.path): \(line)")
            }
        }
    }

    @Test("No to-do markers are left")
    func leftovers() {
        // The strings are split, so that this file does not match them.
        let marks = ["TO" + "DO:", "TO" + "DO(", "// TO" + "DO", "FIX" + "ME", "XX" + "X:", "HA" + "CK"]
        for file in TidyTests.files {
            for mark in marks {
                for (number, _) in file.lines(with: mark) { Issue.record("\(file.path):\(number): \(mark)") }
            }
        }
    }

    @Test("No test is disabled")
    func switchedOff() {
        // The string is split, so that this file does not match it.
        let mark = ".dis" + "abled("
        for file in TidyTests.files where !file.isSource {
            for (number, _) in file.code(with: mark) {
                Issue.record("\(file.path):\(number): \(mark)")
            }
        }
    }
}

extension Substring {
    /// `contains`, by bytes, which is much faster.
    fileprivate func has(_ word: String) -> Bool { strstr(String(self), word) != nil }
}
