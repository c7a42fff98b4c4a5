import ContainerScripts
import Kubernetes
import ModelSources
import RedisCluster
import RedisText
import SavedText
package import SystemModel

/// The parts of a container's preStop hook that can be simulated: sleep, and CLUSTER FAILOVER.
///
/// The hook's script is traced, and each of its commands becomes a step in `actions`, is ignored as harmless, or is
/// recorded in `unmodelled`.
struct PreStopHook {
    private(set) var actions: [ContainerStop.HookStep] = []
    /// The first action that is not modelled; nil if there is none.
    private(set) var unmodelled: String?
    /// Why the server refuses the hook's CLUSTER FAILOVER.
    private(set) var refusal: AccessResult?
    /// It ends with SHUTDOWN.
    private(set) var sendsShutdown = false

    /// Why the server may refuse the CLUSTER FAILOVER, if the input can't settle that.
    private(set) var loginDoubt: String?
    /// A program that the hook calls but that can't be run.
    private(set) var denied: ShellRun.Denial?

    private let pods: PodConfigurationReader
    /// Whether the hook has sent CLUSTER FAILOVER, or tried to.
    private var hasSentFailover = false
    /// Why the server refused an earlier query.
    private var queryRefusal: AccessResult?

    /// A cache of the server's answers, by the command's words, input and password. A loop repeats a command many
    /// times.
    private var cachedAnswers: [[String?]: (connection: AccessResult, reply: AccessResult)] = [:]

    /// Commands that take no time and change nothing.
    fileprivate static let ignorable: Set<String> = [
        "", "echo", "printf", "[", "[[", "test", "true", "false", ":", "export", "grep", "egrep", "fgrep", "awk",
        "gawk",
        "sed", "cut", "head", "tail", "tr", "cat", "wc", "sort", "uniq", "xargs", "date", "hostname", "getent", "dig",
        "nslookup", "seq", "source", ".", "trap", "wait", "tee", "basename", "dirname", "expr", "jq", "logger", "touch",
        "pidof", "pgrep", "which", "type", "command", "id", "env", "paste", "umask", "mkdir", "rm", "is_boolean_yes",
    ]
    /// Programs that forward their input over the network.
    static let netcatPrograms: Set<String> = ["nc", "ncat", "netcat", "telnet"]

    init(_ pods: PodConfigurationReader) {
        self.pods = pods
        switch pods.container.preStop {
        case nil: break
        case .sleep(let seconds): sleep(for: "\(seconds)", afterFailover: false)
        case .other(let kind): unmodelled = kind
        case .exec(let command):
            let run = pods.trace(command)
            for command in run.commands where !sendsShutdown { read(command) }
            denied = run.denial
            if actions.contains(where: \.isFailover) {
                // One of several attempts is enough.
                refusal = nil
            } else {
                // If no failover was requested, the hook does not wait for one.
                actions.removeAll { if case .sleep(_, afterFailover: true) = $0 { true } else { false } }
            }
        }
    }

    private mutating func read(_ command: ShellRun.Command) {
        let name = command.name
        if let call = command.clientCall {
            read(call, command)
        } else if Self.netcatPrograms.contains(name), let input = command.input {
            // Treat `nc HOST PORT` like a redis-cli with the same input.
            let host = command.words.dropFirst().first { !$0.hasPrefix("-") }
            let options = ["-h", host ?? "localhost", "-p", command.words.last ?? ""]
            read(ClientCall(["redis-cli"] + options[...], input: input), command)
        } else if name == "sleep" {
            if command.loops > 0 { return awaitTakeover() }
            // A conditional sleep after the request runs on the master only.
            sleep(for: ShellText.plain(command.words.last ?? ""), afterFailover: command.mayNotRun && hasSentFailover)
        } else if !command.isIgnorable {
            noteUnmodelled(command)
        }
    }

    private mutating func noteUnmodelled(_ command: ShellRun.Command) {
        unmodelled = unmodelled ?? RedactedCommand.text(command.words.prefix(20).map(ShellText.plain))
    }

