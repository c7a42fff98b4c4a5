import Kubernetes
import ModelFile
import RedisCluster
import SystemModel

enum VersionText {
    /// `valkey:9.1` for `valkey:9`, `Valkey 9`, `valkey/valkey:9-alpine` or `valkey`. A patch release is kept. A number
    /// alone means today's product, if that has such a version. Nil if the version is not modelled.
    static func parse(_ written: String, replacing today: Engine) -> String? {
        let text = written.lowercased().split(separator: "/").last ?? ""
        guard
            let match = text.wholeMatch(of: /(?<product>redis|valkey)?[-: @_]?v?(?:(?<number>[\d.]+)(?:-.*)?|latest)?/),
            !text.isEmpty
        else { return nil }
        let named = match.product.flatMap { ServerVersion.Product(rawValue: String($0)) }
        let products = named.map { [$0] } ?? [today.version.product] + ServerVersion.Product.allCases
        guard let number = match.number else { return Engine.newest(of: products[0])?.rawValue }
        for name in products.map({ "\($0.rawValue):\(number)" }) {
            guard let engine = Engine(rawValue: name) else { continue }
            return number.count { $0 == "." } == 2 ? name : engine.rawValue
        }
        return nil
    }
}

extension InputDraft {
    /// - Parameter version: a result of `VersionText.parse`.
    mutating func setVersion(_ version: String) {
        overrides.append("engine=\(version)")
        guard let old = today.model.kubernetes?.containers.first?.image, !today.editable.workloads.isEmpty,
            let product = Engine(rawValue: version)?.version.product
        else { return }
        var repository = String(old.prefix { $0 != "@" }).replacing(/:[^\/]*$/, with: "")
        let isOfficial = repository.wholeMatch(of: /(docker\.io\/)?((library\/)?redis|valkey\/valkey)/) != nil
        if !isOfficial { unwritable = "the tags of \(repository) are not known" }
        if product != today.model.engine.version.product {
            // Other images have their own scripts, paths and variables for each product.
            guard isOfficial else { return assumptions.append("an image of \(version) starts as today's does") }
            repository = product == .valkey ? "valkey/valkey" : "redis"
            // Valkey's image has links with Redis's names, but not the other way round.
            if product == .redis { unwritable = "the image of Redis has no valkey-server and no valkey-cli" }
        }
        let variant = isOfficial && old.contains("alpine") ? "-alpine" : ""
        let image = repository + version.drop { $0 != ":" } + variant
        workloads.edits.append(.container([.init("image", .string(image))]))
        assumptions.append("all servers run \(image), and the upgrade is over")
    }
}
