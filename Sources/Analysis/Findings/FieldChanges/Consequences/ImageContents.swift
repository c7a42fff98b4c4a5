import InputFields
import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// Infers from an image's name which programs it contains. The `VersionPair` extension below uses it to find manifest
/// changes after which a container can't start.
private struct ImageContents {
    enum Maker { case official, bitnami, unknown }

    let maker: Maker
    /// The last part of the repository, such as `redis-cluster`.
    let name: String
    let tag: String

    init(_ container: Container) {
        let reference = container.image.prefix { $0 != "@" }
        let nameAndTag = (reference.split(separator: "/").last ?? "").split(separator: ":")
        let tag = String(nameAndTag.dropFirst().first ?? "")
        // A mirror may have another name, but keeps tags such as 7.2.4-debian-12-r9.
        let hasBitnamiTag = tag.contains("-debian-") && tag.contains("-r")
        let isBitnami = reference.contains("bitnami") || hasBitnamiTag
        name = String(nameAndTag.first ?? "")
        self.tag = tag
        maker = if container.hasOfficialImage { .official } else if isBitnami { .bitnami } else { .unknown }
    }

    /// A program that these scripts run, and that the image is known to lack.
    ///
    /// - Parameter scripts: the container's command and arguments, followed by the texts of the scripts that they name.
    func missingProgram(in scripts: [String]) -> String? {
        let codeLines = scripts.flatMap { $0.split(whereSeparator: \.isNewline) }.filter {
            !$0.drop(while: \.isWhitespace).hasPrefix("#")
        }
        func uses(_ text: String) -> Bool { codeLines.contains { $0.contains(text) } }
        if maker == .official, uses("/opt/bitnami/scripts/") { return "/opt/bitnami/scripts" }
        let command = scripts.first ?? ""
        let runsBashScript = command.hasSuffix(".sh") && scripts.contains { $0.hasPrefix("#!/bin/bash") }
        let lacksBash = (maker == .official && tag.contains("alpine")) || ["busybox", "alpine"].contains(name)
        if lacksBash, command.hasSuffix("bash") || runsBashScript { return "bash" }
        let products = ["redis", "valkey", "redis-cluster", "valkey-cluster", "redis-sentinel", "valkey-sentinel"]
        if maker == .bitnami, products.contains(name),
            let other = products.first(where: { $0 != name && uses("/opt/bitnami/scripts/\($0)/") })
        {
            return "/opt/bitnami/scripts/\(other)"
        }
        // Valkey's own image has links with the names of Redis, but not the other way round.
        let needsValkey = uses("valkey-server") && !uses("redis-server")
        return name.hasPrefix("redis") && needsValkey ? "valkey-server" : nil
    }

    /// Whether it starts in the same way as another image, of which it is a version or a copy.
    func isLike(_ other: ImageContents) -> Bool {
        if maker != .unknown, other.maker != .unknown, maker != other.maker { return false }
        let names = [name, other.name].map { $0.replacing("valkey", with: "redis") }
        return names[0].hasSuffix(names[1]) || names[1].hasSuffix(names[0])
    }
}

extension Container {
    /// Whether the name follows the grammar of distribution/reference: `[registry/]repository[:tag][@digest]`. The API
    /// server accepts any text, but the kubelet does not.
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
        func obstacles(_ version: ServerObjects) -> [(set: String, container: String, reason: String)] {
            zip(version.deployment.roster.sets, version.deployment.containers).flatMap { set, server in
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
        let oldReasons = obstacles(old).map(\.reason)
        return obstacles(new).filter { !oldReasons.contains($0.reason) }.map { obstacle in
            let harm = FieldClass.harmful(
                .missingProgram, "\(obstacle.reason): no new pod starts", advice: "correct the image or the command")
            return Consequence(new.owner(of: obstacle.set), harm) { field in
                field.container == obstacle.container
                    || ["image", "initContainers", "containers"].contains(field.path.parts.last)
            }
        }
    }

    /// The new server images that lack a program which the command needs, or whose contents are unknown.
    var unsuitableImages: [Consequence] {
        zip(new.workloads, new.deployment.containers).compactMap { workload, container in
            guard let index = old.workloads.firstIndex(where: { $0.name == workload.name }),
                let oldServer = old.workloads[index].server, let newServer = workload.server
            else { return nil }
            let oldImage = ImageContents(old.deployment.containers[index])
            let image = ImageContents(container)
            let object = new.owner(of: workload.name)
            let name = YAMLNode.shortened(container.image)
            let isCause: (FieldDifference) -> Bool = {
                self.isOfServer($0) && ["image", "command", "args"].contains($0.path.parts.last)
            }
            if let program = image.missingProgram(in: new.scripts(of: newServer)),
                program != oldImage.missingProgram(in: old.scripts(of: oldServer))
            {
                let harm = FieldClass.harmful(
                    .missingProgram, "the image \(name) has no \(program): no new pod starts",
                    advice: "use the image that the command was written for")
                return Consequence(object, harm, causedBy: isCause)
            }
            // Rehearse knows how an official image starts. But redis-operator (kind RedisCluster) relies on scripts
            // that only its own image has.
            let becomesOfficial = image.maker == .official && oldImage.maker != .official
            let isStartupKnown =
                becomesOfficial
                ? new.configuration?.isComplete == true && object.kind != "RedisCluster" : image.isLike(oldImage)
            guard !isStartupKnown else { return nil }
            let doubt = "\(name) is no version or copy of today's image, so it may have other programs, paths or users"
            return Consequence(object, id: "image/\(image.name)", .notUnderstood(doubt), causedBy: isCause)
        }
    }
}
