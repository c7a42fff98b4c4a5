/// Amounts of resources other than CPU and memory, such as `ephemeral-storage`, `hugepages-2Mi` or `nvidia.com/gpu`, in
/// whole units or bytes. An explicit 0 is not the same as no entry.
package typealias ResourceAmounts = SortedEntries<Int>

extension ResourceAmounts {
    package static var ephemeralStorage: String { "ephemeral-storage" }

    /// Whether this is a valid name for a resource other than CPU and memory. Extended resources have a domain prefix
    /// (IsStandardContainerResourceName, IsExtendedResourceName).
    package static func isResource(_ name: String) -> Bool {
        name == ephemeralStorage || name.hasPrefix("hugepages-") || name.hasPrefix("attachable-volumes-")
            || name.contains("/")
    }
}
