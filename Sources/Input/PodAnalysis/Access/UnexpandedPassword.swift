import ContainerScripts
import InputFields
import Kubernetes
import Manifests
import RedisText

extension PodConfigurationReader {
    /// A finding if a password is written as a variable that nothing expands, such as `requirepass $PASSWORD` in a
    /// mounted redis.conf.
    var unexpandedPassword: Finding? {
        // A script of the image, or a program such as envsubst, may fill it in.
        guard start.untracedCommand == nil, start.written?.unsupportedEdits.isEmpty ?? true,
            hasOfficialImage || !container.command.isEmpty
        else { return nil }
        let settings = conf.settings
        let lines = [settings["requirepass"], settings["primaryauth"]].compactMap(\.self) + settings.all("user")
        let line = lines.first { line in line.arguments.contains { isVariable($0) && staysLiteral($0, in: line) } }
        let rules = (aclLines ?? []).flatMap { ShellText.split($0) }
        guard line != nil || rules.contains(where: { ShellText.isKnown($0) && isVariable($0) }) else { return nil }
        let location = line?.name.replacing("primary", with: "master") ?? "the ACL file"
        return Finding(
            .unexpandedPassword, .problem, self.set.reference,
            "the password in \(location) is the literal name of a variable: the server expands no variables, so "
                + "clients with the real password can't log in, and anybody can guess this one",
            advice: "define the variable under env and pass it in args, as in --requirepass $(NAME) --masterauth "
                + "$(NAME), or let a start script write the line")
    }

    /// Whether a password, or the ACL rule `>PASSWORD`, looks like `$NAME`, `${NAME}` or `$(NAME)`.
    private func isVariable(_ word: String) -> Bool {
        let text = String(ShellText.plain(word).trimmingPrefix(">"))
        let name = ShellText.name(in: text)
        guard !name.isEmpty else { return false }
        if text == "$\(name)" { return variables.isSet(name) || name.allSatisfy { $0.isUppercase || $0 == "_" } }
        return text == "$(\(name))" || text.hasPrefix("${") && text.hasSuffix("}")
    }

    /// Whether the server receives a variable's name instead of its value.
    private func staysLiteral(_ word: String, in line: ServerSettings.Line) -> Bool {
        // The shell was kept from expanding it, for example by single quotes.
        if ShellText.isKnown(word) { return true }
        // Lines that a script has written or changed have the location of the container's command.
        let isFromMountedFile = line.location != commandLocation && showsAllSettings
        if isFromMountedFile { return true }
        // The kubelet leaves an undefined variable as it is.
        let name = ShellText.name(in: String(word.trimmingPrefix(">")))
        if !start.hasShell, variables.isComplete, !variables.isSet(name) { return true }
        return start.written?.lines.contains { $0.isKnown && $0.text.contains(word) } ?? false
    }
}
