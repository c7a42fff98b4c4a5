import FoundationEssentials
import SavedText

/// `--web.config.file`: the supported subset of the Prometheus exporter format. Other keys are rejected, because
/// ignoring them could change who has access.
package struct WebConfiguration {
    package struct Failure: Error, CustomStringConvertible { package var description: String }

    let path: String

    /// Throws Failure.
    func read() throws -> StatusAccess {
        guard let data = FileManager.default.contents(atPath: path), let text = String(data: data, encoding: .utf8)
        else {
            throw Failure(description: "\(path): can't be read")
        }
        var access = StatusAccess()
        let documents: [YAMLNode]
        do {
            documents = try YAMLParser.documents(
                of: text, path: path, YAMLLimits(depth: 8, values: 10_000, documents: 1))
        } catch {
            throw Failure(
                description: "\(error.location): this is not valid YAML")
        }
        guard let root = documents.first, !isEmpty(root) else {
            throw Failure(
                description: "\(path):1:1: the file is empty, which would allow access without TLS or a password; "
                    + "write {} if that is intended")
        }
        for entry in try entries(root) {
            switch entry.key {
            case "tls_server_config": access.tls = try tls(entry)
            case "basic_auth_users":
                for user in try entries(entry.value) { access.users[user.key] = try hash(of: user) }
            default: throw unknown(entry, "tls_server_config, basic_auth_users")
            }
        }
        return access
    }

    private func isEmpty(_ value: YAMLNode) -> Bool {
        if case .scalar("", .plain) = value.content { true } else { false }
    }

    /// The message never repeats the value, which may be a password.
    private func hash(of user: YAMLNode.Entry) throws -> String {
        let text = try value(of: user)
        guard StatusAccess.isHash(text) else {
            throw fault(
                user,
                "the password of \(user.key) is not a bcrypt hash, so nobody could log in with it; "
                    + "create one with htpasswd -nB \(user.key)")
        }
        return text
    }

    private func tls(_ section: YAMLNode.Entry) throws -> StatusAccess.TLS {
        var fields: [String: String] = [:]
        let known = ["cert_file", "key_file", "client_ca_file", "client_auth_type", "min_version"]
        for entry in try entries(section.value) {
            guard known.contains(entry.key) else { throw unknown(entry, known.joined(separator: ", ")) }
            fields[entry.key] = try value(of: entry)
        }
        guard let certificate = fields["cert_file"], let key = fields["key_file"] else {
            throw fault(section, "tls_server_config needs cert_file and key_file")
        }
        var tls = StatusAccess.TLS(certificate: resolved(certificate), key: resolved(key))
        if let name = fields["min_version"] {
            guard let version = StatusAccess.TLS.Version(rawValue: name) else {
                throw fault(section, "min_version \(name): expected TLS12 or TLS13")
            }
            tls.oldest = version
        }
        switch (fields["client_auth_type"] ?? "NoClientCert", fields["client_ca_file"]) {
        case ("NoClientCert", nil): break
        case ("RequireAndVerifyClientCert", let authority?): tls.clientAuthority = resolved(authority)
        default:
            throw fault(
                section,
                "client_ca_file and client_auth_type: RequireAndVerifyClientCert must be set together; "
                    + "other types are not supported")
        }
        return tls
    }

    /// Resolves a path against the configuration file's folder.
    private func resolved(_ file: String) -> String {
        file.hasPrefix("/") ? file : URL(filePath: path).deletingLastPathComponent().appending(path: file).path
    }

    private func entries(_ value: YAMLNode) throws -> [YAMLNode.Entry] {
        switch value.content {
        case .mapping(let entries): return entries
        case .scalar("", .plain): return []
        default:
            throw Failure(description: "\(value.location): expected a mapping")
        }
    }

    private func value(of entry: YAMLNode.Entry) throws -> String {
        guard case .scalar(let text, _) = entry.value.content, !text.isEmpty else {
            throw fault(entry, "\(entry.key): expected a string")
        }
        return text
    }

    private func unknown(_ entry: YAMLNode.Entry, _ known: String) -> Failure {
        fault(entry, "\(entry.key) is not supported; the supported keys are \(known)")
    }

    private func fault(_ entry: YAMLNode.Entry, _ what: String) -> Failure {
        Failure(description: "\(entry.keyLocation): \(what)")
    }
}
