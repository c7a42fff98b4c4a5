/// The first fields of a result.
package struct ResultHeader: Codable, Sendable {
    package enum Platform: String, CaseIterable, Codable, Sendable { case kubernetes, processes }

    /// The name and version of the format.
    package var format: String
    /// The version of Rehearse that wrote the result.
    package var version: String
    /// `kubernetes`, or `processes` for servers on hosts.
    @OmittedIfNil package var platform: Platform?
    @OmittedIfNil package var roles: RoleSource?
    /// True if the input does not say where the servers run, so that any placement in the result is an example.
    @OmittedIfEmpty package var placementAssumed: Bool = false

    package init(
        format: String, version: String, platform: Platform? = nil, roles: RoleSource? = nil,
        placementAssumed: Bool = false
    ) {
        self.format = format
        self.version = version
        self.platform = platform
        self.roles = roles
        self.placementAssumed = placementAssumed
    }
}

/// The origin of the master and replica roles that a result is based on.
package struct RoleSource: Codable, Sendable {
    /// `observed`, `stated` or `assumed`.
    package var source: String
    /// A sentence on slots that have no working master now.
    @OmittedIfNil package var outage: String?
    /// The assumed roles, in a sentence. This and the following fields are present only if the roles are assumed.
    @OmittedIfNil package var notice: String?
    /// The condition for surviving the loss of a worker, or null.
    @OmittedIfNil package var survivedOnlyIf: Nullable<String>?
    /// The command that asks the same question with the real roles.
    @OmittedIfNil package var command: String?
    /// `assumed` if even the number of replicas is unknown.
    @OmittedIfNil package var replicas: String?
    /// The command that prints CLUSTER NODES; `command` pipes it into the same question.
    @OmittedIfNil package var query: String?

    package init(
        source: String, outage: String? = nil, notice: String? = nil, survivedOnlyIf: Nullable<String>? = nil,
        command: String? = nil, replicas: String? = nil, query: String? = nil
    ) {
        self.source = source
        self.outage = outage
        self.notice = notice
        self.survivedOnlyIf = survivedOnlyIf
        self.command = command
        self.replicas = replicas
        self.query = query
    }
}

extension ResultHeader {
    /// The version of Rehearse.
    package static let currentVersion = "0.1.0"
}
