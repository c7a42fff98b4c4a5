import Testing

@testable import LiveModel

@Suite("Passwords in commands, scripts and configuration files")
struct RedactorTests {
    /// In these cases `«…»` marks the text that must be replaced. Everything else must stay.
    private static func texts(of marked: String) -> (input: String, expected: String) {
        (marked.filter { !"«»".contains($0) }, marked.replacing(/«[^»]*»/, with: "replaced-by-rehearse"))
    }

    @Test(
        "Only the password is replaced",
        arguments: [
            "requirepass «one»", "requirepass\t«one»", "  MasterAuth \"«one two»\"", "primaryauth '«o\"ne two»'",
            "requirepass «o%ne»", "requirepass «pa$$word»", "requirepass «$ecret»", "requirepass «&a;b|c»",
            "requirepass «one»\r\nport 6379", "# requirepass «old»", "tls-key-file-pass «one»",
            "user app on >«one» <«two» #«5e88» ~* +@all", "user app on \">«one two»\" ~*",
            "redis-server --requirepass «one» --port 1", "redis-server --requirepass \\\n  «one» --port 1",
            "redis-server --masterauth '«one two»'; exit", "redis-server --requirepass «o;ne»; exit",
            "echo \"requirepass «one»\" >> redis.conf", "echo 'masterauth \"«one two»\"' >> redis.conf",
            #"echo "masterauth «\"one two\"»" >> redis.conf"#, #"printf 'port 1\nrequirepass «one»\nport 2\n'"#,
            "echo \"port 1\nrequirepass «one»\" > redis.conf", "ARGS+=(\"--requirepass\" \"«one»\")",
            "sed -i 's/^requirepass .*/requirepass «one»/g' redis.conf", "redis-cli config set requirepass «one»",
            "redis-cli -h x -a «one» ping", "x=$(valkey-cli -a '«one two»' ping)", "x=$(redis-cli --pass «one»)",
            "redis-cli \\\n  -a «one» \\\n  ping", "redis-cli auth «app» «one» | cat", "echo \"AUTH «one»\" | nc x 1",
            "redis-cli acl setuser app on '>«one»'", "redis-cli -u redis://app:«o@ne»@cache:6379 ping",
            "rediss://:«one»@cache", "redis://«one»@cache", "exporter --redis.password=«one» --web=:1",
            "exporter -redis.password «one»", "export REDISCLI_AUTH=\"«one two»\"", "DB_PASS=«one» run",
            "AWS_SECRET_ACCESS_KEY=«/one»", "x=${REDIS_PASSWORD:-«one»}", "password: «one two»", "password = «one»",
            #"{"user":"app","password":"«one two»","db":0}"#, "curl -u «app:one» http://x", "/ping?token=«one»",
            "curl -H 'Authorization: Bearer «one»' x", "redis-cli -a «$(echo b25l | base64 -d)» ping",
            "-----BEGIN PRIVATE KEY-----\n«b25l\nb25l»\n-----END PRIVATE KEY-----",
        ])
    func replaced(marked: String) {
        let (input, expected) = Self.texts(of: marked)
        var redactor = Redactor(passwords: [])
        #expect(redactor.redact(input) == expected)
    }

    @Test(
        "References and harmless words stay",
        arguments: [
            "requirepass \"\"", "requirepass ${REDIS_PASSWORD}", "requirepass %REDIS_PASSWORD%", "cp -a x y",
            "# requirepass foobared", "# masterauth <master-password>", "# The requirepass option is old",
            "redis-cli -a \"$REDIS_PASSWORD\" --no-auth-warning ping", "redis-cli -a $(REDIS_PASSWORD) ping|grep PONG",
            "REDISCLI_AUTH=\"$(cat \"$REDIS_PASSWORD_FILE\")\"", "printf 'requirepass %s\\n' \"$REDIS_PASSWORD\"",
            "x=$(sed -n 's/^requirepass //p' redis.conf)", "grep requirepass redis.conf", "tls-auth-clients no",
            "ALLOW_EMPTY_PASSWORD=yes", "REDIS_PASSWORD_FILE=/secrets/password", "TLS_KEY=/tls/key",
            "[ -n \"$REDIS_PASSWORD\" -a -f x ] && redis-cli ping", "AUTH=\"-a $REDIS_PASSWORD\"",
            "redis-cli --user app ping >out.txt", "redis://cache:6379", "case $x in *NOAUTH*) exit ;; esac",
        ])
    func kept(text: String) {
        var redactor = Redactor(passwords: [])
        #expect(redactor.redact(text) == text)
    }

    @Test(
        "A whole argument is replaced",
        arguments: [
            ["redis-server", "--requirepass", "«one two»", "--masterauth", "$(PASSWORD)"],
            ["redis-server", "--user", "app", "on", ">«one two»", "~*"], ["redis-cli", "-a", "«$one»", "ping"],
            ["--redis.password=«one two»", "--token", "«one»", "--redis.password-file", "/x"],
            ["sh", "-c", "redis-cli -a «one» ping"], ["cp", "-a", "x", "y"],
        ])
    func arguments(marked: [String]) {
        let words = marked.map(Self.texts)
        var redactor = Redactor(passwords: [])
        #expect(redactor.redact(arguments: words.map(\.input)) == words.map(\.expected))
    }

    @Test("The servers' password is removed anywhere, unless it is a common word")
    func knownPassword() {
        var redactor = Redactor(passwords: ["Xy7-long-one", "redis"])
        #expect(redactor.redact("echo Xy7-long-one | redis-cli") == "echo replaced-by-rehearse | redis-cli")
    }

    @Test("Unbalanced quotes and truncated lines are handled")
    func cutLines() {
        let line = #"sed 's/a/requirepass "x\"/' "$(redis-cli -a '${PASS:-y}' AUTH z)" user a on ">p" a://b:c@d \"#
        for length in 0...line.count {
            for text in [line.prefix(length), line.suffix(length)] {
                var redactor = Redactor(passwords: [])
                #expect(redactor.redact("\(text)\nport 1").hasSuffix("1"))
            }
        }
    }
}
