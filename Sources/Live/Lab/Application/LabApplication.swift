/// The user's program, which runs against a lab's cluster during a fault.
package struct LabApplication: Sendable {
    /// The program and its arguments, in which `{host}`, `{port}`, `{nodes}` and `{url}` stand for the cluster.
    package var command: [String]
    /// `NAME=value` entries. The cluster's address is added to them.
    package var environment: [String]

    package init(command: [String], environment: [String]) {
        self.command = command
        self.environment = environment
    }

    /// The cluster's address, under the variable names that programs expect.
    struct Endpoint {
        var hosts: [String]
        var port: Int

        var values: [(name: String, value: String)] {
            [
                ("host", hosts.first ?? ""), ("port", "\(port)"),
                ("nodes", hosts.map { "\($0):\(port)" }.joined(separator: ",")),
                ("url", "redis://\(hosts.first ?? ""):\(port)"),
            ]
        }

        /// Environment variables such as `REDIS_HOST`.
        var variables: [String] { values.map { "REDIS_\($0.name.uppercased())=\($0.value)" } }

        /// The argument with its placeholders, such as `{host}`, replaced.
        func filled(_ word: String) -> String {
            values.reduce(word) { $0.replacing("{\($1.name)}", with: $1.value) }
        }

        /// The user's variables plus the cluster's. The user's entries of the same names are removed, because a program
        /// would use the first of two duplicates.
        func environment(_ variables: [String]) -> [String] {
            let names = values.map { "REDIS_\($0.name.uppercased())=" }
            return variables.filter { variable in !names.contains(where: variable.hasPrefix) } + self.variables
        }
    }

    /// The path of the command's program.
    func program() throws(LabError) -> String {
        let name = command.first ?? ""
        guard let path = ServerBinary.resolve(name) else {
            throw LabError(
                "no program \(name)", "no executable has this name",
                instead: "give its path after --, as in -- ./my-app")
        }
        return path
    }
}
