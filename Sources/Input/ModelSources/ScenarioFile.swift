package import SavedText

/// A scenario's file. It is read with the model, so that a result's input digest matches what was simulated. A read
/// error is reported only when the scenario is used.
package struct ScenarioFile: Sendable {
    package let name: String
    package let path: String
    package var source: Result<SourceFile, Diagnostic> { load() }
    private let load: @Sendable () -> Result<SourceFile, Diagnostic>
    /// The user named this file, so it is the scenario to run.
    package var isGiven = false
    /// It uses the default layout of zones and racks.
    package var usesDefaultLayout = false

    init(name: String, path: String, source: Result<SourceFile, Diagnostic>) {
        self.name = name
        self.path = path
        load = { source }
    }

    package private(set) var isBuiltIn: Bool = false

    init(name: String, path: String) {
        let source: Result<SourceFile, Diagnostic>
        do throws(Diagnostic) { source = .success(try SourceFile.read(path)) } catch { source = .failure(error) }
        self.init(name: name, path: path, source: source)
    }

    /// A built-in scenario. Its text is made when it is needed, because a default may be costly to find.
    /// The text is part of the input digest: rewording it would make saved journals and parts unusable.
    package init(builtIn name: String, text: @escaping @Sendable () -> String) {
        let path = "built-in/\(name).yaml"
        self.name = name
        self.path = path
        isBuiltIn = true
        load = { .success(SourceFile(path: path, text: text())) }
    }
}
