/// Takes secrets out of the errors of Helm and kustomize, which quote their input whole, in part or encoded.
package enum ProgramMessage {
    private static let gap: String = "..."

    /// The message with only the words that are known to be no secret: those of the programs' own messages, and the
    /// keys, object names and paths of the input.
    ///
    /// - Parameters:
    ///   - files: the program's input.
    ///   - prose: further texts whose words may appear.
    package static func knownWords(of message: String, files: [SourceFile], prose: [String] = []) -> String {
        var known: Set<String> = vocabulary.union(prose.flatMap(words))
        for file in files {
            known.formUnion(words(in: file.path))
            for match in file.text.matches(of: /(?:^|[\s{,])"?([\w.\/-]+)"?:(?=[\s"]|$)/) {
                known.formUnion(words(in: String(match.1)))
            }
            for match in file.text.matches(of: /(?m)(?:^[ -]*|[{,] ?)(?:name|namespace|kind|path): +"?([\w.\/-]+)/) {
                known.formUnion(words(in: String(match.1)))
            }
        }
        let secrets: [String] = files.flatMap { secretValues(in: $0.text) }
        var previous: Substring = ""
        return hiding(in: message) { chunk in
            defer { previous = chunk }
            if isPart(chunk, of: secrets), !isCommon(chunk) { return true }
            if ["line", "column"].contains(previous), chunk.wholeMatch(of: /\d{1,6}[:,)]?/) != nil { return false }
            // A template's expression, and the path of a file with a position in it.
            let rest: Substring = chunk.replacing(/\$?\.(Values|Release|Chart|Capabilities)(\.\w+)*/, with: "")
                .replacing(/[\w.\/-]*\.(ya?ml|json|tpl|txt|conf|env)(:\d+){0,2}\b/, with: "")
            let parts: [String] = words(in: String(rest))
            if parts.isEmpty { return rest.count > 6 }
            // Common words may be joined only as in a path or a name, or a password could consist of them.
            return !parts.allSatisfy(known.contains) || rest.contains(/[!#$%&*+?@^~|]/)
        }
    }

    /// The message without the passwords in some values, for errors whose other words can't be foreseen.
    package static func withoutSecrets(_ message: String, of values: [String]) -> String {
        let secrets: [String] = values.flatMap(secretValues)
        return hiding(in: message) { chunk in
            // A long run of letters and digits may be an encoded password.
            let isEncoded: Bool = chunk.matches(of: /[A-Za-z0-9+]{12,}/).contains { match in
                match.0.contains(/\d/) && match.0.contains(/[A-Z]/)
            }
            return isEncoded || (isPart(chunk, of: secrets) && !isCommon(chunk))
        }
    }

    private static func hiding(in message: String, where isHidden: (Substring) -> Bool) -> String {
        var kept: [Substring] = []
        for chunk in message.split(whereSeparator: \.isWhitespace) {
            if !isHidden(chunk) {
                kept.append(chunk)
            } else if kept.last != gap[...] {
                kept.append(gap[...])
            }
        }
        return kept.joined(separator: " ")
    }

    /// An unquoted word of the programs' own messages.
    private static func isCommon(_ chunk: Substring) -> Bool {
        vocabulary.contains(chunk.lowercased().filter { !":,.".contains($0) })
    }

    private static func isPart(_ chunk: Substring, of secrets: [String]) -> Bool {
        let pieces: [Substring] = chunk.split { "\"'`[]{}()<>,:=\\".contains($0) }
        return secrets.contains { secret in
            (secret.count >= 6 && chunk.contains(secret))
                || pieces.contains { $0 == secret || ($0.count >= 4 && secret.dropFirst().hasPrefix($0)) }
                || secret.split(separator: " ").contains(where: pieces.contains)
        }
    }

    /// The values of keys that are named like passwords, in YAML, JSON or KEY=VALUE.
    private static func secretValues(in text: String) -> [String] {
        let assignment = /(?i)(?:pass(?:word|wd|phrase)?|token|auth)"?[ ]*[:=][ ]*("[^"\n]*"|'[^'\n]*'|[^\s,\]{}]+)/
        return text.matches(of: assignment).map { String($0.1.filter { !"\"'".contains($0) }) }.filter {
            !["", "true", "false", "null"].contains($0) && !$0.hasPrefix("{{")
        }
    }

    private static func words(in text: String) -> [String] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    private static let vocabulary: Set<String> = Set(
        words(
            in: """
                a absolute accumulate accumulating accumulation add added additional after alias all allowed already
                an anchor and another any apiversion apply applying apps are args argument arguments array as at base
                be because been before begin behavior below block bool boolean build builtin but by call called
                calling can can't cannot character chart charts collection colon column command comment compatible
                component components config configmap configmapgenerator configuration configured conflict contain
                contains context control conversion convert converting copy could create current cycle data decode
                decoding default define defined delimiter dependencies dependency detected did different dir directory
                disabled do doc document does doesn't don't duplicate during either element empty enable enabled end
                entries entry env eof err error errors escape evalsymlink evaluate evaluating exactly exec executing
                execution exist exists exit expected external failed failure field fields file files find float float64
                flow following for found from function generating generator generators given go got has have helm here
                id illegal in include incompatible indentation index indicator installation int int64 integer interface
                into invalid is it item items its json key keys kind kubernetes kubeversion kustomization kustomize kv
                label labels least length library like line list literal literals load loader loading lstat make
                malformed malformedyamlerror map mapping marshal marshaling match matches matching may meet merge
                merging metadata minimum maximum mismatch missing more multiple must name named namespace need nil no
                node nons nogrp not null number object of on one only op open operand operation or out output pairs
                parse parsed parsing patch patches path paths permission denied pipeline plugin plugins pointer
                properties property quoted range read reading recursed referenced registered release remove render
                replace replacement replacements replicas required requires resolve resource resources resmap root
                scalar scanning schema secret secretgenerator security selector sequence set should slice source
                sources spec specifications specified specify start statefulset status stream string struct such
                supported syntax tab target template templates than that the this to token too tpl transformer
                transformers trouble type types unable unclosed undefined unexpected unique unknown unmarshal
                unmarshaling unmarshalling unsupported unterminated use used using utf8 bytes v1 valid validate
                validating validation value values variable version want was when where which while with without wrong
                yaml yml s t
                """))
}
