/// Amounts of resources besides cpu and memory, in whole units or bytes: of `ephemeral-storage`, `hugepages-2Mi`,
/// `nvidia.com/gpu`. An amount of 0 that is written is not the same as none.
package typealias ResourceAmounts = SortedEntries<Int>

extension ResourceAmounts {
    package static var ephemeralStorage: String { "ephemeral-storage" }

    /// Whether nodes may offer, and pods request, something of this name besides cpu and memory: resources that aren't
    /// Kubernetes' own have a domain (IsStandardContainerResourceName, IsExtendedResourceName).
    package static func isResource(_ name: String) -> Bool {
        name == ephemeralStorage || name.hasPrefix("hugepages-") || name.hasPrefix("attachable-volumes-")
            || name.contains("/")
    }
}
