import ArgumentParser
import Dataset
import FoundationEssentials
import LiveCluster
import LiveModel
import ModelFile
import ModelSources
import RedisClient
import Requests
import SavedText
import Settings
import SystemModel

/// `--history`, and the options for the server that it names.
struct HistoryOptions: ParsableArguments {
    @Option(
        name: .customLong("history"),
        help: ArgumentHelp(
            "Take peaks and growth from Prometheus (a URL, with any path prefix) or from a CSV file. "
                + "See rehearse man measuring. (default: MODEL/history.csv)", valueName: "url|file"),
        completion: .file())
    var source: String?

    @Option(help: ArgumentHelp("The time to read. (default: 13months, or all of a file)", valueName: "time"))
    var historyWindow: String?

    @Option(help: ArgumentHelp("The labels of the series. (default: from the pods' names)", valueName: "matchers"))
    var historySelector: String?

    @Option(help: ArgumentHelp("An HTTP header, or @FILE with one a line. Repeatable.", valueName: "name: value"))
    var historyHeader: [String] = []

    @Option(
        help: ArgumentHelp("A bearer token. (default: use \(tokenVariable))", valueName: "file"), completion: .file())
    var historyTokenFile: String?

    @Option(help: ArgumentHelp("The user for basic authentication.", valueName: "name"))
    var historyUser: String?

    @Option(
        help: ArgumentHelp("Its password. (default: use \(passwordVariable))", valueName: "file"), completion: .file())
    var historyPasswordFile: String?

    @Option(help: ArgumentHelp("The CAs to trust instead of the system's.", valueName: "file"), completion: .file())
    var historyCacert: String?

    private static let tokenVariable = "REHEARSE_HISTORY_TOKEN"
    private static let passwordVariable = "REHEARSE_HISTORY_PASSWORD"
    /// Thirteen months, which include last year's peak season.
    private static let defaultDays = 397
    private static let maxDays = 1100
    /// The time for all requests together.
    private static let maxMinutes = 60
    private static let secretWords = ["auth", "token", "key", "secret", "cookie", "passw", "credential"]

    private var serverArguments: [String] {
        var arguments: [String] = []
        arguments.appendOption("--history-selector", historySelector)
        arguments.appendOption("--history-header", each: historyHeader)
        arguments.appendOption("--history-token-file", historyTokenFile)
        arguments.appendOption("--history-user", historyUser)
        arguments.appendOption("--history-password-file", historyPasswordFile)
        arguments.appendOption("--history-cacert", historyCacert)
        return arguments
    }

    /// The same options for another command. They name files with secrets, but contain no secrets.
    var arguments: [String] {
        var arguments: [String] = []
        arguments.appendOption("--history", source)
        arguments.appendOption("--history-window", historyWindow)
        return arguments + serverArguments
    }

    private var days: Int? {
        historyWindow.flatMap(MonthsArgument.init).map { Int(($0.months * MonthsArgument.daysPerMonth).rounded()) }
    }

    /// The parts of `svc/NAME[.NAMESPACE][:PORT][/PREFIX]`. The URL lacks the port, which may be a name.
    private var service: (host: String, port: String, url: String)? {
        guard let source, !SourceFile.exists(source),
            let match = source.wholeMatch(of: /(?:svc|service)\/([a-z0-9.-]+)(?::([a-z0-9-]+))?([\/?].*)?/)
        else { return nil }
        let scheme: String = historyCacert == nil ? "http" : "https"
        return (String(match.1), String(match.2 ?? "9090"), "\(scheme)://\(match.1).svc\(match.3 ?? "")")
    }

    /// Nil for a file.
    private var url: String? { source?.contains("://") == true ? source : service?.url }

    private static func isSecret(_ name: some StringProtocol) -> Bool {
        secretWords.contains(where: name.lowercased().contains)
    }

    func validate() throws {
        if let historyWindow, !(1...Self.maxDays).contains(days ?? 0) {
            throw ValidationError(
                "--history-window \(PrintableText.line(of: historyWindow)): use 1d to 3y, such as 28d or 6months"
            )
        }
        guard let url else {
            if let source, source.wholeMatch(of: /[\w.-]+:\d+([\/?].*)?|[^\/]*:[^\/]*@.*/) != nil,
                !SourceFile.exists(source)
            {
                throw ValidationError("--history needs a URL with its scheme: write http:// or https:// before it")
            }
            if let option = serverArguments.first { throw ValidationError("\(option) needs --history URL") }
            return
        }
        // These messages don't repeat the URL, which may hold a secret.
        let parameters = HTTPAddress(url)?.query?.split(separator: "&").map { $0.prefix { $0 != "=" } } ?? []
        guard url.firstMatch(of: /:\/\/[^\/]*@/) == nil, !parameters.contains(where: Self.isSecret) else {
            throw ValidationError(
                "--history: other users can read a command line, so take the credentials out of the URL, and pass "
                    + "--history-token-file, or --history-user with --history-password-file")
        }
        guard HTTPAddress(url) != nil else {
            throw ValidationError("--history is not a valid URL: write http://HOST:PORT or https://HOST/PREFIX")
        }
        if historyHeader.contains(where: { !$0.hasPrefix("@") && Self.isSecret($0.prefix { $0 != ":" && $0 != "=" }) })
        {
            throw ValidationError(
                "--history-header: other users can read a command line, so pass a secret header as @FILE"
            )
        }
        if let historySelector, HistoryTarget.selector(from: historySelector) == nil {
            throw ValidationError(
                "--history-selector \(PrintableText.line(of: historySelector)): write label matchers, such as "
                    + "'job=\"redis\",pod=~\"cache-.*\"'")
        }
        if historyPasswordFile != nil, historyUser == nil {
            throw ValidationError("--history-password-file needs --history-user")
        }
        if historyTokenFile != nil, historyUser != nil {
            throw ValidationError("--history-token-file and --history-user can't be used together")
        }
    }

