/// A field that makes the compiler pass its owner by address.
///
/// Otherwise, Swift copies all of a large value to call one of its methods from another module. For a `ClusterNode`
/// that is over a kilobyte, to read a flag. A value with an existential field is never loaded into registers.
package struct PassedByAddress: Sendable {
    private let unused: (any Sendable)? = nil

    package init() {}
}
