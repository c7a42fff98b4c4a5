package import InputFields
import Manifests
import ModelFile

/// The effect of one field that differs between two versions of the manifests. The associated texts give the reason
/// as a clause of a message, and never contain a password.
package enum FieldClass: Equatable, Sendable {
    /// A part of the login, which no single rollout can change. The raw value is its ID in a policy file.
    package enum Credential: String, Sendable { case password, tls }

    /// The field is part of the model, so the simulations and findings of the two versions show its effect.
    case simulated
    case harmless(String)
    case notUnderstood(String, about: Credential? = nil)
    case harmful(Rule, String, advice: String)

    static let passwordChange = notUnderstood(
        "a password or its source changes. If the value differs, a plain merge cuts replicas off from their masters "
            + "until both have restarted, and no password works on all shards meanwhile; see rehearse man your-cluster",
        about: .password)
    static let tlsChange = notUnderstood(
        "TLS changes. If old and new servers can't connect, a plain merge leaves the cluster down; "
            + "see rehearse man your-cluster",
        about: .tls)

    var changedCredential: Credential? {
        guard case .notUnderstood(_, let credential) = self else { return nil }
        return credential
    }

    /// Its rank in the list of fields, which begins with the highest.
    var severity: Int {
        switch self {
        case .harmless: 0
        case .simulated: 1
        case .notUnderstood: 2
        case .harmful: 3
        }
    }
}

/// A result of the change that no single field shows, such as a Service that no longer selects the pods. The fields
/// that cause it get its class.
struct Consequence {
    let object: ObjectKey
    /// Its name in a policy file.
    let id: String
    let fieldClass: FieldClass
    let isCaused: (FieldDifference) -> Bool

    init(
        _ object: ObjectKey, id: String? = nil, _ fieldClass: FieldClass,
        causedBy isCaused: @escaping (FieldDifference) -> Bool
    ) {
        self.object = object
        self.id = id ?? object.reference
        self.fieldClass = fieldClass
        self.isCaused = isCaused
    }
}
