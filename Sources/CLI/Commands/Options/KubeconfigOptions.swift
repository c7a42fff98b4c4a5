import ArgumentParser

/// The options that select a Kubernetes cluster and a user. They are passed on to kubectl.
struct KubeconfigOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The kubeconfig context.", valueName: "name"))
    var context: String?

    @Option(help: ArgumentHelp("The kubeconfig file.", valueName: "file"))
    var kubeconfig: String?

    @Option(help: ArgumentHelp("The kubeconfig cluster.", valueName: "name"))
    var cluster: String?

    @Option(name: .customLong("as"), help: ArgumentHelp("The user to impersonate.", valueName: "name"))
    var asUser: String?

    @Option(help: ArgumentHelp("A group to impersonate. Repeatable.", valueName: "name"))
    var asGroup: [String] = []

    var arguments: [String] {
        let named = [("--kubeconfig", kubeconfig), ("--context", context), ("--cluster", cluster), ("--as", asUser)]
        var options: [String] = []
        for (name, value) in named { options.appendOption(name, value) }
        return options + asGroup.flatMap { ["--as-group", $0] }
    }
}
