import Clients
import ModelFile
package import Requests
import SavedText
import Scenarios
import Statistics
import Studies
import SystemModel
import Wording

@testable package import Results

/// The result of `clients`.
struct ClientsReport {
    /// One fault, and each client's recovery time after it.
    struct Answer {
        let scenario: Scenario
        let study: ClientStudy
    }

    /// Never empty.
    let answers: [Answer]
    /// The name of the scenario, if it is one of the model's files.
    let fileName: String?
    let options: StudyOptions
    let loaded: LoadedModel
    /// This command's own arguments, as given.
    let arguments: [String]

    /// The best change for the first fault that a client's settings can mitigate.
    private var ending: BestChangeReport { options.ending(answers.compactMap(\.study.bestChange).first) }

    private var notes: [String] {
        [
            "An application has recovered once writes to every slot succeed again and no longer fail. "
                + "A client that can't reach the servers' own addresses can only use the slots of one master."
        ]
    }

    private func answer(_ answer: Answer) -> String {
        let name = answer.scenario.name
        guard let servers = answer.study.servers,
            let best = answer.study.rows.min(by: { $0.back.p50.value < $1.back.p50.value }),
            let worst = answer.study.rows.max(by: { rank($0) < rank($1) })
        else { return "No results yet." }
        let lead = answers.count == 1 ? "The servers" : "After \(name), the servers"
        let horizon = horizon(answer)
        guard servers.p50.value.isFinite else {
            let why = answer.study.remains.map { " \($0.sentence)" } ?? ""
            return "\(lead) don't recover all slots within \(horizon), so no application recovers.\(why)"
        }
        func back(_ row: ClientStudy.Row) -> String {
            row.back.p50.value.isFinite ? Phrase.duration(row.back.p50.value) : "more than \(horizon)"
        }
        let isOneClient = best.client.name == worst.client.name
        func called(_ row: ClientStudy.Row) -> String {
            row.access == .service || isOneClient && best.access != worst.access
                ? "\(row.client.name) (\(row.access.phrase))" : row.client.name
        }
        let isSame = back(best) == back(worst) && isOneClient
        let others = isSame ? "" : " and after \(back(worst)) with \(called(worst))"
        return "\(lead) are back after \(Phrase.duration(servers.p50.value)) (p50). The application is back after "
            + "\(back(best)) with \(isSame ? best.client.name : called(best))\(others)."
    }

    private func rank(_ row: ClientStudy.Row) -> (Double, Double) { (row.back.p50.value, row.back.p90.value) }

    private func horizon(_ answer: Answer) -> String {
        DurationText.text(ofNanoseconds: Double(answer.scenario.horizon))
    }

    var result: ClientsResult {
        let envelope = options.envelope("clients", loaded, arguments: arguments, scenario: fileName)
        let summary = options.summary(
            loaded, answer: answers.map(answer).joined(separator: " "), notes: notes,
            isComplete: answers.allSatisfy(\.study.isComplete))
        let first = answers[0]
        return ClientsResult(
            header: envelope.header, study: summary, scenario: first.scenario.name,
            horizon: first.scenario.horizon.inMilliseconds, servers: first.study.servers.map { DurationSummary($0) },
            clients: first.study.rows.map(client), others: answers.dropFirst().flatMap(others),
            advice: envelope.advice(ending.change), provenance: envelope.provenance)
    }

    private func client(_ row: ClientStudy.Row) -> ClientsResult.Client {
        let validation = row.client.measured.map { measurement in
            ClientsResult.Validation(
                version: measurement.version, trials: measurement.trials,
                p50: .init(measured: measurement.measured.inMilliseconds, forecast: measurement.forecast.inMilliseconds)
            )
        }
        return ClientsResult.Client(
            client: row.client.name, access: row.access.inResults, words: row.access.phrase,
            summary: row.client.summary,
            source: row.client.source, measured: Nullable(validation), back: DurationSummary(row.back),
            cure: answers[0].study.cure(for: row).map(ClientCure.init))
    }

    /// A row for the servers, and one for each client.
    private func others(_ answer: Answer) -> [ClientsResult.OtherRow] {
        func row(_ client: String?, _ access: ClientAccess?, _ back: Durations) -> ClientsResult.OtherRow {
            ClientsResult.OtherRow(
                scenario: answer.scenario.name, horizon: answer.scenario.horizon.inMilliseconds, client: client,
                access: access?.inResults, words: access?.phrase, back: DurationSummary(back))
        }
        return (answer.study.servers.map { [row(nil, nil, $0)] } ?? [])
            + answer.study.rows.map { row($0.client.name, $0.access, $0.back) }
    }
}

extension ClientAccess {
    fileprivate var inResults: ClientsResult.Access {
        switch self {
        case .addresses: .addresses
        case .service: .service
        }
    }
    fileprivate var phrase: String {
        switch self {
        case .addresses: "seeds are server addresses"
        case .service: "seed is the Service"
        }
    }
}

extension ClientsResult {
    /// Without a scenario it runs the usual faults, and without clients it uses all presets.
    package static func answer(_ options: StudyOptions, scenario: String?, clients: [String]) throws -> Answer<Self> {
        let loaded = try options.input.loadForSimulation(scenario: scenario)
        let faults =
            try scenario.map { [try options.input.scenario($0, of: loaded)] }
            ?? ClientFaults(loaded.model).all
        let chosen = clients.isEmpty ? ClientBehaviour.presets : clients.compactMap(ClientBehaviour.preset(named:))
        let answers = options.study(total: faults.count * options.runCount) { effort in
            faults.map { fault in
                ClientsReport.Answer(
                    scenario: fault, study: ClientStudy(loaded.model, fault, clients: chosen, effort))
            }
        }
        let arguments = (scenario.map { ["--scenario", $0] } ?? []) + clients.flatMap { ["--client", $0] }
        let report = ClientsReport(
            answers: answers, fileName: scenario, options: options, loaded: loaded, arguments: arguments)
        return Answer(result: report.result, isComplete: answers.allSatisfy(\.study.isComplete))
    }
}

extension ClientCure {
    init(_ cure: ClientStudy.Cure) {
        self.init(advice: cure.advice, client: cure.row?.client.name, back: cure.row.map { DurationSummary($0.back) })
    }
}
