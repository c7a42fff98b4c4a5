import Advice
import ArgumentParser
import Foundation
import ModelFile
import Reports
import SavedText
import SystemModel
import Wording

/// `--patch`, for every command that proposes a change.
struct PatchOptions: ParsableArguments {
    @Option(
        name: .customLong("patch"),
        help: ArgumentHelp(
            "Write what is proposed to a new folder: the model's files with the changes in them, and beside them "
                + "commands.sh with the steps that files can't express.", valueName: "folder"), completion: .directory)
    var folder: String?

    func validate() throws {
        guard let folder else { return }
        if FileManager.default.fileExists(atPath: folder) {
            throw ValidationError("--patch \(Phrase.shellQuoted(folder)): it exists already; name a new folder")
        }
    }

    /// Writes all of it or nothing; says on standard error what there is.
    func write(_ proposals: [Proposal], of loaded: LoadedModel) throws {
        // Commands name today's masters, and a rollout changes these: the files come last, unless a step needs them.
        // New workers are the other way round: the files need them.
        let needsFiles = proposals.firstIndex {
            $0.files.restartsPods && !$0.commands.isEmpty && $0.kind != .workerPerPod
        }
        let caution = proposals.compactMap(\.caution).first
        let application =
            "pause \(Phrase.shellQuoted("apply the changed files now" + (caution.map { "; \($0)" } ?? "")))"
        var commands = proposals.enumerated().filter { !$0.element.commands.isEmpty }.flatMap { index, proposal in
            ["", "# \(PrintableText.line(of: proposal.title))"]
                + (index == needsFiles && proposal.kind != .ownClaims ? [application] : [])
                + steps(proposal)
        }
        let change = proposals.reduce(FileChange()) { $0 + $1.files + $1.filesAfterCommands }
        let changesModel = change.edits.contains { if case .file = $0 { false } else { true } }
        if !commands.isEmpty, needsFiles == nil, changesModel { commands += ["", application] }
        try write(change, commands, of: loaded, isAny: !proposals.isEmpty)
        if let folder, let caution, commands.isEmpty { Console.error("\(folder): \(caution)") }
    }

    /// The same for a change that needs no commands.
    func write(_ remedy: (title: String, files: FileChange)?, of loaded: LoadedModel) throws {
        try write(remedy?.files ?? FileChange(), [], of: loaded, isAny: remedy != nil)
    }

