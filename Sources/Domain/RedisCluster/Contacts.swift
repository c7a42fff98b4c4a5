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
    /// Each node's contacts form a linked list. By contact number: the node's previous contact, or `none`.
    private var previous = FlatArray<ContactNumber>()
    /// By node ID: the head of that list, or `none`.
    private var latest = FlatArray<ContactNumber>()

    private static let none: ContactNumber = .max

    subscript(_ number: ContactNumber) -> Contact { @inline(__always) get { contacts[Int(number)] } }

    /// Finds the contact, or registers it if it is new.
    mutating func contact(_ node: NodeID, at address: Address) -> Contact {
        while latest.count <= Int(node) { latest.append(Contacts.none) }
        var number = latest[Int(node)]
        while number != Contacts.none {
            if contacts[Int(number)].address == address { return contacts[Int(number)] }
            number = previous[Int(number)]
        }
        precondition(contacts.count < Int(Contacts.none), "more addresses of nodes than a simulation can name")
        let contact = Contact(node: node, number: ContactNumber(contacts.count), address: address)
        contacts.append(contact)
        previous.append(latest[Int(node)])
        latest[Int(node)] = contact.number
        return contact
    }

    mutating func removeAll() {
        contacts.removeAll()
        previous.removeAll()
        latest.removeAll()
    }
}
