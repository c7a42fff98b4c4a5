/// A change of the files that describe a cluster, as their owner would commit it.
package struct FileChange: Sendable, Equatable {
    package enum Edit: Sendable, Equatable {
        /// Keys of the spec of each workload whose pods are the servers.
        case workload([Fragment.Entry])
        /// Keys of the spec in those workloads' pod templates.
        case pod([Fragment.Entry])
        /// Keys of the container in which the server runs.
        case container([Fragment.Entry])
        /// A shell function for the server's preStop hook, which runs before the hook that the container has.
        case preStop(HookScript)
        /// A shell function for the server's postStart hook, which runs before the hook that the container has.
        case postStart(HookScript)
        /// A shell function for the server's readiness probe, which must pass in addition to the container's own check.
        case readiness(HookScript)
        /// Appends an item to a list in the pod spec.
        case podItem(String, Fragment)
        /// Adds an object next to the first of these workloads.
        case object(Fragment)
        /// A directive of redis.conf.
        case directive(name: String, value: String)
        /// Appends an item to a list in the workload spec.
        case workloadItem(String, Fragment)
        /// Appends an item to a list in the server's container.
        case containerItem(String, Fragment)
        /// Removes the named volume from the pod spec.
        case withoutVolume(String)
        /// Passes the pod's IP to the server as `cluster-announce-ip`.
        case announcePodAddress
        /// A new file, with a path relative to the folder of the other files.
        case file(name: String, lines: [String])
        /// Edits only the named workload.
        indirect case only(String, Edit)
    }

    /// The period, in seconds, for a container that has no readiness probe yet.
    package static let probePeriod = 5
    package static let probeTimings: [Fragment.Entry] = [
        .init("periodSeconds", .plain("\(probePeriod)")), .init("timeoutSeconds", 3),
    ]

    package var edits: [Edit]

    package init(_ edits: [Edit] = []) { self.edits = edits }

    package var isEmpty: Bool { edits.isEmpty }

    /// Whether the change edits the pod template, so that applying it starts a rolling restart.
    package var restartsPods: Bool {
        edits.contains { edit in
            switch edit {
            case .pod, .container, .preStop, .postStart, .readiness, .podItem, .containerItem, .withoutVolume: true
            case .announcePodAddress: true
            case .workload, .workloadItem, .object, .directive, .file: false
            case .only(_, let edit): FileChange([edit]).restartsPods
            }
        }
    }

    package static func + (one: FileChange, other: FileChange) -> FileChange { FileChange(one.edits + other.edits) }
}

extension FileChange {
    /// New objects with more lines than this are only named.
    private static let maxListedLines = 40

    /// The change for applying by hand: each fragment follows a comment that says where it belongs.
    ///
    /// - Parameter template: the location of the pod template, such as "the StatefulSet's spec.template".
    package func lines(template: String) -> [String] {
        let workload = template.replacing(".template", with: "")
        var lines: [String] = []
        let objects = edits.compactMap { edit in if case .object(let object) = edit { object } else { nil } }
        let summarizesObjects = objects.reduce(0) { $0 + $1.yaml().count } > Self.maxListedLines
        for edit in edits {
            switch edit {
            case .object(let object) where summarizesObjects:
                let kinds = objects.compactMap { $0["kind"]?.text }.joined(separator: ", ")
                if object == objects[0] { lines.append("# --patch FOLDER writes these objects: \(kinds)") }
            case .workload(let entries): lines += ["# in \(workload)"] + Fragment.map(entries).yaml()
            case .pod(let entries): lines += ["# in \(template).spec"] + Fragment.map(entries).yaml()
            case .container(let entries):
                lines += ["# in \(template).spec.containers, next to the image"] + Fragment.map(entries).yaml()
            case .preStop(let hook): lines += Self.lines(ofHook: "preStop", hook, template: template)
            case .postStart(let hook): lines += Self.lines(ofHook: "postStart", hook, template: template)
            case .readiness(let script):
                let probe = Fragment.map([.init("exec", ["command": script.command()])] + Self.probeTimings)
                lines += FileChange([.container([.init("readinessProbe", probe)])]).lines(template: template)
            case .podItem(let key, let item):
                lines += ["# in \(template).spec"] + Fragment.map([.init(key, .list([item]))]).yaml()
            case .object(let object): lines += (lines.isEmpty ? [] : ["---"]) + object.yaml()
            case .directive(let name, let value): lines.append("# in redis.conf: \(name) \(value)")
            case .workloadItem(let key, let item):
                lines += FileChange([.workload([.init(key, .list([item]))])]).lines(template: template)
            case .containerItem(let key, let item):
                lines += FileChange([.container([.init(key, .list([item]))])]).lines(template: template)
            case .withoutVolume(let name): lines.append("# remove \(name) from \(template).spec.volumes")
            case .announcePodAddress:
                let variable: Fragment = ["name": "POD_IP", "valueFrom": ["fieldRef": ["fieldPath": "status.podIP"]]]
                lines += FileChange([.containerItem("env", variable)]).lines(template: template)
                lines.append("# at the end of the server's command line: --cluster-announce-ip $(POD_IP)")
            case .file(let name, _): lines.append("# --patch FOLDER writes FOLDER/\(name)")
            case .only(let name, let edit): lines += FileChange([edit]).lines(template: "\(name)'s spec.template")
            }
        }
        return lines
    }

    private static func lines(ofHook name: String, _ script: HookScript, template: String) -> [String] {
        let lifecycle = Fragment.map([.init(name, ["exec": ["command": script.command()]])])
        return FileChange([.container([.init("lifecycle", lifecycle)])]).lines(template: template)
    }
}
