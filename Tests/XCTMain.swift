import Testing

// The entry point of the tests. Without it, SwiftPM has the compiler index all code, to search it for XCTest cases.
// There are none, so the pass of `swift test` for XCTest does nothing.
if CommandLine.arguments.contains("swift-testing") { await Testing.__swiftPMEntryPoint() as Never }
