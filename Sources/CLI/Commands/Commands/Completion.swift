import ArgumentParser
import Foundation

/// The parser's own completion scripts, patched so that a key ends with its equals sign: its value follows without a
/// blank. Fish knows that by itself.
enum Completion {
    static func script(for shell: CompletionCommand.Shell) -> String {
        let script = Rehearse.completionScript(for: shell.known)
        return switch shell {
        case .bash: script + "\n\n" + bash
        case .zsh: zsh(script)
        case .fish: script
        }
    }

    /// Bash takes the equals sign for the end of a word, and -o filenames puts a backslash before it.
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
        guard let range = script.firstRange(of: call) else { return script }
        return script.replacingCharacters(
            in: range,
            with: #"""
                        local -a keys=("${(M)completions[@]:#*=}")
                        if [[ "${#keys[@]}" -gt 0 ]]; then
                            compadd -S '' -- "${keys[@]}"
                        else
                            __rehearse_complete "${completions[@]:0:-1}"
                        fi
                """#)
    }
}
