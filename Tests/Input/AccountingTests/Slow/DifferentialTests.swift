import Experiments
import Foundation
import ModelFile
import OperatingSystem
import Parallelism
import PodAnalysis
import ScratchModels
import Survival
import SystemModel
import TestSupport
import Testing

@testable import AccountingTests
@testable import Planning

/// Debian's redis-server, and those in REHEARSE_SERVERS.
private let servers =
    (["/usr/bin/redis-server"]
    + (ProcessInfo.processInfo.environment["REHEARSE_SERVERS"] ?? "").split(separator: ":").map(String.init))
    .filter(FileManager.default.isExecutableFile)

/// `ACCESS_SEEDS=200` draws more configurations.
@Suite("Real servers judge the readers", .enabled(if: !servers.isEmpty, "install redis-server"))
struct DifferentialTests {
    private struct Trial: Sendable {
        let context: String
        let answer: Answer
        /// The scripts that Rehearse would write, and the stages that worked.
        let written: [String]
        let stages: [String]

        var survives: Bool { stages.contains("fails-over") }
    }

    private static func output(_ command: String...) throws -> String {
        try Invocation(command, .background).run(timeout: .seconds(600)).output
    }

    private static func image(of server: String) throws -> String {
        let version = try #require(try output(server, "--version").firstMatch(of: /v=([0-9.]+)/)).1
        return (server.hasSuffix("valkey-server") ? "valkey/valkey:" : "redis:") + version
    }

    private static func trial(seed: Int, server: String) throws -> Trial {
        let folder = try ScratchModel()
        defer { withExtendedLifetime(folder) {} }
        let ledger = DrawnAccess(seed: seed, image: try image(of: server), folder: folder.path).ledger
        for (name, text) in ledger.allFiles { try folder.write(text, to: name) }
        let state = ClusterState(try ledger.read().model)
        var written: [String] = []
        for kind in [Proposal.Kind.dataBeforeNext, .handOver]
        where state.kubernetes?.login.obstacle(toRunning: kind.commands) == nil {
            switch Proposals(state).proposal(kind)?.files.edits.first {
            case .preStop(let script)?, .readiness(let script)?:
                try folder.write(
                    (script.definition + [script.function]).joined(separator: "\n"), to: "\(kind.traits.id).sh")
                written.append(kind.traits.id)
            default: Issue.record("\(kind) has no script")
            }
        }
        let script = Checkout.path("Tests/Input/AccountingTests/trial.sh")
        let stages = try output("bash", script, server, folder.path).split(separator: "\n").map(String.init)
        return Trial(
            context: "seed \(seed), \(ledger.image), \(stages): \(ledger.conf + ledger.files.values.joined())",
            answer: try state.model.answer(), written: written, stages: stages)
    }

    @Test("No configuration passes that the servers fail, and nine in ten of the others are decided")
    func configurations() throws {
        let count = ProcessInfo.processInfo.environment["ACCESS_SEEDS"].flatMap(Int.init) ?? 6
        // The trial needs the directives of Redis 7.
        let usable = try servers.filter { try !Self.image(of: $0).hasPrefix("redis:6") }
        let trials = try ThreadPool(size: 6).map(0..<count, context: {}) { _, seed in
            Result { try Self.trial(seed: seed, server: usable[seed % usable.count]) }
        }.map { try $0.get() }
        for trial in trials where trial.answer != .undecided {
            #expect(trial.survives == (trial.answer == .passes), "\(trial.context)")
            #expect(!trial.survives || trial.written.allSatisfy(trial.stages.contains), "\(trial.context)")
        }
        let working = trials.filter(\.survives)
        #expect(!working.isEmpty && 10 * working.count { $0.answer == .undecided } <= working.count)
        let rows = trials.map { "servers \($0.survives ? "survive, with \($0.written)" : "fail"): \($0.answer)" }
        let table = Set(rows).sorted().map { row in "measured: \(rows.count { $0 == row }) \(row)\n" }
        FileHandle.standardError.write(Data(table.joined().utf8))
    }

    @Test("Each directive of CONFIG GET has a class, and its default is understood", arguments: servers)
    func directives(server: String) throws {
        let folder = try ScratchModel()
        defer { withExtendedLifetime(folder) {} }
        let script = """
            cd "$1"; "$0" --port 0 --unixsocket socket >log & trap "kill -9 $!" EXIT
            until [ -S socket ] || ! kill -0 $!; do sleep 0.05; done
            "${0%server}cli" -s socket CONFIG GET '*'
            """
        let lines = try Self.output("bash", "-c", script, server, folder.path).components(separatedBy: "\n")
        let pairs = stride(from: 0, to: lines.count - 1, by: 2).map { (name: lines[$0], value: lines[$0 + 1]) }
        #expect(pairs.count > 100 && pairs.map(\.name).filter { DirectiveClass($0) == nil } == [])
        let conditional = pairs.filter { if case .harmlessIf? = DirectiveClass($0.name) { true } else { false } }
        let ledger = Ledger(conf: conditional.map { "\($0) \"\($1)\"" }, image: try Self.image(of: server))
        #expect(try ledger.read().model.evidence.unread == [])
    }
}
