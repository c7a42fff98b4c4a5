import ArgumentParser

/// The parser's own completion scripts, patched so that no space follows a key's equals sign. Fish needs no patch.
enum Completion {
    static func script(for shell: CompletionCommand.Shell) -> String {
        let script = Rehearse.completionScript(for: shell.parserShell)
        return switch shell {
        case .bash: script + "\n\n" + bash
        case .zsh: zsh(script)
        case .fish: script
        }
    }

    /// Bash treats the equals sign as the end of a word, and -o filenames escapes it with a backslash.
    private static let bash = #"""
        _rehearse_keys() {
            if [[ "${COMP_WORDS[COMP_CWORD]}" == = || "${COMP_WORDS[COMP_CWORD-1]}" == = ]]; then
                COMPREPLY=()
                return
            fi
            _rehearse "$@"
            if [[ "${COMPREPLY[0]}" == *= ]]; then compopt +o filenames -o nospace; fi
        }

        complete -o filenames -F _rehearse_keys rehearse
        """#

    private static func zsh(_ script: String) -> String {
        let call = #"        __rehearse_complete "${completions[@]:0:-1}""#
        return script.replacing(
            call,
            with: #"""
                        local -a keys=("${(M)completions[@]:#*=}")
                        if [[ "${#keys[@]}" -gt 0 ]]; then
                            compadd -S '' -- "${keys[@]}"
                        else
                            __rehearse_complete "${completions[@]:0:-1}"
                        fi
                """#, maxReplacements: 1)
    }
}
