import InputFields
import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// The programs in the well-known images, as far as an image's name shows them.
private struct ImageContents {
    enum Maker { case official, bitnami, unknown }

    let maker: Maker
    /// The last part of the repository, such as `redis-cluster`.
    let name: String
    let tag: String

    init(_ container: Container) {
        let reference = container.image.prefix { $0 != "@" }
        let last = (reference.split(separator: "/").last ?? "").split(separator: ":")
        let tag = String(last.dropFirst().first ?? "")
        let isBitnami = reference.contains("bitnami") || tag.contains("-debian-") && tag.contains("-r")
        name = String(last.first ?? "")
        self.tag = tag
        maker = if container.hasOfficialImage { .official } else if isBitnami { .bitnami } else { .unknown }
    }

    /// A program that these scripts run, and that the image is known to lack.
    func missingProgram(in scripts: [String]) -> String? {
        let lines = scripts.flatMap { $0.split(whereSeparator: \.isNewline) }.filter {
            !$0.drop(while: \.isWhitespace).hasPrefix("#")
        }
        func uses(_ text: String) -> Bool { lines.contains { $0.contains(text) } }
        if maker == .official, uses("/opt/bitnami/scripts/") { return "/opt/bitnami/scripts" }
        let needsBash =
            scripts.prefix(1).contains { $0.hasSuffix("bash") }
            || scripts.first?.hasSuffix(".sh") == true && scripts.contains { $0.hasPrefix("#!/bin/bash") }
        let lacksBash = maker == .official && tag.contains("alpine") || ["busybox", "alpine"].contains(name)
        if lacksBash, needsBash { return "bash" }
        let products = ["redis", "valkey", "redis-cluster", "valkey-cluster", "redis-sentinel", "valkey-sentinel"]
        if maker == .bitnami, products.contains(name),
            let other = products.first(where: { $0 != name && uses("/opt/bitnami/scripts/\($0)/") })
        {
            return "/opt/bitnami/scripts/\(other)"
        }
        // Valkey's own image has links with the names of Redis, but not the other way round.
        return name.hasPrefix("redis") && uses("valkey-server") && !uses("redis-server") ? "valkey-server" : nil
    }

    /// Whether it starts in the same way as another image, of which it is a version or a copy.
    func isLike(_ other: ImageContents) -> Bool {
        if maker != .unknown, other.maker != .unknown, maker != other.maker { return false }
        let names = [name, other.name].map { $0.replacing("valkey", with: "redis") }
        return names[0].hasSuffix(names[1]) || names[1].hasSuffix(names[0])
    }
}

extension Container {
    /// The grammar of distribution/reference. The API server accepts any text, but the kubelet does not.
    fileprivate var hasValidImageName: Bool {
        // A deployment's tool may still replace a placeholder.
        guard !image.isEmpty, !image.contains("$"), !image.contains("{{") else { return true }
        let reference =
            /([A-Za-z0-9.\[\]:-]+\/)?[a-z0-9][a-z0-9._\/-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?(@[a-z0-9]+:[A-Fa-f0-9]+)?/
        return image.wholeMatch(of: reference) != nil
    }
}

extension VersionPair {
    /// The containers of the servers' pods that can't start, for a reason that the old version does not have.
    var containersThatCannotStart: [Consequence] {
        func obstacles(_ side: ServerObjects) -> [(set: String, container: String, reason: String)] {
            zip(side.deployment.roster.sets, side.deployment.containers).flatMap { set, server in
                let spec = set.template.spec
                return (spec.initContainers + spec.containers).compactMap { container in
                    let name = YAMLNode.shortened(container.image)
                    guard container.hasValidImageName else {
                        return (set.name, container.name, "\(name) is not a valid image name")
                    }
                    // `unsuitableImages` judges the server's own container, with its scripts.
                    guard container.name != server.name,
                        ImageContents(container).missingProgram(in: Array(container.command.prefix(1))) == "bash"
                    else { return nil }
                    return (set.name, container.name, "the image \(name) has no bash")
                }
            }
        }
        let known = obstacles(old).map(\.reason)
        return obstacles(new).filter { !known.contains($0.reason) }.map { obstacle in
            let harm = FieldClass.harmful(
                .missingProgram, "\(obstacle.reason): no new pod starts", advice: "correct the image or the command")
            return Consequence(new.owner(of: obstacle.set), harm) { field in
                field.container == obstacle.container
                    || ["image", "initContainers", "containers"].contains(field.path.parts.last)
            }
        }
    }

    var unsuitableImages: [Consequence] {
        zip(new.workloads, new.deployment.containers).compactMap { workload, container in
            guard let index = old.workloads.firstIndex(where: { $0.name == workload.name }),
                let before = old.workloads[index].server, let after = workload.server
            else { return nil }
            let oldImage = ImageContents(old.deployment.containers[index])
            let image = ImageContents(container)
            let object = new.owner(of: workload.name)
            let name = YAMLNode.shortened(container.image)
            let isCause: (FieldDifference) -> Bool = {
                self.isOfServer($0) && ["image", "command", "args"].contains($0.path.parts.last)
            }
            if let program = image.missingProgram(in: new.scripts(of: after)),
                program != oldImage.missingProgram(in: old.scripts(of: before))
            {
                let harm = FieldClass.harmful(
                    .missingProgram, "the image \(name) has no \(program): no new pod starts",
                    advice: "use the image that the command was written for")
                return Consequence(object, harm, causedBy: isCause)
            }
            // The readers know how an official image starts, but redis-operator relies on the scripts of its own.
            let becomesOfficial = image.maker == .official && oldImage.maker != .official
            let isKnown =
                becomesOfficial
                ? new.configuration?.isComplete == true && object.kind != "RedisCluster" : image.isLike(oldImage)
            guard !isKnown else { return nil }
            let doubt = "\(name) is no version or copy of today's image, so it may have other programs, paths or users"
            return Consequence(object, id: "image/\(image.name)", .notUnderstood(doubt), causedBy: isCause)
        }
    }
}
