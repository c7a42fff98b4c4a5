import Glibc
import OperatingSystem
import SavedText

/// Runs Helm or kustomize without a network and without the user's cluster, whatever their input refers to.
enum Renderer {
    static let timeout: Duration = .seconds(120)

    static func run(_ command: [String]) throws(SystemCallError) -> Invocation.Result {
        var program = Invocation([unconfined(command[0])] + command.dropFirst(), .foreground)
        program.isOffline = true
        // The current context and a kuberc file would add a namespace or options.
        program.setVariable("KUBECONFIG", to: "/dev/null")
        program.setVariable("KUBERC", to: "off")
        program.setVariable("HELM_NAMESPACE", to: "default")
        program.setVariable("GIT_ALLOW_PROTOCOL", to: "none")
        // A plan renders a chart a dozen times, and each time Go would spend a quarter of it collecting garbage.
        if getenv("GOGC") == nil { program.setVariable("GOGC", to: "400") }
        return try program.run(timeout: timeout)
    }

    /// A snap's launcher needs privileges and a socket, so the program inside the snap is started directly.
    private static func unconfined(_ name: String) -> String {
        let folders: [Substring] = getenv("PATH").map { String(cString: $0) }?.split(separator: ":") ?? []
        let inside: String = "/snap/\(name)/current/\(name)"
        let isSnap: Bool = folders.first { access("\($0)/\(name)", X_OK) == 0 } == "/snap/bin"
        return isSnap && access(inside, X_OK) == 0 ? inside : name
    }

    /// The error without the warnings before it, on one line. It may quote secrets: see `ProgramMessage`.
    static func message(of result: Invocation.Result) -> String {
        if result.ending == .timedOut { return "no output after \(timeout.components.seconds) s" }
        let lines = result.errors.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("Use --debug") }
        let start = lines.firstIndex { $0.lowercased().hasPrefix("error: ") } ?? max(0, lines.count - 1)
        let words: [Substring] = lines[start...].flatMap { $0.split(separator: " ") }
        let text: String = words.drop { $0.lowercased() == "error:" }.joined(separator: " ")
        return text.isEmpty ? "no message" : PrintableText.line(of: String(text.prefix(2000)))
    }

    /// Whether a program has failed because it wanted the network.
    static func wantedNetwork(_ message: String) -> Bool {
        ["dial tcp", "network is down", "git fetch"].contains(where: message.contains)
    }
}

/// A program that the answer needs is not installed.
package struct MissingProgramError: Error, CustomStringConvertible {
    package let description: String
}
