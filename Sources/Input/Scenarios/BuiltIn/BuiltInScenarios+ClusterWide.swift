import ModelSources
import Survival

/// Faults that hit all servers, or one server permanently.
extension BuiltInScenarios {
    var clusterWideScenarios: [ScenarioFile] {
        let ending = "When are all slots served again?"
        let restartAll: ScenarioFile
        if names.isKubernetes {
            restartAll = file(
                "restart-all", "All pods are deleted at once (kubectl delete pods --all). \(ending)",
                steps: [Fault.restartAll.action.text("target: all")])
        } else {
            restartAll = file(
                "restart-all", "All servers are restarted at once. \(ending)",
                parameters: ["restart: {type: duration, default: 3s, description: from a server's exit to its start}"],
                steps: ["terminate: {target: all, restartAfter: $restart}"])
        }
        var files = [
            restartAll,
            file(
                "lose-power", "All machines lose power at once. \(ending)",
                parameters: ["for: {type: duration, default: 5min, description: how long the power is off}"],
                steps: ["crash: {node: all, for: $for}"]),
        ]
        files.append(
            file(
                "full-disk", "A master's volume is full: it refuses writes, and stays master. For how long?",
                parameters: ["for: {type: duration, default: 5min, description: until space is freed}"],
                steps: ["fillDisk: {role: master, for: $for}"]))
        if names.isKubernetes {
            files.append(
                file(
                    "lose-pod",
                    "A master's pod never starts again (CrashLoopBackOff). Who takes over, and what is left?",
                    steps: ["outOfMemory: {role: master, when: loaded}"]))
        }
        return files
    }
}
