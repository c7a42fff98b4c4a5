import ArgumentParser

/// Prints a shell completion script, generated from the command definitions.
struct CompletionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion",
        abstract: "Print a shell completion script.",
        discussion: """
            EXAMPLES
              source <(rehearse completion bash)                                   # this shell
              rehearse completion bash > ~/.local/share/bash-completion/completions/rehearse
              rehearse completion zsh > ~/.zfunc/_rehearse                         # with ~/.zfunc in fpath
              rehearse completion fish > ~/.config/fish/completions/rehearse.fish
            """.reflowed)

    enum Shell: String, ExpressibleByArgument, CaseIterable {
        case bash, zsh, fish

        var parserShell: CompletionShell {
            switch self {
            case .bash: .bash
            case .zsh: .zsh
            case .fish: .fish
            }
        }
    }

    @Argument(help: "The shell.")
    var shell: Shell

    func run() {
        ResultStream.print(Completion.script(for: shell) + "\n")
    }
}
