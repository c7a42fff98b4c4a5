package import ContainerScripts
import SavedText

extension RedisConfText {
    /// The text after sed's commands, and its lines whose values are known only inside the pods.
    package func edited(by edits: [LineEdit], origin: String) -> (text: RedisConfText, unknown: [String]) {
        var text = self
        text.lines = []
        var unknown: [String] = []
        let edited = edits.applied(to: lines.map(\.text))
        for case (let line, let new?) in zip(lines, edited) {
            if new.text == line.text {
                text.lines.append(line)
            } else if new.isKnown {
                text.lines += SourceFile.lines(of: new.text).map {
                    Line(
                        text: String($0), start: line.start, hasColumns: false, origin: origin,
                        isHidden: line.isHidden)
                }
            } else {
                unknown.append(new.text)
            }
        }
        return (text, unknown)
    }
}
