import Documents
import JSON

extension Decodable where Self: Encodable {
    /// A copy with another value in one field, since results can't be changed. The path has dots between JSON names.
    func setting(_ path: String, to value: some Encodable) throws -> Self {
        func edited(_ json: JSONValue?, at names: ArraySlice<String>) -> JSONValue {
            guard let name = names.first else { return JSONValue(encoding: value) }
            var members: [(name: String, value: JSONValue)] = []
            if case .object(let existing)? = json { members = existing }
            let member: JSONValue = edited(members.first { $0.name == name }?.value, at: names.dropFirst())
            return .object(members.filter { $0.name != name } + [(name, member)])
        }
        return try edited(JSONValue(encoding: self), at: path.split(separator: ".").map(String.init)[...]).decoded()
    }
}
