import Foundation
import OperatingSystem

/// Measures `rehearse watch` on 60 idle real servers.
struct WatchBenchmark {
    let program: String

    private static let servers = 60
    /// Seconds. The recorder's buffer is full by the end of the warm-up.
    private static let warmUp = 130.0
    private static let longestWait = 900.0
    private static let measured = 120.0

    private struct Failure: Error, CustomStringConvertible { let description: String }

    func run(targets: inout Targets) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())").path
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        var children: [ChildProcess] = []
        defer {
            for child in children.reversed() { child.wait(timeout: .zero) }
            try? FileManager.default.removeItem(atPath: folder)
        }
        let network = "127.\(Int.random(in: 1...254)).\(Int.random(in: 1...254))"
        let hosts = (1...Self.servers).map { "\(network).\($0)" }
        try createCluster(on: hosts, in: folder, &children)
        let arguments = ["-o", folder + "/kept", "--textfile", folder + "/watch.prom"]
        let watch = try Self.start(
            [program, "watch", hosts[0], "--web.listen-address", "\(network).254:9720"] + arguments,
            log: folder + "/watch.log")
        children.append(watch)
        print("`watch` with \(Self.servers) idle servers")
        try measure(watch, in: folder, &targets)
        watch.send(SIGTERM)
        watch.wait(timeout: .seconds(60))
    }

    private func measure(_ watch: ChildProcess, in folder: String, _ targets: inout Targets) throws {
        let start = wallSeconds()
        func hasForecast() -> Bool { Self.text(folder + "/watch.prom").contains("\nrehearse_forecast_timestamp") }
        while !watch.reap(), !hasForecast(), wallSeconds() - start < Self.longestWait { sleep(1) }
        guard !watch.reap() else { throw Failure(description: "watch ended:\n" + Self.text(folder + "/watch.log")) }
        let forecast = hasForecast() ? "after \(Int(wallSeconds() - start)) s" : "none"
        print("  first forecast: \(forecast) " + targets.judge("watch, forecast", hasForecast(), "15 minutes"))
        Thread.sleep(forTimeInterval: max(0, start + Self.warmUp - wallSeconds()))
        let before = try Self.cpuSeconds(of: watch)
        let since = wallSeconds()
        Thread.sleep(forTimeInterval: Self.measured)
        let percent = 100 * (try Self.cpuSeconds(of: watch) - before) / (wallSeconds() - since)
        let megabytes = try Self.peakMegabytes(of: watch)
        let incidents = Self.text(folder + "/watch.log").components(separatedBy: "incident started").count - 1
        print(String(format: "  CPU: %.1f %% of a core ", percent) + targets.judge("watch, CPU", percent < 5, "5 %"))
        print("  peak memory: \(Int(megabytes)) MB " + targets.judge("watch, memory", megabytes < 100, "100 MB"))
        print("  incidents: \(incidents) " + targets.judge("watch, incidents", incidents == 0, "0"))
    }

    private func createCluster(on hosts: [String], in folder: String, _ children: inout [ChildProcess]) throws {
        for host in hosts {
            let arguments = [
                "redis-server", "--bind", host, "--bind-source-addr", host, "--cluster-enabled", "yes", "--save", "",
                "--dir", folder, "--cluster-config-file", "\(host).conf", "--dbfilename", "\(host).rdb",
                "--repl-diskless-sync-delay", "0", "--protected-mode", "no",
            ]
            let log = "\(folder)/\(host).log"
            let server = try Self.start(arguments, log: log)
            children.append(server)
            while !server.reap(), !Self.text(log).contains("eady to accept") { usleep(20_000) }
            // Another program may have this address, and must not be asked to join.
            guard !server.reap() else { throw Failure(description: "redis-server ended:\n" + Self.text(log)) }
        }
        let create = try Self.start(
            ["redis-cli", "--cluster", "create"] + hosts.map { $0 + ":6379" } + ["--cluster-replicas", "1"]
                + ["--cluster-yes"], log: folder + "/create.log")
        guard create.wait(timeout: .seconds(600)).isSuccess else {
            throw Failure(description: Self.text(folder + "/create.log"))
        }
        // Gossip needs about a node timeout to spread the replicas' roles.
        sleep(20)
    }

    private static func start(_ arguments: [String], log: String) throws -> ChildProcess {
        let output = try OpenFile(log, flags: O_WRONLY | O_CREAT | O_TRUNC)
        return try Invocation(arguments, .background).start(output: output, errors: output)
    }

    private static func text(_ path: String) -> String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }

    /// The CPU time of the process and its exited children: fields 14 to 17 of its stat file.
    private static func cpuSeconds(of process: ChildProcess) throws -> Double {
        let stat = text("/proc/\(process.pid)/stat")
        let ticks = (stat.split(separator: ")").last ?? "").split(separator: " ").dropFirst(11).prefix(4)
        guard ticks.count == 4 else { throw Failure(description: "watch has ended") }
        return ticks.compactMap { Double($0) }.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    private static func peakMegabytes(of process: ChildProcess) throws -> Double {
        let status = text("/proc/\(process.pid)/status")
        guard let match = status.firstMatch(of: /VmHWM:\s*([0-9]+) kB/), let kibibytes = Double(match.1) else {
            throw Failure(description: "watch has ended")
        }
        return kibibytes * 1024 / 1e6
    }
}
