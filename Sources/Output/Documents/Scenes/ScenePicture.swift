/// A still picture of a cluster, with a description.
package struct ScenePicture: Sendable, Equatable {
    package var title: String
    package var text: String
    package var scene: ClusterScene

    package init(title: String, text: String, scene: ClusterScene) {
        self.title = title
        self.text = text
        self.scene = scene
    }

    /// The pictures are side by side if there is room.
    package static func markup(_ pictures: [ScenePicture]) -> String {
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
    /// A placement as workers with their servers. Workers without a server are left out.
    package init(placement: ServerPlacement) {
        for worker in placement.workers where !worker.servers.isEmpty {
            machines.append(Machine(name: worker.name))
            for server in worker.servers {
                servers.append(
                    Server(
                        name: server.name, shard: server.shard, isMaster: server.role == .master,
                        machine: machines.count - 1))
            }
        }
    }
}
