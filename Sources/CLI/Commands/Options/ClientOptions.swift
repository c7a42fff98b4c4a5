import ArgumentParser
import Clients
import SavedText

/// The client libraries to forecast.
struct ClientOptions: ParsableArguments {
    @Option(
        name: .customLong("client"),
        help: ArgumentHelp(
            "A client library's preset, as in lettuce or lettuce-advised. Repeatable. (default: the libraries in "
                + "CLIENT LIST, if the input has it)", valueName: "preset"))
    var presets: [String] = []

    func validate() throws {
        for name in presets where ClientBehaviour.preset(named: name) == nil {
            let names = ClientBehaviour.presets.map(\.name)
            let hint = Suggestion.nearest(to: name, among: names).map { "did you mean \"\($0)\"? " } ?? ""
            let all = names.joined(separator: ", ")
            throw ValidationError("unknown client \"\(PrintableText.line(of: name))\": \(hint)the presets are \(all)")
        }
    }
}
