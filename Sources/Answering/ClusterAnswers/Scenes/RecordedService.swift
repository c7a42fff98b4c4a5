import Documents
import Recording
import RedisCluster
import Replay
import SystemModel

/// Tracks which slots of a recorded cluster accepted writes: those whose master responded and reported cluster_state
/// ok.
struct RecordedService {
    /// The reply that a client would get to a write to one shard's slots.
    struct Reply: Equatable {
        var shard: Int
        var slots: String
        /// The index of the server that accepts the writes; nil if none does.
        var master: Int?
        /// The reply as a client's log shows it.
        var text: String
    }

    /// By server: whether it responds, and whether it reports cluster_state:ok.
    var states: [ObservedSilence.Kind]
    var isOk: [Bool]
    /// The server that has been promoted, by one-based shard number.
    var owners: [Int: Int] = [:]
    /// Each shard's slots and initial master.
    private let shards: [(shard: Int, owner: Int, slots: String)]
    private var previousReplies: [Reply] = []

    init(_ model: SystemModel) {
        states = Array(repeating: .answers, count: model.shape.nodes)
        isOk = Array(repeating: true, count: model.shape.nodes)
        let layout = model.initialState.layout(model.shape)
        shards = (0..<model.shape.masters).compactMap { master in
            model.initialState.part(ofMaster: master).map { part in
                (shard: master + 1, owner: master, slots: model.initialState.slotText(of: layout.parts[part]))
            }
        }
    }

    /// The replies for all slot ranges at first, and afterwards for those whose reply has changed.
    mutating func replies(_ views: SceneViews) -> [Reply] {
        let current = shards.map { part in reply(part, views) }
        let changedIndices = current.indices.filter { index in
            !previousReplies.indices.contains(index) || previousReplies[index] != current[index]
        }
        let changed = changedIndices.map { current[$0] }
        previousReplies = current
        return changed
    }

    private func reply(_ part: (shard: Int, owner: Int, slots: String), _ views: SceneViews) -> Reply {
        let owner = owners[part.shard] ?? part.owner
        let text =
            switch states[owner] {
            case .refused: "connection refused"
            case .timeout: "no answer"
            case .loading: "LOADING"
            case .answers where !isOk[owner]: "CLUSTERDOWN"
            case .answers: views.isMaster[owner] ? "OK" : "MOVED"
            }
        return Reply(shard: part.shard, slots: part.slots, master: text == "OK" ? owner : nil, text: text)
    }

    static func sceneState(_ state: ObservedSilence.Kind) -> Scene.ServerState {
        switch state {
        case .refused: .down
        case .timeout: .frozen
        case .loading: .loading
        case .answers: .running
        }
    }

    static func phrase(_ state: ObservedSilence.Kind) -> String {
        switch state {
        case .refused: "refuses connections"
        case .timeout: "does not answer"
        case .loading: "loads its data"
        case .answers: "answers again"
        }
    }
}

/// The display name of a recorded server, and where it runs.
struct RecordedServer {
    var name: String
    var worker: String

    /// One server for each node ID in `names`, in the same order.
    static func all(of recording: Recording, _ names: [NodeName]) -> [RecordedServer] {
        var serversByID: [NodeName: ObservedServer] = [:]
        for case .server(let server) in recording.entries where serversByID[server.id] == nil {
            serversByID[server.id] = server
        }
        // A port that all servers share does not distinguish them.
        let allSharePort = Set(serversByID.values.map(\.address.port)).count == 1
        return names.map { name in
            guard let server = serversByID[name] else { return RecordedServer(name: name.shortText, worker: "?") }
            let host = server.address.ip
            let port = server.address.port
            let withPort = host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
            let address = allSharePort && serversByID.count > 1 ? host : withPort
            return RecordedServer(name: server.pod ?? address, worker: server.worker ?? host)
        }
    }
}
