import LogLines
package import SavedText

/// A fact that Kubernetes reports about a pod or a worker.
package struct PodEvent {
    /// The more specific ones come first.
    package enum Kind: Int {
        case outOfMemory, livenessProbe, startupProbe, evicted, workerNotReady, stopped
        /// These don't end a server.
        case probeTimedOut, cordoned, placed, started, rolloutBegan

        package var isFailedProbe: Bool { self == .livenessProbe || self == .startupProbe }
        var stopsPod: Bool { isFailedProbe || self == .evicted || self == .stopped }
        /// Whether only one container ends, and the kubelet restarts it.
        var endsContainer: Bool { isFailedProbe || self == .outOfMemory }

        fileprivate init?(reason: String?, message: String) {
            switch reason {
            case "OOMKilled": self = .outOfMemory
            case "Killing" where message.contains(" startup probe"): self = .startupProbe
            case "Killing": self = message.contains(" probe") ? .livenessProbe : .stopped
            case "Evicted", "Preempted": self = .evicted
            case "NodeNotReady", "node.kubernetes.io/unreachable": self = .workerNotReady
            case "NodeNotSchedulable", "node.kubernetes.io/unschedulable": self = .cordoned
            case "Scheduled": self = .placed
            case "Started": self = .started
            case "Unhealthy" where message.hasPrefix("Liveness") && message.contains("time"): self = .probeTimedOut
            default: return nil
            }
        }
    }

    /// Empty for the event of a worker.
    package let pod: String
    package var worker: String?
    package let kind: Kind
    /// Cut to whole seconds. It is nil for kubectl's table, where it is only known to precede the pod's last start.
    package let time: Int?
    package let location: InputLocation
    /// Nil if it concerns the whole pod, or does not say.
    var container: String?

    /// Reads the output of `kubectl get events` in any format, and the last states of the pods in a dump.
    ///
    /// - Returns: the events, and whether the file has nothing else.
    package static func read(_ file: SourceFile) -> (events: [PodEvent], isAll: Bool) {
        if file.lines.prefix(3).contains(where: { $0.contains("LAST SEEN") }) { return (table(file), true) }
        guard let documents = try? YAMLReader.documents(of: file) else { return ([], false) }
        let objects: [YAMLNode] = documents.flatMap { $0["items"]?.elements ?? [$0] }
        return (objects.flatMap(events), objects.allSatisfy { $0["kind"]?.text == "Event" })
    }

    /// The container of an event, from `spec.containers{NAME}`, "Started container NAME" or "Container NAME failed".
    private static func container(of kind: Kind, fieldPath: String?, message: String) -> String? {
        // Each container has such an event when its pod is deleted.
        if kind == .stopped, !message.contains("will be restarted") { return nil }
        guard kind.endsContainer || [.stopped, .started, .probeTimedOut].contains(kind) else { return nil }
        let words: [Substring] = message.split(separator: " ")
        let inMessage: Substring? = words.drop { $0.lowercased() != "container" && $0 != "container:" }.dropFirst()
            .first
        let inPath: Substring? = fieldPath?.split { $0 == "{" || $0 == "}" }.dropFirst().first
        let name: Substring? = inPath ?? (kind == .probeTimedOut || inMessage == "started" ? nil : inMessage)
        return name.map { String($0.filter { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }.prefix(63)) }
    }

    private static func events(in object: YAMLNode) -> [PodEvent] {
        let subject: YAMLNode? = object["involvedObject"] ?? object["regarding"] ?? object["metadata"]
        guard var name = subject?["name"]?.text else { return [] }
        // A rollout that is stuck shows only in the template, which counts for the first pod.
        let template: YAMLNode? = object["kind"]?.text == "StatefulSet" ? object["spec"]?["template"] : nil
        if template != nil { name += "-0" }
        let isWorker: Bool = (subject?["kind"] ?? object["kind"])?.text == "Node"
        let statuses: [YAMLNode] = object["status"]?["containerStatuses"]?.elements ?? []
        let ends: [(record: YAMLNode, path: String?)] = statuses.flatMap { status in
            let path: String? = status["name"]?.text.map { "spec.containers{\($0)}" }
            return ["lastState", "state"].compactMap { status[$0]?["terminated"] }.map { ($0, path) }
        }
        let others: [YAMLNode] = [object] + (object["spec"]?["taints"]?.elements ?? [])
        var found: [PodEvent] = []
        func add(_ kind: Kind, on worker: String?, at time: YAMLNode?, _ evidence: YAMLNode, container: String? = nil) {
            guard let time = time?.text.flatMap(LogTime.parse(iso:)) else { return }
            found.append(
                PodEvent(
                    pod: isWorker ? "" : name, worker: isWorker ? name : worker, kind: kind, time: time.milliseconds,
                    location: evidence.location, container: container))
        }
        for (record, path) in others.map({ ($0, subject?["fieldPath"]?.text) }) + ends {
            let message: String = (record["message"] ?? record["note"])?.text ?? ""
            guard let reason = record["reason"] ?? record["key"], let kind = Kind(reason: reason.text, message: message)
            else { continue }
            var worker: String? = (record["source"] ?? record["deprecatedSource"])?["host"]?.text
            if kind == .placed { worker = message.split(separator: " ").last.map(String.init) }
            let container: String? = container(of: kind, fieldPath: path, message: message)
            for field in timeFields { add(kind, on: worker, at: record[field], reason, container: container) }
        }
        if let restart = (template?["metadata"] ?? subject)?["annotations"]?["kubectl.kubernetes.io/restartedAt"] {
            add(.rolloutBegan, on: nil, at: restart, restart)
        }
        if let worker = object["spec"]?["nodeName"] {
            add(.placed, on: worker.text, at: subject?["creationTimestamp"], worker)
        }
        return found
    }

    private static let timeFields: [String] = [
        "firstTimestamp", "lastTimestamp", "deprecatedLastTimestamp", "eventTime", "finishedAt", "timeAdded",
    ]

    private static func table(_ file: SourceFile) -> [PodEvent] {
        var events: [(age: Int, event: PodEvent)] = []
        // By pod and container. A key without a container is for the whole pod.
        var lastStarts: [[String?]: Int] = [:]
        for (index, line) in file.lines.enumerated() {
            let words: [Substring] = line.split(separator: " ")
            guard let object = words.firstIndex(where: { $0.lowercased().hasPrefix("pod/") }), object >= 3,
                let age = words[..<object].compactMap(seconds).first
            else { continue }
            let pod = String(words[object].dropFirst(4))
            guard let kind = Kind(reason: String(words[object - 1]), message: String(line)) else { continue }
            let location = InputLocation.file(file.path, line: index + 1, column: 1)
            let container: String? = container(of: kind, fieldPath: nil, message: String(line))
            for key in [[pod, container], [pod, nil]] where kind == .started {
                lastStarts[key] = min(age, lastStarts[key] ?? age)
            }
            events.append((age, PodEvent(pod: pod, kind: kind, time: nil, location: location, container: container)))
        }
        return events.filter { age, event in
            let start: Int? = lastStarts[[event.pod, event.container]] ?? lastStarts[[event.pod, nil]]
            return start.map { (0...10).contains(age - $0) } ?? false
        }.map(\.event)
    }

    /// Parses an age such as `4m12s`.
    private static func seconds(_ age: Substring) -> Int? {
        let units: [Character: Int] = ["s": 1, "m": 60, "h": 3600, "d": 86_400]
        let factors: [Int] = age.compactMap { units[$0] }
        let numbers: [Int] = age.split { units[$0] != nil }.compactMap { UInt16($0).map(Int.init) }
        return numbers.isEmpty || numbers.count != factors.count ? nil : zip(numbers, factors).map(*).reduce(0, +)
    }

    /// The only pod that Kubernetes stopped just as a replica lost its master.
    static func pod(thatEndedWith outage: Outage, among events: [PodEvent]) -> String? {
        guard outage.has(.linkLost), outage.has(.refused, .moved) else { return nil }
        let ends: [PodEvent] = events.filter { event in
            (event.kind.stopsPod || event.kind == .outOfMemory)
                && LogWindow.eventToLostLink.contains(outage.time - (event.time ?? 0))
        }
        return Set(ends.map(\.pod)).count == 1 ? ends[0].pod : nil
    }

    static func explaining(_ outage: Outage, in log: ServerLog?, among events: [PodEvent]) -> PodEvent? {
        let fitting: [PodEvent] = events.filter { event in
            guard event.kind.rawValue <= Kind.stopped.rawValue else { return false }
            guard let time = event.time else {
                return outage.has(.restart) && outage[.restart]?.time == log?.entries[...].last(.started)?.time
            }
            // `ClusterEvent` explains the loss of a worker.
            switch event.kind {
            case .workerNotReady: return false
            case .livenessProbe where time > outage.time: return time < outage.comeback?.time ?? .max
            case .outOfMemory: return abs(time - outage.time) <= LogWindow.eventTolerance
            default:
                return LogWindow.eventToOutage.contains(outage.time - time) && time > outage.previousComeback ?? .min
            }
        }
        // An event from before the start of the process that ended is about an earlier process.
        let exit: LogEntry? = outage.has(.linkStillOpen) ? nil : outage.earliest(.shutdown, .crash, .linkLost)
        let end: Int = min(
            outage.time, fitting.compactMap(\.time).reduce((exit?.time ?? 0) - LogWindow.wholeSecond, max))
        let starts: [Int] = events.filter { $0.kind == .started }.compactMap(\.time)
        let start: Int = starts.filter { $0 < end }.max() ?? .min
        let current: [PodEvent] = fitting.filter { $0.time ?? start >= start }
        return current.min { ($0.kind.rawValue, -($0.time ?? 0)) < ($1.kind.rawValue, -($1.time ?? 0)) }
    }
}
