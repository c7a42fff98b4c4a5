import Wording

/// A picture of the cluster as HTML: zones and workers as boxes, the servers in them, and the slots below.
///
/// A trait is a property that can change during playback, such as a server's role. It is written as a `data-`
/// attribute for the style sheet, and may also appear as text. The playback script updates both.
struct SceneDrawing {
    let scene: ClusterScene

    /// A cluster with more servers than this is drawn with smaller boxes.
    private static let fewServers = 24
    /// With more slot ranges than this, only their colours are legible.
    private static let fewRanges = 8

    var markup: String { scene.slots.isEmpty ? zonesAndWorkers : "\(zonesAndWorkers)\n\(slots)" }

    // MARK: Machines

    private var zonesAndWorkers: String {
        let sizeClass = scene.servers.count > SceneDrawing.fewServers ? " many" : ""
        // In order of first appearance. Nil groups the workers without a zone.
        var zones: [String?] = []
        for zone in scene.machines.map(\.zone) where !zones.contains(zone) { zones.append(zone) }
        let boxes = zones.map { zone in
            let machines = scene.machines.indices.filter { scene.machines[$0].zone == zone }.map(machine)
            let row = "<div class=\"machines\">\n\(machines.joined(separator: "\n"))\n</div>"
            guard let zone else { return row }
            return "<div class=\"zone\"><p class=\"zone-name\">\(Markup.escaped(zone))</p>\n\(row)\n</div>"
        }
        return "<div class=\"places\(sizeClass)\">\n\((boxes + [unplacedBox]).joined(separator: "\n"))\n</div>"
    }

    private func machine(_ index: Int) -> String {
        let name = scene.machines[index].name
        let outage = text("outage", of: .machine(index))
        let shortName = Markup.escaped(Phrase.shortened(name, to: 26))
        return """
            <div class="machine"\(attributes(.machine(index)))>
            <p class="machine-name" title="\(Markup.escaped(name))">\(shortName) \(outage)</p>
            \(servers { $0.machine == index })
            </div>
            """
    }

    /// Shown only while some pod has no worker.
    private var unplacedBox: String {
        """
        <div class="machine nowhere"\(attributes(.nowhere))>
        <p class="machine-name">Not placed</p>
        \(servers { $0.machine == nil })
        </div>
        """
    }

    private func servers(where isHere: (ClusterScene.Server) -> Bool) -> String {
        let items = scene.servers.indices.filter { isHere(scene.servers[$0]) }.map(server)
        return "<ul class=\"servers\">\n\(items.joined(separator: "\n"))\n</ul>"
    }

    private func server(_ index: Int) -> String {
        let part = ScenePart.server(index)
        let name = Markup.escaped(scene.servers[index].name)
        return """
            <li class="server" style="order:\(index)"\(attributes(part))>
            <b title="\(name)">\(name)</b>
            <span class="role">\(text("role", of: part)), \(text("shard", of: part))</span>
            \(text("note", of: part))
            </li>
            """
    }

    // MARK: Slots

    private var slots: String {
        let sizeClass = scene.slots.count > SceneDrawing.fewRanges ? " many" : ""
        let ranges = scene.slots.indices.map { index in
            let part = ScenePart.slots(index)
            let range = Markup.escaped(scene.slots[index].range)
            return """
                <li style="flex-grow:\(scene.slots[index].count)" title="\(range)"\(attributes(part))>
                <span>\(range)</span>
                <b>\(text("master", of: part))</b>
                \(text("reply", of: part))
                </li>
                """
        }
        return """
            <p class="slots-name">Slots, their masters, and the reply that clients get</p>
            <ul class="slots\(sizeClass)">
            \(ranges.joined(separator: "\n"))
            </ul>
            """
    }

    // MARK: Traits

    /// The `data-` attributes with a part's ID and traits, with a leading space.
    func attributes(_ part: ScenePart) -> String {
        let traits = scene.traits(of: part).map { " data-\($0.name)=\"\(Markup.escaped($0.value))\"" }
        return " data-part=\"\(part.id)\"\(traits.joined())"
    }

    /// An element that shows the value of the named trait.
    func text(_ name: String, of part: ScenePart) -> String {
        let value = scene.traits(of: part).first { $0.name == name }?.value ?? ""
        return "<span data-text=\"\(name)\">\(Markup.escaped(value))</span>"
    }
}
