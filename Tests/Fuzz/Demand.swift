/// Aborts the run unless `condition` holds. Unlike `precondition`, it prints the message in optimised builds too.
func demand(_ condition: Bool, _ message: @autoclosure () -> String) {
    if !condition { fatalError(message()) }
}
