import Kubernetes
package import SystemModel
import Wording

/// The text of commands.sh: the steps first, for the reader, and then only the functions that they need.
package struct StepScript {
    package struct Section {
        let title: String
        let steps: [Step]

        package init(_ title: String, _ steps: [Step]) { (self.title, self.steps) = (title, steps) }
    }

    private let shell: ServerShell
    /// Nil leaves the namespace to kubectl's context.
    package var namespace: String?
    /// The input does not show the namespace that the objects get.
    package var asksForNamespace = false
    /// Options that choose the Kubernetes cluster, such as `--context prod`.
    package var kubectlOptions: [String] = []
    /// The beginning of the script's first comment.
    package var purpose = "Carries out the fixes in order"

    package init(_ model: SystemModel) { shell = ServerShell(model) }

    package func text(of sections: [Section]) -> String {
        let main = ["main() {"] + body(sections).map { $0.isEmpty ? "" : "  \($0)" } + ["}"]
        let header = [
            "#!/bin/sh", "# \(purpose), and stops at the first error. Read it before you run it.",
            "# Each wait gives up after WAIT_SECONDS (600). The exit status is 3 if steps had to be skipped.",
        ]
        let login = [
            "# Set REDISCLI_AUTH if the servers have a password, and CLI_OPTIONS for TLS or an ACL user."
        ]
        let blocks =
            [header + (shell.deployment == nil ? login : []) + ["set -eu"], main] + needed(by: main) + [
                ["status=0", "main", "exit \"$status\""]
            ]
        return blocks.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
    }

    private func body(_ sections: [Section]) -> [String] {
        var asked: Set<String> = []
        var lines = asksForNamespace ? ["ask NAMESPACE 'the namespace of the servers'"] : []
        for section in sections where section.steps.contains(where: { !$0.script.isEmpty }) {
            lines += (lines.isEmpty ? [] : [""]) + Step.note(section.title).script
            for step in section.steps {
                for question in step.questions where asked.insert(question.variable).inserted {
                    lines.append("ask \(question.variable) \(Phrase.shellQuoted(question.prompt))")
                }
                lines += step.script
            }
        }
        return lines
    }

    // MARK: Functions

    /// The definitions of the functions that the steps call, directly or not.
    private func needed(by steps: [String]) -> [[String]] {
        let all = Self.library + connection
        var chosen: Set<Int> = []
        var words = Self.words(in: steps.map { $0.replacing(/\\'|'[^']*'/, with: " ") })
        while let next = all.indices.first(where: { !chosen.contains($0) && words.contains(Self.name(of: all[$0])) }) {
            chosen.insert(next)
            words.formUnion(Self.words(in: all[next]))
        }
        return chosen.sorted().map { all[$0] }
    }

    private static func words(in lines: [String]) -> Set<String> {
        let code = lines.filter { $0.drop { $0 == " " }.first != "#" }.joined(separator: "\n")
        return Set(code.split { !($0.isLetter || $0.isNumber || "_-$".contains($0)) }.map(String.init))
    }

    private static func name(of definition: [String]) -> String {
        definition.first { !$0.hasPrefix("#") }.map { String($0.prefix { $0 != "(" }) } ?? ""
    }

    /// Scripts/steps.sh has one function in each paragraph after the first.
    private static let library: [[String]] = String(decoding: PackageResources.steps_sh, as: UTF8.self)
        .split(separator: "\n\n").dropFirst().map { $0.split(separator: "\n").map(String.init) }

    /// The functions that depend on the cluster.
    private var connection: [[String]] {
        let cli = shell.cli
        guard let deployment = shell.deployment else {
            let program = "\"$(command -v redis-cli || command -v valkey-cli || echo redis-cli)\" ${CLI_OPTIONS:-}"
            return [
                [
                    "cli() (", "  server=$1", "  shift", "  \(program) -h \"${server%:*}\" -p \"${server##*:}\" \"$@\"",
                    ")",
                ],
                ["manage() (", "  shift", "  \(program) \"$@\"", ")"],
                ["address() { printf '%s\\n' \"$1\"; }"],
            ]
        }
        func exec(_ name: String, _ purpose: RedisCLI.Purpose) -> [String] {
            let command =
                "kube exec \"$server\" -c \"$(container \"$server\")\" -- \(cli.inContainer(for: purpose)) \"$@\""
            return ["\(name)() (", "  server=$1", "  shift", "  \(command)", ")"]
        }
        let options = kubectlOptions.map(Phrase.shellQuoted).joined(separator: " ")
        let namespace =
            asksForNamespace ? "-n \"$NAMESPACE\" " : namespace.map { "-n \(Phrase.shellQuoted($0)) " } ?? ""
        return [
            ["# Runs \(cli.program) in a server's container, so that the password stays there."] + exec("cli", .client),
            exec("manage", .bus), container(deployment),
            ["address() { ip=$(pod_ip \"$1\") && printf '%s\\n' \"$ip:\(cli.port(for: .bus))\"; }"],
            ["kube() { kubectl \(namespace)\"$@\"; }"],
        ] + (options.isEmpty ? [] : [["kubectl() { command kubectl \(options) \"$@\"; }"]])
    }

    private func container(_ deployment: KubernetesDeployment) -> [String] {
        let usual = shell.containerName(0)
        let others = deployment.roster.seats.indices.filter { shell.containerName($0) != usual }
        let fallback = "printf '%s\\n' \(Phrase.shellQuoted(usual))"
        guard !others.isEmpty else { return ["container() { \(fallback); }"] }
        let cases = others.map { server in
            "  \(Phrase.shellQuoted(shell.target(server)))) printf '%s\\n' "
                + "\(Phrase.shellQuoted(shell.containerName(server))) ;;"
        }
        return ["container() {", "  case $1 in"] + cases + ["  *) \(fallback) ;;", "  esac", "}"]
    }
}
