import ArgumentParser
import Wording

/// `rehearse --help`, which fits a terminal of 80 by 24, and `rehearse help commands`, which has the rest.
enum MainHelp {
    /// The same commands as in docs/your-cluster.md.
    static let dump = """
          kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb,cj,netpol,hpa -n NAMESPACE \\
              -o yaml > cluster.yaml
          for pod in PODS; do printf 'CLUSTER NODES\\nINFO\\n' |
              kubectl exec -i -n NAMESPACE $pod -- redis-cli; done > nodes.txt
          rehearse cluster.yaml nodes.txt
        """

    static let exitStatuses = """
          0    success
          1    the input is wrong: a file, a scenario or a --set; or apply has stopped
          2    a gate or expectation failed, a replay disagrees, or a size is too small
          3    the input or the number of runs is not enough to decide
          64   the command line is wrong
          69   no cluster starts or answers, helm is missing, or gnuplot fails
          70   an internal error: please report it
          74   the results can't be written
          130  interrupted (143 by SIGTERM); the results so far were printed
        """

    /// The commands that compare something are in different groups, so the list tells them apart at its end.
    private static let comparisons = """
        Which comparison to use:
          what-if         to try an idea without editing a file
          diff            to review edited files and their rollout, as in a pull request
          sweep           to measure one scenario precisely over many values
          compare         to check a forecast against a fault on a live cluster
        """

    private static let short = """
        Simulate failures of a Redis Cluster or Valkey. Only apply changes a cluster.

        Ask "what if", and see before and after:
          rehearse what-if CLUSTER workers=3 timeout=2s
        Write a report on capacity or failover time:
          rehearse capacity CLUSTER --report capacity.html
          rehearse run CLUSTER delete-master --report failover.html
        Compare the simulation with a live cluster, or with the logs of an incident:
          rehearse compare HOST:PORT
          rehearse replay LOGS CLUSTER
        Show every failure, write the fixes, and carry them out:
          rehearse CLUSTER --patch fix
          rehearse apply fix

        On a running cluster, omit CLUSTER: kubectl rehearse [COMMAND] -n NAMESPACE
        CLUSTER is your manifests, a chart, a kustomization, or a dump with its roles:
        \(dump)
        Example:  rehearse models/two-nodes-six-pods --report cluster.html
        More:     rehearse help overview, rehearse help commands, rehearse man
        """

    private static var allCommands: String {
        let groups = Rehearse.configuration.groupedSubcommands.map { group in
            (["\(group.name):"] + group.subcommands.flatMap(entry)).joined(separator: "\n")
        }
        let closing = "For the options of a command: rehearse help COMMAND"
        return (groups + [comparisons, "Exit statuses:\n\(exitStatuses)", closing]).joined(separator: "\n\n")
    }

    private static func entry(of command: any ParsableCommand.Type) -> [String] {
        let margin = 18
        let lines = Phrase.lines(of: command.configuration.abstract, width: 80 - margin)
        return lines.enumerated().map { index, line in
            let name = index == 0 ? "  \(command._commandName)" : ""
            return name + String(repeating: " ", count: max(1, margin - name.count)) + line
        }
    }

    /// The text that these arguments ask for; nil if they are for the parser.
    static func text(for arguments: [String]) -> String? {
        switch arguments {
        case [], ["--help"], ["-h"], ["help"]: short
        case ["help", "commands"], ["help", "all"], ["help", "--all"], ["commands"]: allCommands
        case ["version"]: Rehearse.version
        default: nil
        }
    }
}
