import Kubernetes
import SystemModel
import Wording

extension ServerShell {
    /// A command that prints the roles and, for pods, each server's health, as in the manual's dump.
    package var dump: String {
        guard let deployment, !cli.sendsAuthOnStdin else { return redis(0, "CLUSTER NODES") }
        let pods: String = kubectl("get pods", "-l \(Phrase.shellQuoted(deployment.serverSelector.option)) -o name")
        let client: String = kubectl("exec -i", "$pod\(containerOption(of: 0)) -- \(cli.inContainer(for: .client))")
        return #"for pod in $(\#(pods)); do printf 'CLUSTER NODES\nINFO\n' | \#(client); done"#
    }
}