    /// Adds a failover step, or records why the server refuses it. Calls must come in the script's order, because
    /// earlier queries and failovers change the meaning of later commands.
    private mutating func read(_ call: ClientCall, _ command: ShellRun.Command) {
        let cacheKey = command.words + [command.input, command.password]
        let (connection, reply) = cachedAnswers[cacheKey] ?? pods.answer(to: call, password: command.password)
        cachedAnswers[cacheKey] = (connection, reply)
        let answer = AccessResult.all([connection, reply])
        let failure = answer.isFailure ? answer : nil
        guard let failover = call.failover else {
            if call.isReadOnly {
                queryRefusal = queryRefusal ?? failure
            } else if failure == nil {
                read(change: call, command)
            }
            return
        }
        if case .unknown(let reason) = answer { loginDoubt = loginDoubt ?? reason }
        if command.isReplicaOnly { return }
        let isFirstFailover = !hasSentFailover
        hasSentFailover = true
        // A conditional failover is assumed to depend on the earlier queries, so it fails if one of them did.
        let failedPrecondition = command.mayNotRun ? queryRefusal : nil
        if let reason = failure ?? failedPrecondition {
            refusal = refusal ?? reason
            return
        }
        var mode: FailoverMode = failover.contains("force") ? .force : .plain
        if failover.contains("takeover") { mode = .takeover }
        let action: ContainerStop.HookStep =
            isSentToItself(call, command) ? .failoverOfItself(mode) : .failover(mode)
        // A loop only retries the same request.
        if isFirstFailover || command.loops == 0 || !actions.contains(action) { actions.append(action) }
    }

    /// A command that changes something, other than CLUSTER FAILOVER.
    private mutating func read(change call: ClientCall, _ command: ShellRun.Command) {
        guard isSentToItself(call, command), call.redisCommands.count == 1 else { return noteUnmodelled(command) }
        switch call.redisCommands[0].map({ $0.lowercased() }) {
        case ["shutdown"], ["shutdown", "save"]: sendsShutdown = true
        case ["shutdown", "nosave"] where pods.conf.conf.appendOnly: sendsShutdown = true
        // Rehearse's own hook marks a stopping server with slave-priority 0, which has no effect on a cluster.
        case ["bgsave"], ["cluster", "saveconfig"], ["config", "set", "slave-priority", "0"]: break
        // SAVE blocks the server, which no longer matters after a handover.
        case ["save"] where actions.contains(.awaitTakeover): break
        default: noteUnmodelled(command)
        }
    }

    /// A loop that sleeps is polling. After a failover request it is assumed to wait for the result.
    private mutating func awaitTakeover() {
        if !hasSentFailover {
            unmodelled = unmodelled ?? "a loop that sleeps"
        } else if !actions.isEmpty, actions.last != .awaitTakeover {
            actions.append(.awaitTakeover)
        }
    }

    /// Adds a sleep step.
    ///
    /// - Parameters:
    ///   - text: the argument of sleep(1), such as `5`, `0.5`, `5s` or `2m`.
    ///   - afterFailover: the hook sleeps only if it has requested a failover.
    private mutating func sleep(for text: String, afterFailover: Bool) {
        let secondsPerUnit = ["s": 1.0, "m": 60, "h": 3600][text.suffix(1)]
        let seconds = Double(secondsPerUnit == nil ? text : String(text.dropLast())).map { $0 * (secondsPerUnit ?? 1) }
        guard let seconds, (0...86_400).contains(seconds) else {
            unmodelled = unmodelled ?? "sleep \(text)"
            return
        }
        let nanoseconds = Int64(seconds * 1e9)
        // Consecutive sleeps are merged, up to a day in nanoseconds.
        if case .sleep(let previousNanoseconds, afterFailover) = actions.last,
            previousNanoseconds + nanoseconds <= 86_400_000_000_000
        {
            actions[actions.count - 1] = .sleep(previousNanoseconds + nanoseconds, afterFailover: afterFailover)
        } else {
            actions.append(.sleep(nanoseconds, afterFailover: afterFailover))
        }
    }

    /// Whether the call has no `-h`, or passes the pod's own name or address to it.
    private func isSentToItself(_ call: ClientCall, _ command: ShellRun.Command) -> Bool {
        guard command.pod == nil else { return false }
        guard let host = call.host else { return !call.hasUnknownOptions }
        if ["localhost", "::1", "0.0.0.0"].contains(host) || host.hasPrefix("127.") { return true }
        return pods.variables.isPodItself(host)
    }
}

extension ContainerStop.HookStep {
    var isFailover: Bool {
        switch self {
        case .failover, .failoverOfItself: true
        case .awaitTakeover, .sleep: false
        }
    }

    /// The description that `check` prints.
    package var displayName: String {
        switch self {
        case .failover: "CLUSTER FAILOVER to a replica"
        case .failoverOfItself: "CLUSTER FAILOVER to itself"
        case .awaitTakeover: "waits for the failover"
        case .sleep(let nanoseconds, let afterFailover):
            "sleeps \(DurationText.text(ofNanoseconds: Double(nanoseconds)))"
                + (afterFailover ? " if it sent a failover" : "")
        }
    }
}

extension ShellRun.Command {
    /// It takes no time, and changes nothing that a server depends on.
    var isIgnorable: Bool {
        let changesFiles = name == "rm" || (name == "sed" && words.contains { $0.hasPrefix("-i") })
        guard changesFiles else { return PreStopHook.ignorable.contains(name) }
        return !words.contains { word in [".conf", ".rdb", "append", "/data"].contains(where: word.contains) }
    }
}