    /// The script pauses at each comment: these are steps for a person.
    private func steps(_ proposal: Proposal) -> [String] {
        // If the steps include manifest lines, they must be applied by hand.
        let tools = ["#", "kubectl ", "kubeadm ", "redis-cli "]
        guard proposal.commands.allSatisfy({ line in tools.contains(where: line.hasPrefix) }) else {
            return ["pause 'this one is done by hand: see the lines in this file'"]
                + proposal.commands.map { "# \($0)" }
        }
        return proposal.commands.filter { $0 != Proposal.keepReplicas }.flatMap { line -> [String] in
            if line.hasPrefix("#") { return ["pause \(Phrase.shellQuoted(String(line.drop { "# ".contains($0) })))"] }
            // Only a person can fill in such a placeholder.
            if line.contains(/-OF-(THE|ANOTHER|PROCESS)/) { return ["pause \(Phrase.shellQuoted("by hand: \(line)"))"] }
            guard let remark = line.range(of: "    # ") else { return [line] }
            return [
                String(line[..<remark.lowerBound]), "pause \(Phrase.shellQuoted(String(line[remark.upperBound...])))",
            ]
        }
    }

    private func write(_ change: FileChange, _ commands: [String], of loaded: LoadedModel, isAny: Bool) throws {
        guard let folder else { return }
        guard isAny else { return Console.error("--patch: there is no advice, so nothing was written") }
        try PatchFolder(path: folder, loaded: loaded).write(change, commands)
    }
}

/// A folder that is a model again: every file of the old one, with a change in some.
struct PatchFolder {
    let path: String
    let loaded: LoadedModel

    func write(_ change: FileChange, _ commands: [String]) throws {
        let changed = loaded.files(with: change)
        let partial = "\(path).\(getpid()).partial"
        do {
            let places = places
            for (name, text) in loaded.fileTexts {
                try write(changed.texts[name] ?? text, to: "\(partial)/\(places[name] ?? name)", like: name)
            }
            for (name, text) in loaded.ownScenarioTexts where places[name] == nil {
                try write(text, to: "\(partial)/scenarios/\(URL(filePath: name).lastPathComponent)", like: name)
            }
            for (name, text) in changed.added { try write(text, to: "\(partial)/\(name)", like: nil) }
            let left = changed.unwritten.map {
                "# no file has a place for it, write it where your servers read it: \($0)"
            }
            if !(left + commands).isEmpty {
                let script =
                    [
                        "#!/bin/sh", "# What files can't do, in this order.", "set -eu",
                        "pause() { printf '%s\\n  done? [Enter] ' \"$1\"; read -r _; }",
                    ] + left + commands.flatMap(runnable)
                try write(script.joined(separator: "\n") + "\n", to: "\(partial)/commands.sh", like: nil)
            }
            try FileManager.default.moveItem(atPath: partial, toPath: path)
        } catch {
            try? FileManager.default.removeItem(atPath: partial)
            Console.error("--patch \(path): it can't be written: \(error.localizedDescription)")
            throw ExitCode(ResultStream.writeFailure)
        }
        let names = (changed.texts.keys.map { places[$0] ?? $0 } + changed.added.keys).sorted()
        Console.error(
            "\(path): \(names.isEmpty ? "no file changes" : "changed: \(names.joined(separator: ", "))")"
                + (commands.isEmpty
                    ? ""
                    : ". Start with commands.sh: it has the steps that no file shows, and says when to apply files"))
    }

    /// As a script runs it: new pods are waited for, and their addresses asked for.
    private func runnable(_ command: String) -> [String] {
        let shell = ServerShell(loaded.model)
        let placeholder = /ADDRESS-OF-([a-z0-9][-a-z0-9.]*)/
        // Drop the step that explains how to look up an address: the script does it.
        if command.hasPrefix("pause ") { return command.contains(placeholder) ? [] : [command] }
        let asked = command.replacing(placeholder) { match in
            "$(\(shell.kubectl("get pod", "\(match.output.1) -o jsonpath='{.status.podIP}'")))"
        }
        guard asked.hasPrefix("kubectl scale "), let end = asked.range(of: " --replicas=") else { return [asked] }
        return [asked, String(asked[..<end.lowerBound]).replacing("kubectl scale ", with: "kubectl rollout status ")]
    }

    /// By the files' names; two of the same name have their folders with them.
    private var places: [String: String] {
        let files = loaded.fileTexts.map { $0.0 }
        let short = files.map(place)
        return Dictionary(
            zip(files, short).map { file, place in
                guard short.count(where: { $0 == place }) > 1 else { return (file, place) }
                return (file, file.split(separator: "/").filter { $0 != ".." && $0 != "." }.joined(separator: "/"))
            }, uniquingKeysWith: { first, _ in first })
    }

    /// Below the folder, as it was below the model's; by its name alone where it was named alone.
    private func place(of file: String) -> String {
        // What CLUSTER NODES printed is read again under this name.
        if file == "<stdin>" { return loaded.isListing(file) ? "nodes.txt" : "cluster.yaml" }
        let parts = file.split(separator: "/")
        if let root = loaded.folder, file.hasPrefix(root + "/") {
            return String(file.dropFirst(root.count + 1))
        }
        let name = parts.last.map(String.init) ?? "cluster.yaml"
        // In a folder only such a name is read.
        return loaded.isListing(file) && name.contains(".") && !name.hasSuffix(".txt") ? "\(name).txt" : name
    }

    /// - Parameter original: the file whose permissions to copy, because files may hold secrets.
    private func write(_ text: String, to path: String, like original: String?) throws {
        let url = URL(filePath: path)
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
        let mode = original.flatMap { try? FileManager.default.attributesOfItem(atPath: $0)[.posixPermissions] }
        if let mode { try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path) }
    }
}
