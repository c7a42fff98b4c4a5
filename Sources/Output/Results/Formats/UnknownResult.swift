/// The common fields of a result in any format, such as one from a later version. A field that can't be read is nil.
package struct UnknownResult: CommandResult {
    package static let format = "rehearse.unknown"

    package var format: String?
    package var version: String?
    package var model: String?
    package var question: String?
    package var answer: String?
    package var command: String?
    package var provenance: ResultProvenance?

    package init(from decoder: any Decoder) {
        let fields = try? decoder.container(keyedBy: CodingKeys.self)
        format = try? fields?.decode(String.self, forKey: .format)
        version = try? fields?.decode(String.self, forKey: .version)
        model = try? fields?.decode(String.self, forKey: .model)
        question = try? fields?.decode(String.self, forKey: .question)
        answer = try? fields?.decode(String.self, forKey: .answer)
        command = try? fields?.decode(String.self, forKey: .command)
        provenance = try? ResultProvenance(from: decoder)
    }
}
