import ContainerScripts
import Kubernetes
import Runbook
import SavedText
import SystemModel

/// Reads the parts of a server's shutdown that are simulated, and reports the rest.
struct ContainerStopReader {
    let stop: ContainerStop

    init(_ pods: PodConfigurationReader, _ notes: inout Notes) {
        let (set, container, choice) = (pods.set, pods.container, pods.choice)
        let access = ClientAccess(pods)
        let hook = PreStopHook(
            container.preStop, image: container.image, variables: choice.variables(of: container, set.namespace),
            access: access
        ) { choice.script(at: $0, in: container, of: set) }
        let isDaemon = pods.conf.others.last { $0.name == "daemonize" }?.arguments.first?.lowercased() == "yes"
        let runsInBackground = pods.start.runsInBackground || isDaemon && pods.start.pid1Shell != nil
        stop = ContainerStop(
            hook: hook.actions, signalReachesServer: pods.start.pid1Shell == nil, endsWithServer: !runsInBackground)
        let object = "statefulset/\(set.name)"
        if runsInBackground {
            notes.findings.append(
                Finding(
                    .problem, object,
                    "the server runs in the background of a container that keeps running without it: a server that "
                        + "crashes is never restarted",
                    advice: "make exec redis-server the script's last command"))
        }
        if let refusal = hook.refusal { notes.findings.append(Self.finding(refusal, access, object)) }
        if let denied = hook.denied {
            notes.findings.append(
                Finding(
                    .problem, object,
                    "its preStop hook does nothing: \(PrintableText.line(of: denied.program)) can't be run "
                        + "(\(denied.why))",
                    advice: "run it with sh, or give its volume defaultMode: 0755"))
        }
        guard let unmodelled = hook.unmodelled else { return }
        let text =
            "its preStop hook does something that is not modelled, which is assumed to take no time: "
            + PrintableText.line(of: unmodelled)
        notes.assume(object, text)
        notes.findings.append(
            Finding(
                .note, object, text,
                advice: "expect its pods to shut down differently from the forecast; sleep and CLUSTER FAILOVER are "
                    + "modelled"))
    }

    private static func finding(_ refusal: ClientAccess.Refusal, _ access: ClientAccess, _ object: String) -> Finding {
        let start = "its preStop hook can't trigger a failover: the server "
        switch refusal {
        case .password:
            let line = access.login.loginLine ?? "export REDISCLI_AUTH with the server's password, from a Secret,"
            return Finding(
                .problem, object, start + "requires a password, and the hook's redis-cli has none (NOAUTH)",
                advice: "\(line) before the hook's first redis-cli")
        case .tls:
            return Finding(
                .problem, object, start + "accepts only TLS connections, and redis-cli connects without TLS",
                advice: "add --tls and --cacert to the hook's redis-cli")
        }
    }
}
