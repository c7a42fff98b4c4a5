import Manifests
package import ModelSources
package import SavedText

/// The output of every kustomization at a path.
package struct KustomizedTexts {
    /// Those that deploy servers, or may. Only one of them describes the cluster.
    private(set) var candidates: [(build: KustomizeBuild, result: Result<GeneratedText, any Error>)] = []
    /// The others, whose objects are deployed beside the servers. One that can't be rendered is empty, and has a gap.
    package private(set) var additions: [GeneratedText] = []

    package init(_ sources: ManifestSources) throws {
        let isOnlySource: Bool = sources.kustomizations.count == 1 && sources.isAtRoot
        for build in sources.kustomizations {
            do {
                let text: GeneratedText = try build.render()
                if text.hasServers { candidates.append((build, .success(text))) } else { additions.append(text) }
            } catch let error as ModelError {
                if isOnlySource || build.mentionsServers {
                    candidates.append((build, .failure(error)))
                } else {
                    additions.append(Self.unknown(build))
                }
            }
        }
    }

    package var hasServers: Bool { !candidates.isEmpty }

    /// The candidates as additions to plain manifests of servers, which may be the saved output of one of them.
    /// Nil if the input has no such manifests.
    package func additions(to input: ModelInput) -> [GeneratedText]? {
        let saved: [ListedObject] = ListedObject.all(in: GitOpsRelease.objects(in: input))
        guard saved.contains(where: { !$0.isLive && ObjectUse.mayRunServers($0.node) }) else { return nil }
        let texts: [GeneratedText] = candidates.map { (try? $0.result.get()) ?? Self.unknown($0.build) }
        let originals: [GeneratedText] = texts.filter { text in
            text.objects?.contains { $0.key.isWorkload && saved.map(\.key).contains(where: $0.key.matches) } ?? false
        }
        guard let original = originals.first else { return texts }
        let isCurrent: Bool = originals.contains { text in
            text.objects?.allSatisfy { object in saved.contains { $0.node.hasSameContent(as: object.node) } } ?? false
        }
        return candidates.map { candidate in
            var text: GeneratedText = candidate.build.text("")
            if !isCurrent, candidate.build.file == original.editedFile {
                let clause: String =
                    "\(candidate.build.command) prints other objects than the plain manifests of the same servers; "
                    + "name the folder or the files that are deployed"
                text.gaps = [.init("kustomization", clause, at: .start(of: candidate.build.file))]
            }
            return text
        }
    }

    private static func unknown(_ build: KustomizeBuild) -> GeneratedText {
        var text: GeneratedText = build.text("")
        let clause: String =
            "this kustomization can't be rendered here; name only the servers' folder, "
            + "and pass the output of \(build.command) as a file"
        text.gaps = [.init("kustomization/\(text.title)", clause, at: .start(of: build.file))]
        return text
    }
}
