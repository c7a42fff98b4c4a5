import Glibc
package import RedisClient
import Rollouts
import Wording

/// The options of `rehearse apply`.
package struct ApplyRequest {
    package var folder: String
    package var isApproved: Bool = false
    package var isDryRun: Bool = false
    package var isUndo: Bool = false
    package var isRecovery: Bool = false
    package var forecasts: Bool = true
    /// The names of the differences and risks that must not stop it.
    package var accepted: [String] = []
    /// The longest wait for any one condition, s.
    package var patience: Double = RolloutRunner.defaultPatience
    /// How long an old master keeps running after its handover.
    package var redirectionSeconds: Double = RolloutController.defaultRedirectionSeconds
    package var kubectl = KubectlOptions()
    /// For servers without Kubernetes: for our own client, and the same without the password for redis-cli.
    package var connection = ConnectionOptions()
    package var clientOptions: [String] = []
    /// The environment, which may answer questions.
    package var variables: [String: String] = [:]

    package init(folder: String) { self.folder = folder }

    /// The limit for one call of kubectl, s.
    var callTimeout: Double { min(30, max(5, patience)) }

    var passwordVariables: [String: String] {
        guard let password = connection.credentials?.password.secret else { return [:] }
        return ["REDISCLI_AUTH": password, "REDIS_PASSWORD": password]
    }
}

/// The person who runs `rehearse apply`.
package protocol ApplyTerminal {
    var isInterrupted: Bool { get }
    func show(_ line: String)
    /// Nil at the end of the input, or after an interruption.
    func readLine() -> String?
}

/// Asks for manual steps, and for the values that the plan's input did not show.
final class Prompts {
    let terminal: any ApplyTerminal
    private var answers: [String: String]

    init(_ terminal: any ApplyTerminal, variables: [String: String]) {
        self.terminal = terminal
        answers = variables.filter { !$0.value.isEmpty }
    }

    func value(of variable: String, _ prompt: String) throws(CallFailure) -> String {
        if let known = answers[variable] { return known }
        terminal.show("MANUAL STEP: enter \(prompt)")
        guard let answer = terminal.readLine()?.trimming(where: \.isWhitespace), !answer.isEmpty else {
            throw CallFailure("no answer; you can also set the variable \(variable)", isFinal: true)
        }
        answers[variable] = answer
        return answer
    }

    func manualStep(_ text: String, details: [String] = []) throws(CallFailure) {
        for line in ["MANUAL STEP: \(text)"] + details.map({ "    \($0)" }) { terminal.show(line) }
        terminal.show("Press Enter when it is done.")
        guard terminal.readLine() != nil else {
            throw CallFailure("stopped at a manual step, because the input has ended", isFinal: true)
        }
    }
}

/// For calls outside the loop of a rollout, which has its own retries.
@discardableResult
func retrying<Value>(times: Int = 3, _ call: () throws(CallFailure) -> Value) throws(CallFailure) -> Value {
    for _ in 1..<times {
        do { return try call() } catch {
            if error.isFinal { throw error }
            sleep(1)
        }
    }
    return try call()
}
