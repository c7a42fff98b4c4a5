import SavedText

/// Files are recognised by their content, whether they are named or found in a model's directory.
extension ModelDirectory {
    /// Takes CLUSTER NODES or a redis.conf from the directory; false if the text is neither.
    @discardableResult
    mutating func takeText(_ file: SourceFile) -> Bool {
        if PastedListing.isOne(file) {
            listings.add(file, file.path, .found)
            reports += ServerReport.pasted(info: file)
            return true
        }
        return takeConfiguration(file, .found)
    }

    /// Takes a redis.conf, or the output of CONFIG GET or INFO.
    mutating func takeConfiguration(_ file: SourceFile, _ claim: Claim) -> Bool {
        let infos = ServerReport.pasted(info: file)
        if !infos.isEmpty {
            reports += infos
        } else if Self.isRedisConf(file) {
            configurations.add(file, file.path, claim)
        } else if let answer = ConfigGetOutput.configuration(file) {
            let report = ServerReport(pastedConfig: answer)
            reports.append(report)
            if report.hasWholeConfig { answers.add(answer, file.path, claim) }
        } else {
            return false
        }
        return true
    }

    /// Takes the documents that are Rehearse files, and returns the others.
    mutating func takeOwn(_ documents: [YAMLNode], of file: SourceFile, _ claim: Claim) -> [YAMLNode] {
        var others: [YAMLNode] = []
        for (index, document) in documents.enumerated() {
            if claim == .named, Kustomization.isOne(document, file.path) {
                kustomizations.append((document, file.path))
                continue
            }
            if let composed = ComposeCluster(document, at: file.path) {
                self.composed.append(composed)
                if claim == .named { continue }
            }
            if document["kind"]?.text == "Template", document["objects"] != nil {
                unrendered.append(.openShift(document, at: file.path))
                hasManifests = true
                continue
            }
            // Each document of a text counts as a separate file.
            func part() -> SourceFile {
                guard documents.count > 1, case .file(_, let first, _) = document.location else { return file }
                guard index + 1 < documents.count, case .file(_, let next, _) = documents[index + 1].location else {
                    return file.part(from: first, to: nil)
                }
                return file.part(from: first, to: next)
            }
            switch Self.ownKind(of: document) {
            case "environment": environments.add(document, file.path, claim)
            case "demand": demands.add(part(), file.path, claim)
            case "clusternodes":
                // The server's reply that `kubectl rehearse` appends to the objects.
                let text = document["text"]?.text ?? ""
                listings.add(SourceFile(path: file.path, text: text), file.path, claim)
            case "serverreport": reportDocuments.append(document)
            case "scenario":
                // A piped scenario has no file name, so its metadata names it.
                let isNameless = documents.count > 1 || !Self.isYAML(file.path)
                addScenario(part(), called: isNameless ? document["metadata"]?["name"]?.text : nil, claim)
                // Like a scenario in a directory, it counts as input only when it is run.
                if documents.count == 1 { files[file.path] = nil }
            default: others.append(document)
            }
        }
        return others
    }

    /// The kind of a Rehearse file; nil for other files.
    private static func ownKind(of document: YAMLNode) -> String? {
        let kind = document["kind"]?.text.map(Spelling.plain)
        if let version = document["apiVersion"]?.text {
            return version.lowercased().hasPrefix("rehearse/") ? kind : nil
        }
        // Kubernetes has no such kinds. The missing apiVersion is reported when the file is read.
        return document["spec"] != nil && ["environment", "demand", "scenario"].contains(kind) ? kind : nil
    }

    private mutating func addScenario(_ file: SourceFile, called name: String?, _ claim: Claim) {
        var scenario = ScenarioFile(
            name: name ?? Self.stem(of: file.path), path: file.path, source: .success(file))
        scenario.isGiven = claim == .named
        scenarios.append(scenario)
        scenarios.sort { $0.name < $1.name }
    }

