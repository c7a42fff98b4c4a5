import InputFields
import SystemModel

extension ServerSet {
    /// A shell remains PID 1, so SIGTERM does not reach the server.
    var shellInFront: [Finding] {
        guard !stop.signalReachesServer else { return [] }
        return [
            Finding(
                .shellInFront, .warning, object,
                "a shell remains PID 1 of the container while the server runs: SIGTERM never reaches the server, "
                    + "and each stop takes the whole grace period and ends with SIGKILL",
                advice: "put exec before the server's command")
        ]
    }
}
