import InputFields
import RedisCluster
import SavedText
package import SystemModel

/// Reads `cluster.created`: the initial state of the cluster, if it differs from what redis-cli creates.
///
/// The initialiser only collects the lists. `initialState` validates them later, when the cluster's size is known.
package struct InitialClusterStateReader {
    private struct List {
        var location: InputLocation
        var elements: [YAMLNode]
    }

    private let log: DiagnosticLog
    private var nodeIDs: List?
    private var addresses: List?
    private var configEpochs: List?
    private var slots: List?
    private var lastAddresses: [YAMLNode.Entry] = []
    private var currentEpoch: (value: UInt64, location: InputLocation)?

    /// `nodeIds` as written, not yet validated.
    var writtenIDs: [String]? { nodeIDs?.elements.map { $0.text ?? "" } }

    /// Epochs grow by one at a time, so no real cluster reaches this.
    private static let largestEpoch = 1 << 48

    init(_ fields: Fields) {
        log = fields.log
        nodeIDs = list(fields, "nodeIds", "[07feeb4b..., ...], an id of 40 hex digits for each node")
        addresses = list(fields, "addresses", "[10.244.1.77, ...], one for each pod")
        configEpochs = list(fields, "configEpochs", "[1, 2, 3], one for each master")
        slots = list(fields, "slots", "[0-5460, 5461-10922, 10923-16383], one range or none for each master")
        if let node = fields.take("currentEpoch"),
            let epoch = Scalars.count(node, "currentEpoch", in: 0...Self.largestEpoch, log)
        {
            currentEpoch = (UInt64(epoch), node.location)
        }
        if let section = fields.section("lastAddresses", "the lastAddresses section") {
            lastAddresses = section.node.entries ?? []
            for entry in lastAddresses { _ = section.take(entry.key) }
        }
        fields.finish()
    }

    private func list(_ fields: Fields, _ key: String, _ example: String) -> List? {
        guard let node = fields.take(key) else { return nil }
        if let elements = node.elements { return List(location: node.location, elements: elements) }
        log.error(at: node.location, "\(node.displayName) as \(key)", "a list is needed", instead: "write \(example)")
        return nil
    }

    /// The cluster for this shape. Values that don't fit it are logged.
    ///
    /// - Parameter nodes: names of the workers; nil if the servers are bare processes.
    func initialState(_ shape: ClusterShape, nodes: [String]?) -> InitialClusterState {
        var initialState = InitialClusterState()
        initialState.nodeIDs = values(nodeIDs, "nodeIds", shape.nodes, "nodes", nodeID)
        // Masters may share an epoch: each was created separately, and they resolve the collision when they meet.
        initialState.configEpochs = values(configEpochs, "configEpochs", shape.masters, "masters", areUnique: false) {
            node in
            Scalars.count(node, "a config epoch", in: 0...Self.largestEpoch, log).map { UInt64($0) }
        }
        let ownerships = values(slots, "slots", shape.masters, "masters", repeatable: .nothing, ownership)
        initialState.slots = ownerships?.map(\.range)
        if let ranges = initialState.slots, let slots { checkCoverage(ranges.compactMap { $0 }, slots.location) }
        readAddresses(shape, nodes, into: &initialState)
        if let currentEpoch {
            let highestConfigEpoch = initialState.configEpochs?.max() ?? UInt64(shape.masters)
            if currentEpoch.value < highestConfigEpoch {
                log.error(
                    at: currentEpoch.location, "a currentEpoch of \(currentEpoch.value)",
                    "a config epoch is \(highestConfigEpoch), and no config epoch can exceed currentEpoch",
                    instead: "write \(highestConfigEpoch) or more")
            }
            initialState.currentEpoch = currentEpoch.value
        }
        return initialState
    }

    private func readAddresses(
        _ shape: ClusterShape, _ workerNames: [String]?, into initialState: inout InitialClusterState
    ) {
        guard let workerNames else {
            if let location = lastAddresses.first?.keyLocation {
                log.error(
                    at: location, "pod addresses in a model without Kubernetes", "only pods get new addresses",
                    instead: "leave them out")
            }
            return
        }
        initialState.addresses = values(addresses, "addresses", shape.nodes, "pods", address)
        for entry in lastAddresses {
            guard workerNames.contains(entry.key) else {
                log.error(
                    at: entry.keyLocation, "no node \(YAMLNode.shortened(entry.key))",
                    "the model has \(workerNames.joined(separator: ", "))",
                    instead: Suggestion.sentence(for: entry.key, among: workerNames, noun: "node"))
                continue
            }
            guard let lastAddress = address(entry.value) else { continue }
            initialState.lastAddresses.append(
                InitialClusterState.WorkerAddress(worker: entry.key, address: lastAddress))
        }
    }

    /// The display names of bare processes: their addresses, in any form.
    func names(_ shape: ClusterShape) -> [String]? {
        values(addresses, "addresses", shape.nodes, "processes", areUnique: false) { node in
            Scalars.text(node, "an address", log).map { PrintableText.line(of: $0) }
        }
    }

    /// Reads a list that must have `count` elements; nil if it is omitted, has another length or has an invalid
    /// element. If `areUnique` is set, a repeated value other than `repeatable` is logged as an error.
    private func values<Value: Equatable>(
        _ list: List?, _ key: String, _ count: Int, _ noun: String, repeatable: Value? = nil, areUnique: Bool = true,
        _ read: (YAMLNode) -> Value?
    ) -> [Value]? {
        guard let list else { return nil }
        guard list.elements.count == count else {
            log.error(
                at: list.location, "\(list.elements.count) \(key)", "the cluster has \(count) \(noun)",
                instead: "write one for each, or leave \(key) out")
            return nil
        }
        var values: [Value] = []
        for element in list.elements {
            guard let value = read(element) else { continue }
            if areUnique, value != repeatable, values.contains(value) {
                log.error(
                    at: element.location, "\(element.displayName) twice in \(key)",
                    "each of the \(noun) needs a unique one",
                    instead: "change one of them")
            }
            values.append(value)
        }
        return values.count == count ? values : nil
    }

    private func nodeID(_ node: YAMLNode) -> NodeName? {
        if let name = node.text.flatMap({ NodeName($0) }) { return name }
        log.error(
            at: node.location, "\(node.displayName) as a node id", "an id has 40 hex digits",
            instead: "copy it from the first column of CLUSTER NODES, in quotes")
        return nil
    }

    private func address(_ node: YAMLNode) -> String? {
        let octets = (node.text ?? "").split(separator: ".", omittingEmptySubsequences: false)
        if let text = node.text, octets.count == 4, octets.allSatisfy({ UInt8($0) != nil && !$0.hasPrefix("+") }) {
            return text
        }
        log.error(
            at: node.location, "\(node.displayName) as a pod address", "an IPv4 address is needed",
            instead: "write one such as 10.244.1.77")
        return nil
    }

    /// The slots of a master.
    private enum Ownership: Equatable {
        case slots(ClosedRange<Int>)
        case nothing

        var range: ClosedRange<Int>? {
            switch self {
            case .slots(let range): range
            case .nothing: nil
            }
        }
    }

    private func ownership(_ node: YAMLNode) -> Ownership? {
        node.text == "none" ? .nothing : range(node).map { .slots($0) }
    }

    private func range(_ node: YAMLNode) -> ClosedRange<Int>? {
        let ends = (node.text ?? "").split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
        if ends.count <= 2, let first = ends.first ?? nil, let last = ends.last ?? nil, first >= 0, first <= last,
            last < SlotLayout.slotCount
        {
            return first...last
        }
        log.error(
            at: node.location, "\(node.displayName) as slots", "one range of slots from 0 to 16383 is needed",
            instead: "write it as CLUSTER NODES does, such as 0-5461")
        return nil
    }

    private func checkCoverage(_ ranges: [ClosedRange<Int>], _ location: InputLocation) {
        var nextSlot = 0
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            guard range.lowerBound == nextSlot else {
                log.error(
                    at: location,
                    "slot \(min(range.lowerBound, nextSlot)) \(range.lowerBound < nextSlot ? "twice" : "missing")",
                    "each of the 16384 slots must have exactly one master",
                    instead: "start each range right after the previous one")
                return
            }
            nextSlot = range.upperBound + 1
        }
        if nextSlot < SlotLayout.slotCount {
            log.error(
                at: location, "slots \(nextSlot) to 16383 missing",
                "each of the 16384 slots must have exactly one master",
                instead: "end the last range at 16383")
        }
    }
}

extension EnvironmentFile {
    /// The initial state of the cluster. Lists are ignored if `--set cluster.…` changes the size that they were written
    /// for.
    ///
    /// - Parameter observed: the state from CLUSTER NODES, used if the file has no `cluster.created`.
    package func initialState(_ shape: ClusterShape, nodes: [String]?, observed: InitialClusterState?)
        -> InitialClusterState
    {
        guard !isResized else { return InitialClusterState() }
        return created?.initialState(shape, nodes: nodes) ?? observed ?? InitialClusterState()
    }

    /// The names of bare processes, if the file was written for this cluster size.
    package func processNames(_ shape: ClusterShape) -> [String]? { isResized ? nil : created?.names(shape) }
}