    /// Once all files are known, chooses among the candidates for each file of which a model has only one.
    mutating func resolve(_ log: DiagnosticLog) {
        if !hasManifests, environments.all.isEmpty, listings.all.isEmpty { resolveCompose(log) }
        reports += reportDocuments.compactMap { ServerReport($0, log) }
        choose("environment", environments, log)
        choose("demand", demands, log)
        chooseConfiguration(log)
        resolveListing(log)
        applyKustomizedNamespaces(log)
        applyOverlay(log)
        refuseLoneInfo(log)
        refuseKustomizations(log)
    }

    /// Uses the services of a compose file if nothing else describes the servers.
    private mutating func resolveCompose(_ log: DiagnosticLog) {
        guard let composed = composed.first, case .file(let path, _, _) = composed.environment.location else { return }
        if let difference = composed.difference { log.add(difference) }
        environments.add(composed.environment, path, .found)
        notes.assume("hosts", "the services of \(path) all run on one host")
        if composed.hasMixedRestartPolicies {
            notes.warn(
                at: composed.environment.location, "the servers have different restart policies",
                "the weakest policy is simulated for all of them",
                instead: "use the same restart: value for all services")
        }
        if let conf = composed.configurationPath { addConfiguration(at: conf, log) }
        compose = composed
    }

    private mutating func choose<Value>(_ what: String, _ files: FileCandidates<Value>, _ log: DiagnosticLog) {
        guard let winner = files.winner else { return }
        if let other = files.runnerUp { rejectDuplicate(what, other.path, winner.path, log) }
        for other in files.losers {
            recordSkipped(other.path)
            guard winner.claim != .named else {
                notes.assume(
                    what,
                    "\(relative(winner.path)) is used instead of \(relative(other.path)), because it is on the "
                        + "command line"
                )
                continue
            }
            notes.warn(
                at: .start(of: other.path), "a second \(what), which is ignored",
                "\(relative(winner.path)) is used, because it has the standard file name",
                instead: "to use it, pass it after the directory: rehearse run \(ShellArgument.quoted(path)) "
                    + ShellArgument.quoted(other.path))
        }
    }

    /// - Parameter isNeeded: false if neither file would have been read.
    func rejectDuplicate(
        _ what: String, _ second: String, _ first: String, _ log: DiagnosticLog, at location: InputLocation? = nil,
        isNeeded: Bool = true
    ) {
        guard isNeeded else { return }
        log.error(
            at: location ?? .start(of: second), "a second \(what)",
            "a model can have only one, and it already has \(relative(first))",
            instead: isFolder
                ? "pass the one to use after the directory, or move the other away" : "pass only one of the two files")
    }

    private mutating func resolveListing(_ log: DiagnosticLog) {
        guard let winner = listings.winner else { return }
        if let other = listings.runnerUp, Set(other.value.lines) != Set(winner.value.lines) {
            rejectDuplicate("CLUSTER NODES", other.path, winner.path, log)
        }
        files[winner.path] = files[winner.path] ?? winner.value
        listing = ClusterListing(PastedListing(winner.value), isInventory: !hasManifests, log)
    }

    /// INFO describes one server, not the members of the cluster.
    private func refuseLoneInfo(_ log: DiagnosticLog) {
        guard let report = reports.first(where: { !$0.isForAllServers }), listing == nil, !hasManifests,
            environment == nil, log.errors.isEmpty,
            let refusal = CapturedClientError("redis_version:")
        else { return }
        log.error(at: report.location, refusal.what, refusal.why, instead: refusal.instead)
    }

    /// Rejects kustomizations that are named or piped in, like those in a directory.
    private func refuseKustomizations(_ log: DiagnosticLog) {
        for (node, path) in kustomizations {
            guard Kustomization.needsRendering(node, at: path, beside: files.keys.sorted(), hasManifests) else {
                continue
            }
            let folder = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
            let target = path == SourceFile.standardInput ? "FOLDER" : ShellArgument.quoted(folder)
            log.error(
                at: node.location, "a kustomization that is not rendered", "it modifies the manifests that it lists",
                instead: "run kubectl kustomize \(target) | rehearse run -")
        }
    }
}
