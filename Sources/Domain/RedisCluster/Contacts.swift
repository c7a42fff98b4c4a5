/// A node together with an address at which it is known.
package struct Contact: Sendable, BitwiseCopyable, Equatable {
    package let node: NodeID
    /// Its place in `Contacts`.
    package let number: ContactNumber
    package let address: Address
}

/// A contact's compact form in simulated gossip: equal contacts have equal numbers.
package typealias ContactNumber = UInt16

/// All contacts ever known: one for each node, and another for each address that it moved to.
struct Contacts: ~Copyable, Sendable {
    private var contacts = FlatArray<Contact>()
    /// By number: the same node's contact before that one, or `none`.
    private var former = FlatArray<ContactNumber>()
    /// By node: its latest, or `none`.
    private var latest = FlatArray<ContactNumber>()

    private static let none: ContactNumber = .max

    subscript(_ number: ContactNumber) -> Contact { @inline(__always) get { contacts[Int(number)] } }

    mutating func contact(_ node: NodeID, at address: Address) -> Contact {
        while latest.count <= Int(node) { latest.append(Contacts.none) }
        var known = latest[Int(node)]
        while known != Contacts.none {
            if contacts[Int(known)].address == address { return contacts[Int(known)] }
            known = former[Int(known)]
        }
        precondition(contacts.count < Int(Contacts.none), "more addresses of nodes than a simulation can name")
        let contact = Contact(node: node, number: ContactNumber(contacts.count), address: address)
        contacts.append(contact)
        former.append(latest[Int(node)])
        latest[Int(node)] = contact.number
        return contact
    }

    mutating func removeAll() {
        contacts.removeAll()
        former.removeAll()
        latest.removeAll()
    }
}
