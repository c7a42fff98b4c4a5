package import Foundation

/// One run of kubectl to its end.
///
/// kubectl rather than the API itself: it knows the user's contexts, credentials and plugins.
package enum Kubectl {
    package struct Failure: Error, CustomStringConvertible {
        package var words: String

        package init(words: String) { self.words = words }

        package var description: String { "kubectl: \(words)" }
    }

    /// What it prints.
    ///
    /// - Parameters:
    ///   - command: its path, or its name along PATH, and the arguments.
    ///   - start: starts the process that it is given.
    package static func answer(
        _ command: [String], start: (Process) throws -> Void = { try $0.run() }
    ) throws(Failure) -> Data {
        let kubectl = Process()
        let output = Pipe()
        let errors = Pipe()
        kubectl.executableURL = URL(filePath: "/usr/bin/env")
        kubectl.arguments = command
        kubectl.standardInput = FileHandle.nullDevice
        kubectl.standardOutput = output
        kubectl.standardError = errors
        do {
            try start(kubectl)
        } catch let failure as Failure {
            throw failure
        } catch {
            throw Failure(words: "can't be started: \(error)")
        }
        // Errors are few and fit their pipe; the answer may be long and is read while it comes.
        let answer = output.fileHandleForReading.readDataToEndOfFile()
        let words = errors.fileHandleForReading.readDataToEndOfFile()
        kubectl.waitUntilExit()
        guard kubectl.terminationStatus == 0 else {
            let text = String(decoding: words, as: UTF8.self).split(whereSeparator: \.isNewline).first.map(String.init)
            throw Failure(words: text ?? "it failed with status \(kubectl.terminationStatus)")
        }
        return answer
    }
}
