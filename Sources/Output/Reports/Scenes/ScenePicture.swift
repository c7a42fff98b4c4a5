/// A cluster that stands still, with what is to be seen in it.
package struct ScenePicture: Sendable, Equatable {
    var title: String
    var text: String
    var scene: ClusterScene

    /// Beside each other where there is room.
    static func markup(_ pictures: [ScenePicture]) -> String {
        let figures = pictures.map { picture in
            """
            <figure class="stage">
            <figcaption><b>\(Markup.escaped(picture.title))</b>
            <span>\(Markup.escaped(picture.text))</span></figcaption>
            \(SceneDrawing(scene: picture.scene).markup)
            </figure>
            """
        }
        return "<div class=\"scenes\">\n\(figures.joined(separator: "\n"))\n</div>"
    }
}

extension ClusterScene {
    /// A placement as machines with their servers; those that hold none are left out.
    init(placement: ResultValue) {
        for worker in placement.list("workers") where !worker.list("servers").isEmpty {
            machines.append(Machine(name: worker["name"]?.text ?? "?"))
            for server in worker.list("servers") {
                servers.append(
                    Server(
                        name: server["name"]?.text ?? "?", shard: server["shard"]?.integer ?? 1,
                        isMaster: server["role"]?.text == "master", machine: machines.count - 1))
            }
        }
    }
}
