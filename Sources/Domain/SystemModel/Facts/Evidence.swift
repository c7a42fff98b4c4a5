/// The origin of the facts that concern the cluster as a whole. Everything is unknown until a reader says otherwise.
package struct Evidence: Sendable, Equatable {
    package var roles = RoleKnowledge(.assumed)
    /// Which servers share a worker or host. It is `assumed` if each has an address of its own and nothing suggests
    /// pods, and `unknown` if the scheduler places the pods or the addresses are those of pods.
    package var placement = Origin.unknown
    /// The list of workers and their labels. It is `unknown` if the manifests have no Node objects.
    package var workers = Origin.unknown
    /// Why the configuration of some server is `unknown`, each as a clause such as "the manifests don't show what
    /// /start.sh does".
    package var unreadConfiguration: [String] = []
    /// All pods have new addresses, and the servers still look for each other at the old ones. CLUSTER NODES then can't
    /// be matched with the pods.
    package var hasStaleAddresses = false

    /// The hooks, sidecars and other parts of the input that Rehearse does not understand.
    package var unread: [UnreadItem] = []
    /// The user's reason for each item that they declare harmless, by ID.
    package var vouched: [String: String] = [:]
    /// The user accepts that events lose keys, so only their downtime is judged.
    package var acceptsLostKeys = false
    /// The roles were not read from the input. They are an example of those that `rehearse apply` would choose so that
    /// the cluster survives the loss of a worker. An unknown placement is such an example too.
    package var hasChosenRoles: Bool = false
    /// The advice that fixes `SystemModel.defect`, a fatal configuration error.
    package var remedy: String?
    /// Nil if the input has no server's CLIENT LIST.
    package var clients: ConnectedClients?

    package init() {}
}
