import OperatingSystem
import Testing

/// Creates an executable file, through a child process.
///
/// If this process wrote the file, a child that another test starts meanwhile would inherit its descriptor for a
/// moment. Running the script would then fail with "Text file busy".
package func writeScript(_ text: String, to path: String) throws {
    let writer = Invocation(["/bin/sh", "-c", #"cat >"$0" && chmod 755 "$0""#, path], .background)
    let result = try writer.run(input: text, timeout: .seconds(600))
    try #require(result.errors.isEmpty)
}
