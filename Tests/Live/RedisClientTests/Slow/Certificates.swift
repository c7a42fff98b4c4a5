import Foundation
import OperatingSystem

@testable import RedisClientTests

/// Certificates made by openssl: an authority, a server's and a client's certificate, and an authority that signed
/// neither. There is also an expired client certificate, and an encrypted client key.
final class Certificates: Sendable {
    let directory: URL

    static let isPossible = FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")

    struct Failed: Error {
        var arguments: [String]
        var output: String
    }

    func path(_ name: String) -> String { directory.appending(path: name).path }

    /// The server's certificate holds `host` as an address, and the name redis.test.
    init(host: String) throws {
        directory = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        for authority in ["ca", "other-ca"] {
            try openssl(
                key(authority) + ["-x509", "-days", "2", "-subj", "/CN=\(authority)", "-out", path("\(authority).crt")])
        }
        for name in ["server", "client"] {
            let extensions = "subjectAltName=IP:\(host),DNS:redis.test\n"
            try Data(extensions.utf8).write(to: directory.appending(path: "\(name).ext"))
            try openssl(key(name) + ["-subj", "/CN=\(name)", "-out", path("\(name).csr")])
            try openssl([
                "x509", "-req", "-in", path("\(name).csr"), "-CA", path("ca.crt"), "-CAkey", path("ca.key"),
                "-CAcreateserial", "-days", "2", "-extfile", path("\(name).ext"), "-out", path("\(name).crt"),
            ])
        }
        try makeUnusable()
    }

    private func makeUnusable() throws {
        try openssl([
            "x509", "-req", "-in", path("client.csr"), "-CA", path("ca.crt"), "-CAkey", path("ca.key"),
            "-CAcreateserial", "-days", "-1", "-out", path("expired.crt"),
        ])
        try openssl([
            "pkey", "-in", path("client.key"), "-aes256", "-passout", "pass:secret", "-out", path("encrypted.key"),
        ])
    }

    private func key(_ name: String) -> [String] {
        ["req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", path("\(name).key")]
    }

    private func openssl(_ arguments: [String]) throws {
        let result = try Invocation(["/usr/bin/openssl"] + arguments, .background).run(timeout: .seconds(120))
        guard result.ending.isSuccess else { throw Failed(arguments: arguments, output: result.errors) }
    }

    deinit { try? FileManager.default.removeItem(at: directory) }
}
