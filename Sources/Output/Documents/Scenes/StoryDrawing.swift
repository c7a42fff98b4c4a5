/// A story (the events of one run) as HTML: a picture with playback controls, and a list that needs no script.
///
/// A moment is one step of the playback, and a chapter is a link to a key moment. `StoryScript` finds the elements by
/// their classes, and reads the changes of each moment from the embedded JSON.
package struct StoryDrawing {
    package let playback: StoryPlayback
    /// Distinguishes the stories of one page.
    package let name: String

    package init(playback: StoryPlayback, name: String) {
        self.playback = playback
        self.name = name
    }

    package var markup: String {
        """
        <section class="story" aria-label="Replay">
        <div class="stage">
        <div class="now">
        <p class="clock">\(Markup.escaped(playback.moments[0].clock))</p>
        <p class="summary"\(drawing.attributes(.summary))>\(drawing.text("summary", of: .summary))</p>
        <div class="caption" aria-live="polite"></div>
        </div>
        <div class="picture">
        \(drawing.markup)
        </div>
        \(controls)
        \(chapters)
        </div>
        <div class="telling">
        <ol class="moments" tabindex="0" aria-label="All events">
        \(playback.moments.indices.map(moment).joined(separator: "\n"))
        </ol>
        </div>
        <script type="application/json">\(ScriptText.playback(playback))</script>
        </section>
        """
    }

    private var drawing: SceneDrawing { SceneDrawing(scene: playback.beginning) }

    private func id(_ moment: Int) -> String { "moment-\(name)-\(moment)" }

    /// Hidden until the script shows them, because they don't work without it.
    private var controls: String {
        """
        <div class="controls" hidden="">
        <input type="range" min="0" max="\(playback.moments.count - 1)" value="0" aria-label="Moment"/>
        <button type="button" class="play">Play</button>
        <button type="button" class="back">Back</button>
        <button type="button" class="next">Next</button>
        <select aria-label="Speed">
        <option value="0.5">0.5 x</option>
        <option value="1" selected="">1 x</option>
        <option value="2">2 x</option>
        <option value="4">4 x</option>
        </select>
        <p class="keys">Space: play or pause. Arrow keys: step. Home and End: first and last event.</p>
        </div>
        """
    }

    private var chapters: String {
        let links = playback.moments.enumerated().compactMap { index, moment -> String? in
            guard let chapter = moment.chapter else { return nil }
            return "<li><a href=\"#\(id(index))\"><time>\(Markup.escaped(chapter.clock))</time> "
                + "\(Markup.escaped(chapter.title))</a></li>"
        }
        return "<ol class=\"chapters\" aria-label=\"Key events\">\n\(links.joined(separator: "\n"))\n</ol>"
    }

    // MARK: The list

    private func moment(_ index: Int) -> String {
        let moment = playback.moments[index]
        let nodeChanges = moment.lines.flatMap(\.nodes)
        return """
            <li id="\(id(index))"\(moment.chapter == nil ? "" : " class=\"key\"")>
            <a href="#\(id(index))"><time>\(Markup.escaped(moment.clock))</time></a>
            \(moment.lines.map(line).joined(separator: "\n"))\(nodeChanges.isEmpty ? "" : "\n\(folded(nodeChanges))")
            </li>
            """
    }

    private func line(_ line: StoryPlayback.Line) -> String {
        let who = line.who.map { "<b>\(Markup.escaped($0))</b> " } ?? ""
        return "<p\(line.isFault ? " class=\"fault\"" : "")>\(who)\(Markup.escaped(line.text))</p>"
    }

    /// The changed lines of CLUSTER NODES, as a collapsed diff.
    private func folded(_ nodeChanges: [StoryPlayback.Change]) -> String {
        let lines = nodeChanges.flatMap { change in
            [("del", change.before), ("ins", change.after)].compactMap { element, line in
                line.isEmpty ? nil : "<\(element)>\(Markup.escaped(line))</\(element)>"
            }
        }
        return "<details><summary>CLUSTER NODES</summary><pre>\(lines.joined(separator: "\n"))</pre></details>"
    }
}

/// The data for a story's script, as JSON that contains no markup.
enum ScriptText {
    /// `cues` has each moment's changes as part, trait and value. `weights` has each moment's display time.
    static func playback(_ playback: StoryPlayback) -> String {
        let cues = playback.moments.map { moment in
            let triples = moment.cues.map { cue -> String in
                let fields = [cue.part.id, cue.trait.name, cue.trait.value].map(quoted)
                return "[\(fields.joined(separator: ","))]"
            }
            return "[\(triples.joined(separator: ","))]"
        }
        let weights = playback.moments.map { "\($0.weight)" }
        return "{\"weights\":[\(weights.joined(separator: ","))],\"cues\":[\(cues.joined(separator: ",\n"))]}"
    }

    /// A JSON string in which quotes, HTML's special characters and everything but printable ASCII are escaped, so
    /// that no text can end the enclosing script element.
    static func quoted(_ text: String) -> String {
        var quoted = "\""
        for unit in Markup.plain(text).utf16 {
            let isPlain = (0x20..<0x7f).contains(unit) && !"\"\\<>&'".utf16.contains(unit)
            if isPlain {
                quoted.unicodeScalars.append(Unicode.Scalar(UInt8(unit)))
            } else {
                let digits = String(unit, radix: 16)
                quoted += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            }
        }
        return quoted + "\""
    }
}
