import Foundation
import ModelFile
import OperatingSystem
import Quantities
import Recording
import Scenarios
import Synchronization
import Testing

@testable import Lab
@testable import LabTests

@Suite(
    "Network faults on real servers", .serialized, .enabled(if: Servers.canRun && NetworkNamespaces.areAllowed))
struct NetworkTrialTests {
    private static var spaces: Set<String> {
        let names = try? FileManager.default.contentsOfDirectory(atPath: "/run/netns")
        return Set((names ?? []).filter { $0.hasPrefix("rlab") })
    }

    @Test("The majority promotes a replica, the old master is demoted after healing, and the hosts are removed")
    func cut() async throws {
        let scratch = try Scratch()
        let before = Self.spaces
        let loaded = try ModelReader.read(
            directory: LabTests.package.path + "/models/two-hosts",
            overrides: ["cluster-node-timeout=1000", "scenario.for=8s"])
        var options = LabOptions(output: scratch.path + "/out")
        options.settle = 2_000_000_000
        options.hosts = 2
        let scenario = try loaded.scenario(named: "cut-host", overrides: ["scenario.for=8s"])
        let lab = try Lab(try #require(Servers.binary), loaded.model, scenario, options)
        let held = try await lab.run { progress in
            guard case .finished(let line) = progress else {
                Issue.record("\(progress)")
                return
            }
            #expect(line.outcome.victims == [2, 3, 4])
            #expect(line.outcome.actions.map(\.action) == [.cut, .heal])
            #expect(line.outcome.milestones.promotions == 1)
            #expect(line.outcome.milestones[.promoted].map { $0 < 8_000_000 } == true)
            #expect(line.outcome.milestones[.demoted].map { $0 >= 8_000_000 } == true)
        }
        #expect(held == 1)
        #expect(Self.spaces.isSubset(of: before))
    }

    /// One trial on three hosts, with a node timeout of 1 s and a fault of 6 s.
    private static func trial(_ name: String, _ parameters: String...) async throws -> TrialOutcome {
        let scratch = try Scratch()
        let overrides = (parameters + ["for=6s"]).map { "scenario.\($0)" }
        let loaded = try ModelReader.read(
            directory: LabTests.package.path + "/Tests/System/Network/model",
            overrides: ["cluster-node-timeout=1000"] + overrides)
        var options = LabOptions(output: scratch.path + "/out")
        options.settle = 2_000_000_000
        options.hosts = 3
        let scenario = try loaded.scenario(named: name, overrides: overrides)
        let outcome = Mutex<TrialOutcome?>(nil)
        _ = try await Lab(try #require(Servers.binary), loaded.model, scenario, options).run { progress in
            if case .finished(let line) = progress { outcome.withLock { $0 = line.outcome } }
        }
        return try #require(outcome.withLock { $0 })
    }

    @Test("A blocked data port stalls writes without a failover, a blocked bus causes one, and a cut link does neither")
    func partialCuts() async throws {
        async let dataTrial = Self.trial("cut-host", "node=a", "only=data")
        async let busTrial = Self.trial("cut-host", "node=a", "only=bus")
        async let linkTrial = Self.trial("cut-link", "from=0", "to=3")
        let (data, bus, link) = try await (dataTrial, busTrial, linkTrial)
        #expect(data.actions.map(\.action) == [.dropPackets, .heal])
        #expect(data.milestones.promotions == 0)
        let stalls = try #require(data.stalls)
        #expect(stalls.longest > 5_500_000 && !stalls.isOpen)
        #expect(bus.milestones.promotions == 1)
        #expect(bus.stalls?.isOpen == false)
        #expect(link.milestones.promotions == 0 && link.milestones.pfails > 0)
        #expect(link.stalls?.total == 0)
    }

    @Test("A model of one host is refused")
    func oneHost() throws {
        let loaded = try ModelReader.read(directory: LabTests.package.path + "/models/six-processes", overrides: [])
        var options = LabOptions(output: "/nowhere")
        options.hosts = 2
        #expect(throws: LabError.self) {
            try Lab(
                try #require(Servers.binary), loaded.model, try loaded.scenario(named: "kill-master", overrides: []),
                options)
        }
    }
}

enum NetworkNamespaces {
    /// Network namespaces and bridges need root, and a kernel that allows creating them. Faults need nft.
    static let areAllowed: Bool = {
        let name = "rlabtest\(getpid())"
        guard geteuid() == 0, ServerBinary.findInPath("nft") != nil, let ip = ServerBinary.findInPath("ip"),
            Invocation.inLab([ip, "link", "add", name, "type", "bridge"]).runBriefly() != nil
        else {
            FileHandle.standardError.write(Data("NO NETWORK NAMESPACES HERE: tests of --hosts are skipped\n".utf8))
            return false
        }
        Invocation.inLab([ip, "link", "delete", name]).runBriefly()
        return true
    }()
}
