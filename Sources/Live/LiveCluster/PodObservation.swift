/// A pod as kubectl shows it.
package struct PodObservation: Sendable, Equatable {
    package var name: String
    /// Nil until the scheduler has placed the pod.
    package var worker: String?
    /// `Pending`, `Running`, `Succeeded`, `Failed`, `Unknown`; `Terminating` once it is being deleted.
    package var phase: String
    /// Empty until the pod has an address.
    package var addresses: [String]

    package init(name: String, worker: String?, phase: String, addresses: [String]) {
        self.name = name
        self.worker = worker
        self.phase = phase
        self.addresses = addresses
    }
}
