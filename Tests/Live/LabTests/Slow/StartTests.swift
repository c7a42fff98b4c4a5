import Foundation
import ModelFile
import OperatingSystem
import Randomness
import SystemModel
import Testing

@testable import Lab
@testable import LabTests

@Suite("Servers start independently", .serialized, .enabled(if: Servers.canRun), .timeLimit(.minutes(2)))
struct StartTests {
    /// Servers that start together keep sending their random pings in step. In 60 trials whose servers had started
    /// within 0.1 s, the pings of all nodes still fell within the same 0.1 s after a minute.
    @Test("Servers do not start in step")
    func phases() async throws {
        let model = try ModelReader.read(directory: LabTests.package.path + "/models/six-processes").model
        var rng = RandomStream(key: Moment.now.monotonic)
        let cluster = try await LabCluster(try #require(Servers.binary), model, hosts: 1, nil, rng: &rng)
        do {
            try await cluster.start()
            var starts: [Double] = []
            for server in await cluster.servers { starts.append(try startTime(of: try #require(server.process).pid)) }
            await cluster.close()
            let earliest = try #require(starts.min())
            #expect(try #require(starts.max()) - earliest > 0.1, "\(starts)")
            #expect(try #require(starts.max()) - earliest < 10, "\(starts), on a busy machine later than in 1 s")
        } catch {
            await cluster.close()
            throw error
        }
    }

    /// On Linux each thread has its own nice value, and Swift's threads do not inherit their process's.
    @Test("Servers run at the lab's priority, whichever thread starts them", .enabled(if: getuid() == 0))
    func priority() async throws {
        let values = try await Task.detached {
            let which = __priority_which_t(PRIO_PROCESS.rawValue)
            let usual = getpriority(which, 0)
            setpriority(which, 0, getpriority(which, id_t(getpid())) + 3)
            defer { setpriority(which, 0, usual) }
            let child = try Invocation.inLab(["/bin/sleep", "10"]).start()
            defer { kill(child.pid, SIGKILL) }
            child.inheritPriority()
            return (getpriority(which, id_t(child.pid)), getpriority(which, id_t(getpid())))
        }.value
        #expect(values.0 == values.1)
    }

    /// The 22nd field of /proc/PID/stat: hundredths of a second since boot.
    private func startTime(of process: pid_t) throws -> Double {
        let text = try String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8)
        let fields = try #require(text.split(separator: ")").last).split(separator: " ")
        return try #require(Double(fields[19])) / 100
    }
}
