import Foundation
import ModelFile
import OperatingSystem
import Randomness
import Testing

@testable import Lab
@testable import LabTests

/// A lab that ends early leaves nothing behind.
@Suite(
    "A terminated lab leaves nothing behind", .serialized, .enabled(if: Servers.canRun), .timeLimit(.minutes(3)))
struct LeftoverTests {
    /// `swift test` builds products into the directory of the test bundle.
    private static let tool = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()
        .appending(path: "rehearse")

    /// The tool's lab command, which creates its cluster's directory under `scratch`.
    private func start(in scratch: Scratch) throws -> ChildProcess {
        let arguments = ["lab", "--scenario", "kill-master", "--settle", "60s", "-o", scratch.path + "/out"]
        var lab = Invocation([Self.tool.path] + arguments, .detached)
        lab.directory = LabTests.package.path
        lab.setVariable("TMPDIR", to: scratch.path)
        return try lab.start()
    }

    @Test("Nothing is left after any signal", arguments: [SIGINT, SIGTERM, SIGKILL])
    func signals(number: Int32) async throws {
        let scratch = try Scratch()
        let process = try start(in: scratch)
        let isUp = await Servers.await(60) { Servers.processes(below: scratch.path).count >= 6 }
        #expect(isUp)
        // A stopped server must be cleaned up too.
        if let server = Servers.processes(below: scratch.path).first { kill(server, SIGSTOP) }
        kill(process.pid, number)
        let isClean = await Servers.await(20) {
            process.reap() && Servers.processes(below: scratch.path).isEmpty && scratch.files == ["out"]
        }
        #expect(isClean, "\(Servers.processes(below: scratch.path)) \(scratch.files)")
        #expect(process.wait(timeout: .zero) == (number == SIGKILL ? .signalled(SIGKILL) : .exited(130)))
    }

    @Test("A cluster that can't be prepared leaves no keeper process")
    func unprepared() async throws {
        let scratch = try Scratch()
        // The keeper's arguments name it.
        let binary = ServerBinary(path: scratch.path + "/redis-server", product: "redis", version: "7.0.15")
        let model = try ModelReader.read(directory: LabTests.package.path + "/models/six-processes").model
        var rng = RandomStream(key: 1)
        // It has one host.
        await #expect(throws: LabError.self) { try await LabCluster(binary, model, hosts: 2, nil, rng: &rng) }
        let entries = try FileManager.default.contentsOfDirectory(atPath: "/proc").filter { Int32($0) != nil }
        let keepers = entries.filter { pid in
            let arguments = try? String(contentsOfFile: "/proc/\(pid)/cmdline", encoding: .utf8)
            return arguments?.contains(binary.path) == true
        }
        #expect(keepers.isEmpty)
    }

    @Test("An unrelated process in the lab's directory keeps running, but the directory is removed")
    func foreigner() async throws {
        let binary = try #require(Servers.binary)
        let directory = try LabDirectory(for: binary)
        let home = try directory.make("0")
        let foreigner = try Invocation.inLab(["/bin/sleep", "60"], directory: home).start()
        // A server without a listening address exits at once.
        let command = [binary.path, "--port", "0", "--unixsocket", "socket", "--save", ""]
        let server = try Invocation.inLab(command, directory: home).start()
        #expect(await Servers.await(10) { Servers.processes(below: directory.path).count == 2 })
        await directory.close()
        #expect(!FileManager.default.fileExists(atPath: directory.path))
        #expect(await Servers.await(10) { server.reap() })
        #expect(!foreigner.reap())
        kill(foreigner.pid, SIGKILL)
        await foreigner.awaitEnd()
    }
}
