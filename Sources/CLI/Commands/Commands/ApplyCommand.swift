import Apply
import ArgumentParser
import FoundationEssentials
import Glibc
import SavedText

/// Carries out the plan of a patch folder on a live cluster, or undoes it.
struct ApplyCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Carry out the plan that --patch has written, or undo it.",
        discussion: """
            EXAMPLES
              rehearse apply fix --dry-run  # check the plan, and change nothing
              rehearse apply fix            # carry it out, or resume it
              rehearse apply fix --undo     # restore the state from before the plan

            This is the only command that changes your cluster. It checks the cluster, shows the steps, and asks. \
            If it is interrupted, run it again. Without --context, it uses the plan's context, or else the current one.

            The exit status is 0 if all steps ran and no loss was found, 1 if it refused or stopped, and 3 if all \
            steps ran but data may be lost or the plan's forecast may not hold. The last lines say what was \
            compared. A wait without progress ends after WAIT_SECONDS (600).
            """)

    @Argument(help: ArgumentHelp("The folder that --patch has written.", valueName: "folder"), completion: .directory)
    var folder: String

    @Flag(name: [.short, .long], help: "Don't ask before the first change. Required without a terminal.")
    var yes = false

    @Flag(help: "Run the checks, have the API server validate each change, and change nothing.")
    var dryRun = false

    @Flag(help: "Restore the objects, settings and roles from before the plan.")
    var undo = false

    @Flag(help: "End the outage that the cluster had when the plan was made.")
    var recover = false

    @Option(help: ArgumentHelp("Go on despite a difference that apply has named. Repeatable.", valueName: "name"))
    var accept: [String] = []

    @Flag(help: "Leave out the closing forecast.")
    var noForecast = false

    @Option(name: [.short, .long], help: ArgumentHelp("The namespace, if the plan has none.", valueName: "name"))
    var namespace: String?

    @OptionGroup var target: KubeconfigOptions
    @OptionGroup(title: "Servers without Kubernetes") var connection: ConnectionArguments

    func run() throws {
        let session = try ApplySession(request(), terminal: StandardTerminal())
        if session.isForKubernetes {
            var connectionFlags: [String] = connection.arguments.filter { $0.hasPrefix("--") }
            if connection.askPassword { connectionFlags.append("--ask-password") }
            for option in connectionFlags {
                IgnoredOptions.warn(about: option, because: "this plan reaches the servers through kubectl exec")
            }
        }
        guard yes || dryRun || isatty(STDIN_FILENO) == 1 else {
            throw ValidationError("there is no terminal to ask on: add --yes, or --dry-run to see the steps")
        }
        // Under nohup, SIGHUP is ignored and must stay so. `signal` returns the previous handler, and C function
        // pointers can only be compared as integers.
        let ignoresHangUp = unsafeBitCast(signal(SIGHUP, SIG_IGN), to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
        Interruption.install(signals: [SIGINT, SIGTERM] + (ignoresHangUp ? [] : [SIGHUP]))
        switch session.run() {
        case .succeeded: break
        case .unverified: throw ExitCode(3)
        case .failed(let message):
            Console.error(message)
            throw ExitCode(Interruption.isRequested ? Interruption.exitStatus : Rehearse.invalidInput)
        }
    }

    private var kubectlOptions: KubectlOptions {
        var options = KubectlOptions()
        options.namespace = namespace
        options.context = target.context
        options.kubeconfig = target.kubeconfig
        options.cluster = target.cluster
        options.user = target.asUser
        options.groups = target.asGroup
        return options
    }

    /// Combines the command line with the environment variables WAIT_SECONDS, REDIRECT_SECONDS and CLI_OPTIONS.
    private func request() throws -> ApplyRequest {
        var request = ApplyRequest(folder: folder)
        request.isApproved = yes
        request.isDryRun = dryRun
        request.isUndo = undo
        request.isRecovery = recover
        request.forecasts = !noForecast
        request.kubectl = kubectlOptions
        request.accepted = accept
        request.variables = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        if let text = request.variables["WAIT_SECONDS"] {
            guard let seconds = UInt32(text) else { throw ValidationError("WAIT_SECONDS must be a whole number") }
            request.patience = Double(seconds)
        }
        if let text = request.variables["REDIRECT_SECONDS"] {
            guard let seconds = UInt32(text) else { throw ValidationError("REDIRECT_SECONDS must be a whole number") }
            request.redirectionSeconds = Double(seconds)
        }
        var access = connection
        // CLI_OPTIONS has connection options in redis-cli's syntax. Those on the command line take precedence.
        if let text = request.variables["CLI_OPTIONS"] {
            let arguments = text.split(whereSeparator: \.isWhitespace).map(String.init).filter {
                $0 != "--no-auth-warning"
            }
            // The parser's own message could repeat a password.
            guard let parsed = try? ConnectionArguments.parse(arguments + connection.arguments) else {
                throw ValidationError(
                    "CLI_OPTIONS may have --user, --tls, --cacert, --cert, --key, --sni and --insecure; put the "
                        + "password in REDISCLI_AUTH")
            }
            access = parsed
            access.askPassword = connection.askPassword
        }
        request.connection = try access.options()
        access.passwordFile = nil
        request.clientOptions = access.arguments
        return request
    }
}

/// Connects an `ApplySession` to standard input and output.
private struct StandardTerminal: ApplyTerminal {
    var isInterrupted: Bool { Interruption.isRequested }

    /// Ignores write errors, so that a closed pipe does not stop a rollout halfway.
    func show(_ line: String) {
        _ = StandardStream.output.write(ArraySlice((PrintableText.line(of: line) + "\n").utf8))
    }

    /// Polls every 100 ms, so that Ctrl-C ends the wait. Nil if interrupted, at end of input, or for an overlong line.
    func readLine() -> String? {
        var line: [UInt8] = []
        var byte: UInt8 = 0
        var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
        while !isInterrupted, line.count < 4096 {
            guard poll(&input, 1, 100) > 0 else { continue }
            guard read(STDIN_FILENO, &byte, 1) == 1 else { return nil }
            if byte == UInt8(ascii: "\n") { return String(decoding: line, as: UTF8.self) }
            line.append(byte)
        }
        return nil
    }
}
