import Foundation
import OperatingSystem

/// Starts a cluster of 60 real servers, and measures the CPU and memory that `rehearse watch` uses while it is idle.
struct WatchBenchmark {
    /// The path of the `rehearse` executable.
    let program: String

    private static let servers = 60
    /// By the end of the warm-up, the recording buffer of `watch` is full.
    private static let warmUpSeconds: Double = 130
    private static let forecastTimeoutSeconds: Double = 900
    private static let measurementSeconds: Double = 120

    private struct Failure: Error, CustomStringConvertible { let description: String }

    func run(targets: inout Targets) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())").path
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        var children: [ChildProcess] = []
        defer {
            // `wait` kills a child that outlasts the timeout.
            for child in children.reversed() { child.wait(timeout: .zero) }
            try? FileManager.default.removeItem(atPath: folder)
        }
        // Each server gets its own address in a random loopback subnet, so all can use the default port.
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
        // `reap()` is true once the process has exited.
        while !watch.reap(), !hasForecast(), wallSeconds() - start < Self.forecastTimeoutSeconds { sleep(1) }
        guard !watch.reap() else { throw Failure(description: "watch ended:\n" + Self.text(folder + "/watch.log")) }
        let forecast = hasForecast() ? "after \(Int(wallSeconds() - start)) s" : "none"
        print("  first forecast: \(forecast) " + targets.judge("watch, forecast", hasForecast(), "15 minutes"))
        Thread.sleep(forTimeInterval: max(0, start + Self.warmUpSeconds - wallSeconds()))
        let cpuBefore = try Self.cpuSeconds(of: watch)
        let measurementStart = wallSeconds()
        Thread.sleep(forTimeInterval: Self.measurementSeconds)
        let percent = 100 * (try Self.cpuSeconds(of: watch) - cpuBefore) / (wallSeconds() - measurementStart)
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
            // The text omits the first letter of "Ready", so that it matches in either case.
            while !server.reap(), !Self.text(log).contains("eady to accept") { usleep(20_000) }
            // If the server could not bind, another program has this address, and must not be joined to the cluster.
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
        // Field 2 is the command's name in parentheses, which may contain spaces.
        let fieldsFromThird = (stat.split(separator: ")").last ?? "").split(separator: " ")
        let ticks = fieldsFromThird.dropFirst(11).prefix(4)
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
