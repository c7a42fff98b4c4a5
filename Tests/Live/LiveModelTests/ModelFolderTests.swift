import Foundation
import Testing

@testable import LiveModel

@Suite("The directory of an imported model")
struct ModelFolderTests {
    /// Runs `body` in a temporary directory.
    private static func scratch(_ body: (String) throws -> Void) throws {
        let url = FileManager.default.temporaryDirectory.appending(path: "rehearse-import-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: url) }
        try body(url.path)
    }

    private static func names(in path: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path).sorted()
    }

    private static let files = ["environment.yaml", "redis.conf"].map { LiveModel.File(name: $0, text: "new\n") }

    @Test("The directory is created with its files, and nothing else is left behind")
    func new() throws {
        try Self.scratch { path in
            let folder = try ModelFolder("\(path)/models/mine/", replaces: false)
            #expect(folder.name == "mine")
            try folder.write(Self.files)
            #expect(try Self.names(in: "\(path)/models/mine") == [".imported", "environment.yaml", "redis.conf"])
            #expect(try Self.names(in: "\(path)/models") == ["mine"])
        }
    }

    @Test("Existing files are kept unless the user forces the import, which replaces only its own files")
    func present() throws {
        try Self.scratch { path in
            for name in ["environment.yaml", "nodes.txt", "notes.txt"] {
                try Data("old".utf8).write(to: URL(filePath: "\(path)/\(name)"))
            }
            let refusal = #expect(throws: ModelFolder.Failure.self) { try ModelFolder(path, replaces: false) }
            #expect(refusal?.isOccupied == true && refusal?.description.contains("--force") == true)
            try ModelFolder(path, replaces: true).write(Self.files)
            #expect(
                try Self.names(in: path) == [".imported", ".replaced", "environment.yaml", "notes.txt", "redis.conf"])
            #expect(try String(contentsOfFile: "\(path)/.replaced/environment.yaml", encoding: .utf8) == "old")
            #expect(try String(contentsOfFile: "\(path)/environment.yaml", encoding: .utf8) == "new\n")
        }
    }

    @Test("Models of manifests and files are never overwritten")
    func manifests() throws {
        try Self.scratch { path in
            try FileManager.default.createDirectory(atPath: "\(path)/kubernetes", withIntermediateDirectories: true)
            #expect(throws: ModelFolder.Failure.self) { try ModelFolder(path, replaces: true) }
            try Data().write(to: URL(filePath: "\(path)/file"))
            #expect(throws: ModelFolder.Failure.self) { try ModelFolder("\(path)/file", replaces: true) }
        }
    }
}
