import Results

// Adapters for the pages that still read a `ResultValue`. A field that can't be decoded counts as missing.

extension ResultValue {
    fileprivate func typed<Value: Decodable>() -> Value? { try? decoded() }

    fileprivate func estimate(_ quantile: String) -> EstimateValue {
        EstimateValue(value: self[quantile]?.number, interval: self[path: "intervals.\(quantile)"]?.typed())
    }

}

extension Envelope {
    init(root: ResultValue) {
        self.init(
            version: root["version"]?.text, platform: root["platform"]?.typed(), roles: root["roles"]?.typed(),
            answer: root["answer"]?.text, command: root["command"]?.text, seed: root["seed"]?.typed(),
            replications: root["replications"]?.integer, engine: root["engine"]?.text,
            settings: root["set"]?.texts ?? [], guessCount: root["guesses"]?.integer, provenance: root.typed())
    }
}

extension StudyFrame {
    init(root: ResultValue) {
        let envelope = Envelope(root: root)
        let study = StudySummary(
            model: root["model"]?.text ?? "A model", engine: envelope.engine ?? "?", seed: envelope.seed ?? 0,
            replications: envelope.replications ?? 0, set: envelope.settings, guesses: envelope.guessCount,
            complete: root["complete"]?.boolean ?? true, answer: envelope.answer ?? "The result names no answer.",
            notes: root["notes"]?.texts ?? [])
        self.init(study: study, envelope: envelope)
    }
}

extension InterventionSection {
    init(_ action: ResultValue?) { self.init(action: action?.typed()) }
}

extension Amounts {
    static func percents(_ ends: (low: Double?, high: Double?)) -> String {
        percents(Bounds(low: ends.low, high: ends.high))
    }

    static func estimate(_ summary: ResultValue?, _ quantile: String) -> String {
        summary.map { estimate($0.estimate(quantile)) } ?? "-"
    }

    static func estimate(_ value: ResultValue?) -> String {
        (value?.typed() as EstimateValue?).map { estimate($0) } ?? "-"
    }

    static func amount(_ value: ResultValue?) -> String { (value?.typed() as EstimateValue?).map { amount($0) } ?? "-" }

    static func share(_ value: ResultValue?) -> String { (value?.typed() as EstimateValue?).map { share($0) } ?? "-" }

    static func stillMissing(_ value: ResultValue) -> String {
        (value.typed() as AftermathShares?).map { stillMissing($0) } ?? ""
    }

    static func bar(_ summary: ResultValue?, _ quantile: String, at place: Double = 0) -> Chart.Bar? {
        summary.flatMap { Chart.Bar($0.estimate(quantile), scale: 1e-3, at: place) }
    }
}