    /// The input with its history. A server is queried now, and a file is read with the model.
    ///
    /// - Parameter paths: the cluster whose series are wanted, if it is not that of `input`.
    func added(to input: ClusterInput, ofCluster paths: [String]? = nil) throws -> ClusterInput {
        var input = input
        input.history.window = days
        input.history.arguments = arguments
        guard let source else { return input }
        if let server = try server() {
            input.history.source = .read(try query(server, for: input.replacing(paths: paths)))
        } else {
            input.history.source = .file(source)
        }
        return input
    }

    /// The history of `--history` for a cluster, with its warnings reported; nil without that option.
    func read(for input: ClusterInput) throws -> LoadHistory? {
        guard let source else { return nil }
        if let server = try server() { return try query(server, for: input) }
        do throws(Diagnostic) {
            let file = try HistoryFile(input.files.read(named: source), window: days, today: input.host.today)
            for warning in file.warnings { input.host.report("warning: \(warning)") }
            return file.history
        } catch {
            throw ModelError([error])
        }
    }

    private func query(_ server: HistoryServer, for input: ClusterInput) throws -> LoadHistory {
        let name = String((source ?? "").prefix { $0 != "?" })
        let target = try target(of: input)
        let forwarded: ForwardedService? = try service.map {
            try ForwardedService(host: $0.host, port: $0.port, pluginOptions: input.host.kubectlOptions)
        }
        defer { forwarded?.forwards.close() }
        var server: HistoryServer = server
        if let forwarded { server.forward = forwarded.entrance }
        var progress = input.host.progress(total: nil, unit: "request")
        progress?.label = "reading the history"
        var count = 0
        let deadline = ContinuousClock.now + .seconds(Self.maxMinutes * 60)
        func send(_ query: RangeQuery) throws(HistoryError) -> RangeReply {
            guard .now < deadline else {
                throw HistoryError("the queries take more than \(Self.maxMinutes) minutes; shorten --history-window")
            }
            progress?.show(count)
            count += 1
            return try server.send(query)
        }
        do throws(HistoryError) {
            let scraped = try ScrapedHistory(
                of: target, source: name, now: Int(CivilDate.currentSeconds()), window: days ?? Self.defaultDays,
                send: send)
            progress?.clear()
            for warning in scraped.warnings { input.host.report("warning: \(name): \(warning)") }
            return scraped.history
        } catch {
            progress?.clear()
            throw HistoryError("\(name): \(error)")
        }
    }

    private func target(of input: ClusterInput) throws(ModelError) -> HistoryTarget {
        var input = input
        input.history.source = .leftOut
        // The history is that of the running cluster, and most settings describe another.
        let running = input.replacing(overrides: input.overrides.filter { $0.hasPrefix("environment.redis.") })
        let loaded = try? ModelReader.read(running.forReader)
        let model = if let loaded { loaded.model } else { try input.read().model }
        return HistoryTarget(model, selector: historySelector.flatMap(HistoryTarget.selector(from:)))
    }

    /// Reads the secrets. Nil unless `--history` names a server.
    private func server() throws -> HistoryServer? {
        guard let address = url.flatMap(HTTPAddress.init) else { return nil }
        let environment = ProcessInfo.processInfo.environment
        var server = try HistoryServer(address, authority: historyCacert)
        for header in historyHeader { try add(header, to: &server) }
        let hasToken = environment[Self.tokenVariable]?.isEmpty == false
        if let historyUser {
            let password = historyPasswordFile.map(PasswordSource.file) ?? .environment(Self.passwordVariable)
            server.logIn(user: historyUser, password: try password.read())
        } else if historyTokenFile != nil || hasToken {
            let token = try (historyTokenFile.map(PasswordSource.file) ?? .environment(Self.tokenVariable)).read()
            guard server.addHeader("Authorization: Bearer \(token.secret.trimmingPrefix("Bearer ").trimmed)") else {
                throw ValidationError("\(historyTokenFile ?? Self.tokenVariable): a token is one line of ASCII text")
            }
        }
        return server
    }

    private func add(_ header: String, to server: inout HistoryServer) throws {
        guard header.hasPrefix("@") else {
            if server.addHeader(header) { return }
            throw ValidationError("--history-header: write a name, a colon and a value, such as 'X-Scope-OrgID: shop'")
        }
        let file: SourceFile
        do { file = try InputFiles().read(named: String(header.dropFirst())) } catch { throw ModelError([error]) }
        for (index, line) in file.lines.enumerated() where !line.trimmed.isEmpty && !server.addHeader(line.trimmed) {
            throw ModelError([
                Diagnostic(
                    at: .file(file.path, line: index + 1, column: 1), "not a header", "each line is one HTTP header",
                    instead: "write NAME: VALUE")
            ])
        }
    }
}
