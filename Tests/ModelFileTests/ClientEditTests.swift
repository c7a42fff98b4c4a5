import ModelFile
import SystemModel
import Testing

@testable import Patching

@Suite("The edits that help clients")
struct ClientEditTests {
    private static let option: String = "--cluster-announce-ip $(POD_IP)"

    @Test(
        "The server's command line gets the pod's IP",
        arguments: [
            (["redis-server", "/conf"], "redis-server /conf \(option)"),
            (["sh", "-c", "cp a b && exec valkey-server b"], "sh -c cp a b && exec valkey-server b \(option)"),
            (
                ["sh", "-c", "exec redis-server a \\\n  --port 1\n"],
                "sh -c exec redis-server a \\\n  --port 1 \(option)\n"
            ),
        ])
    func announcing(command: [String], edited: String) throws {
        var container: Fragment = ["command": .list(command.map { .string($0) })]
        try ServerCommandLine.announcePodAddress(in: &container)
        let once = container
        try ServerCommandLine.announcePodAddress(in: &container)
        #expect(container == once)
        #expect(container["command"]?.texts.joined(separator: " ") == edited)
        #expect(container["env"]?.texts == ["POD_IP", "status.podIP"])
    }

    @Test(
        "A command line that is hidden or unusual is left alone",
        arguments: [
            "/start.sh", "redis-server a | tee log", "redis-server a & wait", "echo redis-server", "redis-server - <<E",
        ])
    func unsafe(script: String) {
        var container: Fragment = ["command": ["sh", "-c", .string(script)]]
        #expect(throws: UnsafeEdit.self) { try ServerCommandLine.announcePodAddress(in: &container) }
    }

    @Test(
        "A new version of a hook replaces the old one, and keeps the user's own command",
        arguments: [[], ["sleep", "3"]])
    func update(own: [String]) throws {
        let old = HookScript(marker: "handover v1", definition: ["f() { true; }"], function: "f")
        let new = HookScript(marker: "handover v2", definition: ["f() { sleep 1; }"], function: "f")
        let command = try #require(old.command(then: own.map { .string($0) }).items)
        #expect(new.ownPart(of: command).compactMap(\.text) == own)
        let other = HookScript(marker: "rejoin v2", definition: [], function: "g")
        #expect(other.ownPart(of: command) == command)
    }
}
